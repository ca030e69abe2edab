package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.Host;
import io.kq.broker.config.RemoteKeys;
import io.kq.broker.restore.Flag;
import io.kq.broker.restore.ReadOnlyRestore;
import io.kq.broker.restore.ReclaimCommand;
import io.kq.broker.restore.RestoreCommand;
import io.kq.broker.restore.StoppedNode;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import io.kq.runtime.RandomSource;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.HealthFinding;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores next to a running cluster whose records are two years old, and only in the store. */
@Tag("slow")
class RehearsalIT {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 6;

    private final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    private final RestoreCommand.Surroundings withoutWaits =
            new RestoreCommand.Surroundings(
                    out, out, false, Clock.system(), RandomSource.secure(), time -> {});
    private final int firstPort = FreePorts.row(4);

    @TempDir Path directory;

    @Test
    void theOwnerIsUntouchedByARehearsalAndRepairsItsManifest() throws Exception {
        try (InJvmNode owner = startOwner()) {
            assertThatThrownBy(() -> command("spare", "restore --from-bucket --execute"))
                    .hasMessageContaining("is running");
            List<String> objects = keys(".batches");
            command("spare", "restore --from-bucket --read-only --execute");
            for (String manifest : keys(".manifest")) {
                store().delete(manifest);
            }

            try (InJvmNode spare = start("spare");
                    Admin admin = Admin.create(client(spare))) {
                write(spare, "rehearsed", 1);
                assertThat(read(spare, RECORDS + 1)).startsWith("old").endsWith("rehearsed");
                assertThat(findings(spare)).contains("remote_storage_read_only");
                admin.deleteTopics(List.of(ORDERS.topic())).all().get();
                ObjectStore overlay = open(ReadOnlyRestore.overlayIn(directory.resolve("spare")));
                eventually("the tier is deleted", () -> overlay.listAll(TierKeys.TOPICS).isEmpty());
                assertThat(spare.faults()).isEmpty();
            }

            assertThat(keys(".batches")).isEqualTo(objects);
            assertThat(read(owner, RECORDS)).containsOnly("old");
            command("owner", "verify --read-all");
            byte[] damaged = store().get(objects.get(0));
            damaged[1000] ^= 1;
            store().put(objects.get(0), ObjectContent.of(damaged));
            assertThatThrownBy(() -> command("owner", "verify --read-all"))
                    .hasMessageContaining("lacks intact objects");
            assertThat(owner.faults()).isEmpty();
        }
    }

    @Test
    void aClusterReclaimsItsStoreFromARestoreThatHasWrittenToIt() throws Exception {
        startOwner().close();
        List<String> manifests = keys(".manifest");
        new RestoreCommand(stopped("spare"), Optional.of(store()), withoutWaits)
                .run(new RestoreCommand.Options(Optional.empty(), Set.of(Flag.EXECUTE)));
        try (InJvmNode spare = start("spare")) {
            write(spare, "diverged", 3);
            eventually(
                    "the first manifests are deleted",
                    () -> Collections.disjoint(keys(".manifest"), manifests));
        }

        try (InJvmNode owner = start("owner")) {
            eventually("it is blocked", () -> findings(owner).contains("remote_storage_blocked"));
            assertThatThrownBy(() -> command("owner", "reclaim --execute"))
                    .hasMessageContaining("records that this cluster does not have");
            new ReclaimCommand(stopped("owner"), Optional.of(store()), withoutWaits)
                    .run(Set.of(Flag.EXECUTE, Flag.ALLOW_LOSS));

            write(owner, "new", 1);
            assertThat(read(owner, RECORDS + 1)).containsOnly("old", "new");
            assertThat(store().listAll("set-aside/"))
                    .filteredOn(object -> TierKeys.hasRecords(object.name()))
                    .hasSize(3);
            assertThat(owner.faults()).isEmpty();
        }
    }

