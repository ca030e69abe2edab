package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.Coverage;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.restore.Flag;
import io.kq.broker.restore.RestoreCommand;
import io.kq.broker.restore.StoppedNode;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import io.kq.runtime.RandomSource;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.Schema;
import io.kq.v1.SchemaFormat;
import io.kq.v1.SchemaServiceGrpc;
import io.kq.v1.SchemaSubmission;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes lose their disks, and are restored on empty ones from a shared directory. */
@Tag("slow")
class BucketRestoreIT {

    private static final TopicPartition COMMITS = new TopicPartition("orders", 0);
    private static final TopicPartition ABORTS = new TopicPartition("orders", 1);
    private static final TopicPartition PLAIN = new TopicPartition("plain", 0);

    /** Records of each partition before its transactions. */
    private static final int RECORDS = 20;

    /** The tier ends after a transaction's record, and before its marker. */
    private static final long END = RECORDS + 1;

    private static final AclBinding ACL =
            new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                    new AccessControlEntry(
                            "User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));

    private final int port = FreePorts.row(3);
    private final Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + port);

    @TempDir Path directory;

    @Test
    void everythingUploadedComesBackAfterTheLossOfAllDisks() throws Exception {
        Files.createDirectories(directory.resolve("store"));
        List<String> records;
        ClusterBackup lost;
        try (InJvmNode first = start("lost", 0);
                InJvmNode second = start("lost", 1);
                Admin admin = Admin.create(client)) {
            fill(first, admin);
            eventually(
                    "the backup has everything",
                    () -> newestBackup(first).filter(BucketRestoreIT::isComplete).isPresent());
            lost = newestBackup(first).orElseThrow();
            records = readCommitted(END);
            assertThat(records)
                    .hasSize(2 * RECORDS + 1)
                    .anyMatch(record -> record.endsWith("committed"));
            assertThat(first.faults()).isEmpty();
            assertThat(second.faults()).isEmpty();
        }

        restore(0);
        restore(1);

        try (InJvmNode first = start("empty", 0);
                InJvmNode second = start("empty", 1);
                Admin admin = Admin.create(client)) {
            assertThat(first.node().clusterId()).isNotEqualTo(lost.clusterId());
            assertThat(readCommitted(END + 1)).containsExactlyElementsOf(records);
            assertGroups(admin);
            assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
                    .containsExactly(ACL);

            try (Producer<String, String> producer = producer(Map.of())) {
                assertThat(send(producer, COMMITS, "new")).isEqualTo(END + 1);
                assertThat(send(producer, PLAIN, "new")).isZero();
            }
            eventually(
                    "the restored cluster uploads records and backups",
                    () ->
                            newestBackup(first)
                                    .filter(backup ->
                                            ends(backup).equals(List.of(END + 2, END + 1)))
                                    .isPresent());
            assertThat(markerAtEnd(COMMITS).map(TransactionMarker::commit)).contains(true);
            assertThat(markerAtEnd(ABORTS).map(TransactionMarker::commit)).contains(false);
            ClusterBackup restored = newestBackup(first).orElseThrow();
            assertThat(restored.rules()).isEqualTo(lost.rules());
            assertThat(restored.schemas()).containsAll(lost.schemas());
            assertThat(restored.topics())
                    .usingRecursiveComparison()
                    .ignoringFields("partitions.leaderEpoch")
                    .isEqualTo(lost.topics());
            assertThat(new StoreTakeover(store()).owners().all())
                    .containsExactly(first.node().clusterId());
            assertThat(first.faults()).isEmpty();
            assertThat(second.faults()).isEmpty();
        }
    }