    @Test
    void aBrokerWithoutTheRetentionLineAppliesTheLongest() throws Exception {
        try (InJvmNode owner = startOwner();
                InJvmNode added =
                        InJvmNode.start(
                                directory.resolve("added"),
                                settings(
                                        "added",
                                        "node.id=1",
                                        "metadata.peers=0@" + owner.node().addresses().node()));
                Admin admin = Admin.create(client(owner))) {
            admin.alterPartitionReassignments(
                            Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(1)))))
                    .all()
                    .get();
            eventually(
                    "it leads",
                    () -> admin.listPartitionReassignments().reassignments().get().isEmpty());

            write(added, "new", 1);

            assertThat(read(added, RECORDS + 1)).startsWith("old");
            assertThat(findings(owner)).contains("retention_differs");
        }
    }

    private InJvmNode startOwner() throws Exception {
        Files.createDirectories(directory.resolve("store"));
        InJvmNode owner = start("owner");
        try (Admin admin = Admin.create(client(owner))) {
            Map<String, String> configs =
                    Map.of(
                            "remote.storage.enable",
                            "true",
                            "segment.bytes",
                            "4096",
                            "local.retention.ms",
                            "1");
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            write(owner, "old", RECORDS);
            StoredBackups backups = new StoredBackups(store());
            eventually(
                    "a backup has the records",
                    () ->
                            backups.read(backups.keysOf(owner.node().clusterId()).get(0))
                                    .tiers()
                                    .logEnds()
                                    .containsValue((long) RECORDS));
            return owner;
        } catch (Exception | AssertionError e) {
            owner.close();
            throw e;
        }
    }

    private String[] settings(String name, String... more) {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "admin.listener=127.0.0.1:0",
                                "drain.timeout=1s",
                                "remote.storage.url=" + directory.resolve("store").toUri(),
                                "remote.upload.interval=100ms",
                                "remote.backup.interval=500ms",
                                "remote.delete.delay=100ms",
                                "remote.deleted.topic.retention=100ms",
                                "log.retention.check.interval.ms=100ms"));
        if (!name.equals("added")) {
            int port = name.equals("owner") ? firstPort : firstPort + 2;
            settings.addAll(
                    List.of(
                            "metadata.listener=127.0.0.1:" + port,
                            "node.listener=127.0.0.1:" + (port + 1),
                            "metadata.peers=0@127.0.0.1:" + (port + 1)));
        }
        if (name.equals("owner")) {
            settings.add("log.retention=-1");
        }
        settings.addAll(List.of(more));
        return settings.toArray(String[]::new);
    }

    private InJvmNode start(String name) {
        return InJvmNode.start(directory.resolve(name), settings(name));
    }

    private NodeConfig config(String name) {
        return InJvmNode.config(directory.resolve(name), settings(name));
    }

    private StoppedNode stopped(String name) {
        NodeConfig config = config(name);
        return new StoppedNode(
                0,
                config.dataDirectories(),
                config.quorum().peers(),
                config.listeners().metadata(),
                1);
    }

    private void command(String node, String line) {
        new OfflineCommands(config(node), new Host("localhost", "localhost", false), out, out)
                .run(Arguments.parse(("server " + line).split(" ", -1)));
    }

    private ObjectStore store() {
        return open(directory.resolve("store"));
    }

    private ObjectStore open(Path root) {
        return ObjectStores.open(
                new StoreUrl.Directory(root),
                RemoteKeys.access(config("owner").settings()),
                Clock.system());
    }

    private List<String> keys(String suffix) throws IOException {
        return store().listAll(TierKeys.TOPICS).stream()
                .map(StoredObject::key)
                .filter(key -> key.endsWith(suffix))
                .toList();
    }

    private static List<String> findings(InJvmNode node) {
        return ClusterServiceGrpc.newBlockingStub(node.channel())
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .map(HealthFinding::getCode)
                .toList();
    }

    private static Map<String, Object> client(InJvmNode node) {
        return Map.of("bootstrap.servers", node.node().addresses().client().toString());
    }

    /** Each record fills a segment. It returns once they are only in the store. */
    private static void write(InJvmNode node, String key, int count) throws Exception {
        long timestamp = Clock.system().epochMillis() - Duration.ofDays(730).toMillis();
        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(
                                client(node), new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(client(node))) {
            long last = -1;
            for (int i = 0; i < count; i++) {
                last =
                        producer.send(
                                        new ProducerRecord<>(
                                                ORDERS.topic(),
                                                0,
                                                timestamp,
                                                key,
                                                "x".repeat(3000)))
                                .get()
                                .offset();
            }
            long end = last + 1;
            eventually(
                    "the records are only in the store",
                    () ->
                            admin.listOffsets(Map.of(ORDERS, OffsetSpec.earliestLocal()))
                                            .partitionResult(ORDERS)
                                            .get()
                                            .offset()
                                    == end);
        }
    }

    /** The keys from offset 0. */
    private static List<String> read(InJvmNode node, int count) {
        List<String> keys = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(
                        client(node), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            eventually(
                    count + " records are read",
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record -> keys.add(record.key()));
                        return keys.size() == count;
                    });
        }
        return keys;
    }
}