    private void fill(InJvmNode node, Admin admin) throws Exception {
        Map<String, String> configs =
                Map.of(
                        "remote.storage.enable",
                        "true",
                        "segment.bytes",
                        "4096",
                        "local.retention.ms",
                        "1");
        admin.createTopics(
                        List.of(
                                new NewTopic("orders", 2, (short) 2).configs(configs),
                                new NewTopic("plain", 1, (short) 2)))
                .all()
                .get();
        admin.createAcls(List.of(ACL)).all().get();
        admin.alterUserScramCredentials(
                        List.of(
                                new UserScramCredentialUpsertion(
                                        "ann",
                                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                                        "a password of ann")))
                .all()
                .get();
        Schema schema =
                Schema.newBuilder()
                        .setType(SchemaFormat.SCHEMA_FORMAT_AVRO)
                        .setText("\"string\"")
                        .build();
        SchemaSubmission submission =
                SchemaSubmission.newBuilder()
                        .setSubject("orders-value")
                        .setDefinition(schema)
                        .build();
        SchemaServiceGrpc.newBlockingStub(node.channel())
                .registerSchema(RegisterSchemaRequest.newBuilder().setSchema(submission).build());
        try (Producer<String, String> producer = producer(Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                send(producer, COMMITS, i + "x".repeat(500));
                send(producer, ABORTS, i + "y".repeat(500));
            }
            send(producer, PLAIN, "lost");
        }
        admin.alterConsumerGroupOffsets(
                        "readers",
                        Map.of(
                                COMMITS,
                                new OffsetAndMetadata(7),
                                ABORTS,
                                new OffsetAndMetadata(END + 2),
                                PLAIN,
                                new OffsetAndMetadata(1)))
                .all()
                .get();
        admin.alterShareGroupOffsets("workers", Map.of(COMMITS, 9L, ABORTS, END + 2)).all().get();
        long committedMillis = Clock.system().epochMillis();
        eventually(
                "a backup has these offsets, and the store all records before it",
                () ->
                        newestBackup(node)
                                .filter(backup ->
                                        backup.takenAtMillis() > committedMillis
                                                && Coverage.isCovered(backup, backup))
                                .isPresent());
        endTransactionsAfterAnOpenOne();
        // It follows records that are never uploaded, so the restore must undo it.
        admin.alterConsumerGroupOffsets("readers", Map.of(COMMITS, new OffsetAndMetadata(15)))
                .all()
                .get();
    }

    /** Nothing is uploaded from the open transaction on, so the markers of the others are lost. */
    private void endTransactionsAfterAnOpenOne() throws Exception {
        Producer<String, String> open = transactional("open");
        try (Producer<String, String> committing = transactional("committing");
                Producer<String, String> aborting = transactional("aborting")) {
            send(committing, COMMITS, "committed");
            send(aborting, ABORTS, "aborted");
            send(open, COMMITS, "open");
            send(open, ABORTS, "open");
            committing.commitTransaction();
            aborting.abortTransaction();
        } finally {
            open.close(Duration.ZERO);
        }
    }

    private static boolean isComplete(ClusterBackup backup) {
        return ends(backup).equals(List.of(END, END))
                && !backup.schemas().isEmpty()
                && backup.groups().stream()
                        .flatMap(group -> group.offsets().values().stream())
                        .anyMatch(at -> at.offset() == 15)
                && backup.groups().stream()
                        .flatMap(group -> group.shareOffsets().stream())
                        .anyMatch(offsets ->
                                offsets.values().stream().filter(at -> at.offset() > 0).count()
                                        == 2);
    }

    private static List<Long> ends(ClusterBackup backup) {
        return backup.tiers().pointers().values().stream().map(TierPointer::endOffset).toList();
    }

    private static void assertGroups(Admin admin) throws Exception {
        assertThat(admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata().get())
                .extractingByKeys(COMMITS, ABORTS, PLAIN)
                .extracting(OffsetAndMetadata::offset)
                .containsExactly(7L, END, 0L);
        assertThat(
                        admin.listShareGroupOffsets(
                                        Map.of("workers", new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo("workers")
                                .get())
                .extractingByKeys(COMMITS, ABORTS)
                .extracting(info -> info.startOffset())
                .containsExactly(9L, END);
    }

    private InJvmNode start(String disks, int id) {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "node.id=" + id,
                                "metadata.peers=0@127.0.0.1:" + (port + 2),
                                "admin.listener=127.0.0.1:0",
                                "drain.timeout=1s",
                                "authorization.enabled=true",
                                "super.users=User:ANONYMOUS",
                                "remote.storage.url=" + directory.resolve("store").toUri(),
                                "remote.upload.interval=100ms",
                                "remote.backup.interval=500ms",
                                "log.retention.check.interval.ms=100ms"));
        if (id == 0) {
            settings.addAll(
                    List.of(
                            "listeners=127.0.0.1:" + port,
                            "metadata.listener=127.0.0.1:" + (port + 1),
                            "node.listener=127.0.0.1:" + (port + 2)));
        }
        return InJvmNode.start(directory.resolve(disks + id), settings.toArray(String[]::new));
    }

    private ObjectStore store() {
        BucketAccess none =
                new BucketAccess(
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Duration.ofSeconds(20));
        return ObjectStores.open(
                StoreUrl.parse(directory.resolve("store").toUri().toString()),
                none,
                Clock.system());
    }

    private Optional<ClusterBackup> newestBackup(InJvmNode node) throws ObjectStoreException {
        StoredBackups backups = new StoredBackups(store());
        List<String> keys = backups.keysOf(node.node().clusterId());
        return keys.isEmpty() ? Optional.empty() : Optional.of(backups.read(keys.get(0)));
    }

    private void restore(int id) {
        StoppedNode node =
                new StoppedNode(
                        id,
                        List.of(directory.resolve("empty" + id)),
                        List.of(new Peer(0, new HostPort("127.0.0.1", port + 2))),
                        new HostPort("127.0.0.1", port + 1),
                        1);
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        new RestoreCommand(
                        node,
                        Optional.of(store()),
                        new RestoreCommand.Surroundings(
                                out,
                                out,
                                false,
                                Clock.system(),
                                RandomSource.secure(),
                                stopped -> {}))
                .run(new RestoreCommand.Options(Optional.empty(), Set.of(Flag.EXECUTE)));
    }

    private Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(client);
        config.put("linger.ms", 0);
        config.putAll(more);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private Producer<String, String> transactional(String id) {
        Producer<String, String> producer =
                producer(Map.of("transactional.id", id, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static long send(Producer<String, String> producer, TopicPartition to, String value)
            throws Exception {
        return producer.send(new ProducerRecord<>(to.topic(), to.partition(), "key", value))
                .get()
                .offset();
    }

    /** The records of the tiered topic, once both partitions can be read up to an offset. */
    private List<String> readCommitted(long endOffset) {
        Map<String, Object> config = new HashMap<>(client);
        config.putAll(
                Map.of(
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        100));
        List<TopicPartition> both = List.of(COMMITS, ABORTS);
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(both);
            eventually(
                    "the consumer reaches offset " + endOffset,
                    Duration.ofMinutes(1),
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(one ->
                                        records.add(
                                                one.partition()
                                                        + " "
                                                        + one.offset()
                                                        + " "
                                                        + one.timestamp()
                                                        + " "
                                                        + one.leaderEpoch()
                                                        + " "
                                                        + one.value()));
                        return both.stream()
                                .allMatch(partition -> consumer.position(partition) >= endOffset);
                    });
        }
        return records.stream().sorted().toList();
    }

    /** The batch after the restored records, once it is uploaded. */
    private Optional<TransactionMarker> markerAtEnd(TopicPartition partition)
            throws ObjectStoreException {
        String infix = String.format(Locale.ROOT, "/%d/log/%020d-", partition.partition(), END);
        for (StoredObject object : store().listAll(TierKeys.TOPICS)) {
            if (object.key().contains(infix)) {
                ByteBuffer bytes = ByteBuffer.wrap(store().get(object.key()));
                // The length follows the base offset, and counts the bytes after itself.
                return TransactionMarker.read(
                        bytes.limit(Long.BYTES + Integer.BYTES + bytes.getInt(Long.BYTES)));
            }
        }
        return Optional.empty();
    }
}
