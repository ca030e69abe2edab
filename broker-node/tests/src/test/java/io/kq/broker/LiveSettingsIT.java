package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.grpc.stub.AbstractStub;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.GroupKeys;
import io.kq.broker.config.KeyCatalog;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.TopicKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.config.BrokerSynonyms;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.FreePorts;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.AlterReplicaAssignmentsRequest;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.kq.v1.OffsetQuery;
import io.kq.v1.Partition;
import io.kq.v1.PartitionRef;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import io.kq.v1.Record;
import io.kq.v1.Records;
import io.kq.v1.ReplicaReassignment;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TopicServiceGrpc.TopicServiceBlockingStub;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Each setting that can be changed while a node runs has its effect then. What the node is started
 * with would never lead there.
 */
@TestInstance(Lifecycle.PER_CLASS)
class LiveSettingsIT {

    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    private final int adminPort = FreePorts.next();
    private Path directory;
    private InJvmNode node;

    /** Sees what one setting does, in a topic of its own. */
    @FunctionalInterface
    private interface Effect {
        void see(String topic) throws Exception;
    }

    private final Map<ConfigKey<?>, Effect> effects =
            Map.ofEntries(
                    Map.entry(TopicKeys.AUTO_CREATE_TOPICS, this::lookupCreatesNoTopic),
                    Map.entry(NodeKeys.REPLICATION_CATCHUP_RATE, this::newReplicaIsLetIn),
                    Map.entry(NodeKeys.LOG_SEGMENT_BYTES, this::segmentsAreShorter),
                    Map.entry(NodeKeys.LOG_RETENTION, this::oldRecordsGo),
                    Map.entry(NodeKeys.LOG_RETENTION_BYTES, this::tooManyRecordsGo),
                    Map.entry(NodeKeys.LOG_CLEANER_BACKOFF, this::compactionBegins),
                    Map.entry(NodeKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE, this::onePassHasAllKeys),
                    Map.entry(NodeKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND, this::compactionEnds),
                    Map.entry(NodeKeys.MAX_MESSAGE_BYTES, this::largeBatchIsRefused),
                    Map.entry(NodeKeys.FLUSH, this::eachWriteIsSynced),
                    Map.entry(NodeKeys.DISK_RESERVE, this::diskIsFullAndThenIsNot),
                    Map.entry(NodeKeys.MAX_INFLIGHT_BYTES, this::answerIsTooMuch),
                    Map.entry(NodeKeys.LOGGING_LEVEL, this::moreIsLogged),
                    rejectsTopic(TopicKeys.POLICY_MIN_REPLICAS, "2"),
                    rejectsTopic(TopicKeys.POLICY_MAX_PARTITIONS, "1"),
                    rejectsTopic(TopicKeys.POLICY_NAME_PATTERN, "team-.*"),
                    rejectsConnection(BoundKeys.MAX_CONNECTIONS_PER_IP, "1"),
                    rejectsConnection(BoundKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES, "127.0.0.1:0"),
                    Map.entry(BoundKeys.MAX_CONNECTION_CREATION_RATE, this::connectionsWait));

    @BeforeAll
    void start(@TempDir Path temporary) {
        directory = temporary;
        node = start();
    }

    private InJvmNode start() {
        return InJvmNode.start(
                directory.resolve("0"),
                "admin.listener=127.0.0.1:" + adminPort,
                "log.retention.check.interval.ms=20ms",
                "replication.catchup.rate=1",
                "log.cleaner.backoff.ms=1d",
                "log.cleaner.dedupe.buffer.size=1MiB",
                "log.cleaner.io.max.bytes.per.second=64KiB");
    }

    @AfterAll
    void stop() {
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    @AfterEach
    void setBack() {
        Map<ConfigKey<?>, String> none = new HashMap<>();
        KeyCatalog.LIVE.forEach(key -> none.put(key, ""));
        set(none);
    }

    /**
     * Three settings need several brokers or a Kafka client. {@link UncleanElectionIT} and {@code
     * ControllersAndGroupConfigsIT} change those at runtime, and {@link BalancerIT} the balancer's.
     * {@link StoreSettingsIT} has those of new clusters, and {@code TopicDefaultsIT} the defaults
     * of topics. Fencing needs a blocked port, which {@code ReachabilityKeeperTest} simulates.
     * {@link ScrubIT} changes the scrubber's, and {@link ClusterBackupIT} the backup's. {@code
     * ScheduledJobsIT} changes the hold on retention, and {@link DiskSettingsIT} those of stalled
     * and slow disks.
     */
    static Stream<ConfigKey<?>> live() {
        return KeyCatalog.LIVE.stream()
                .filter(key -> !key.equals(TopicKeys.UNCLEAN_LEADER_ELECTION))
                .filter(key -> !key.equals(NodeKeys.UNREACHABLE_FENCING))
                .filter(key -> !key.name().matches("(balancer|log.scrub|remote.backup)\\..*"))
                .filter(key -> !key.name().matches("disk.(stall|slow)\\..*"))
                .filter(key -> !BrokerSynonyms.NAMES.containsValue(key.name()))
                .filter(key -> key.defaultChange().isEmpty())
                .filter(key -> !key.equals(GroupKeys.CONSUMER_ENABLED))
                .filter(key -> !key.equals(GroupKeys.CONSUMER_ASSIGNMENT_INTERVAL));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("live")
    void hasItsEffectWhileTheNodeRuns(ConfigKey<?> key) throws Exception {
        Effect unknown = name -> fail("How is it seen that %s was changed?", name);
        effects.getOrDefault(key, unknown).see(key.name());
    }

    private void lookupCreatesNoTopic(String topic) {
        GetTopicRequest.Builder lookup = GetTopicRequest.newBuilder().setAutoCreate(true);
        assertThat(topics().getTopic(lookup.setName(topic).build()).getTopic().getPartitionsCount())
                .isEqualTo(1);

        set(TopicKeys.AUTO_CREATE_TOPICS, "false");

        assertThatThrownBy(() -> topics().getTopic(lookup.setName("other").build()))
                .hasMessageContaining("Topic 'other' does not exist");
    }

    private Map.Entry<ConfigKey<?>, Effect> rejectsTopic(ConfigKey<?> rule, String value) {
        CreateTopicRequest.Builder request =
                CreateTopicRequest.newBuilder().setPartitionCount(2).setReplicationFactor(1);
        return Map.entry(
                rule,
                topic -> {
                    assertThat(topics().createTopic(request.setName(topic).build()).getCreated())
                            .isTrue();
                    set(rule, value);
                    assertThatThrownBy(() ->
                                    topics().createTopic(request.setName(topic + "-2").build()))
                            .hasMessageContaining(rule.name());
                });
    }

    /** The test's own channel is connected already, and stays so. */
    private Map.Entry<ConfigKey<?>, Effect> rejectsConnection(ConfigKey<?> limit, String value) {
        return Map.entry(
                limit,
                topic -> {
                    assertThat(greeting()).doesNotContain(limit.name());
                    set(limit, value);
                    eventually("a connection is rejected", () -> greeting().contains(limit.name()));
                });
    }

    private void connectionsWait(String topic) {
        set(BoundKeys.MAX_CONNECTION_CREATION_RATE, "1");
        eventually(
                "a connection has waited",
                () -> {
                    for (int i = 0; i < 3; i++) {
                        assertThat(greeting()).isNotEmpty();
                    }
                    return metric("kq_connections_delayed_total") > 0;
                });
    }

    /** The node's first bytes to a new HTTP/2 client. */
    private String greeting() throws IOException {
        try (Socket socket = new Socket(node.address().host(), node.address().port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] response = new byte[256];
            int length = socket.getInputStream().read(response);
            return new String(response, 0, Math.max(0, length), StandardCharsets.US_ASCII);
        }
    }

    private static <S extends AbstractStub<S>> S soon(S stub) {
        return stub.withDeadlineAfter(30, TimeUnit.SECONDS);
    }

    private LogServiceBlockingStub logs() {
        return soon(LogServiceGrpc.newBlockingStub(node.channel()));
    }

    private TopicServiceBlockingStub topics() {
        return soon(TopicServiceGrpc.newBlockingStub(node.channel()));
    }

    private void set(ConfigKey<?> key, String value) {
        set(Map.of(key, value));
    }

    /** For this node; an empty text takes back what was set. */
    private void set(Map<ConfigKey<?>, String> values) {
        Map<String, String> changes = new HashMap<>();
        values.forEach((key, value) -> changes.put(key.name(), value));
        alter(ConfigResourceType.CONFIG_RESOURCE_TYPE_BROKER, "0", changes);
    }

    private void alter(ConfigResourceType type, String name, Map<String, String> changes) {
        AlterConfigsRequest.Builder request =
                AlterConfigsRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setType(type).setName(name));
        changes.forEach((config, value) -> {
            ConfigChange.Builder change = ConfigChange.newBuilder().setName(config);
            request.addChanges(value.isEmpty() ? change : change.setValue(value));
        });
        assertThat(
                        soon(ConfigServiceGrpc.newBlockingStub(node.channel()))
                                .alterConfigs(request.build())
                                .getVersion())
                .isPositive();
    }

    /** A topic with one partition that takes records; where they are. */
    private Path create(String topic, Map<String, String> configs) {
        ByteBuffer id =
                topics().createTopic(
                                CreateTopicRequest.newBuilder()
                                        .setName(topic)
                                        .setPartitionCount(1)
                                        .setReplicationFactor(1)
                                        .putAllConfigs(configs)
                                        .build())
                        .getTopic()
                        .getTopicId()
                        .asReadOnlyByteBuffer();
        eventually("it has a leader", () -> !produce(topic, 1).hasError());
        UUID name = new UUID(id.getLong(), id.getLong());
        return directory.resolve("0/partitions/" + name + "-0");
    }

    private ProduceResult produce(String topic, int sizeBytes) {
        Record record =
                Record.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setValue(ByteString.copyFrom(new byte[sizeBytes]))
                        .build();
        return produce(topic, Records.newBuilder().addRecords(record).build());
    }

    private ProduceResult produce(String topic, Records... batches) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        for (Records batch : batches) {
            request.addBatches(ProduceBatch.newBuilder().setTopic(topic).setPlain(batch));
        }
        return logs().produceOnce(request.build()).getResults(0);
    }

    private void fill(String topic, int records, int sizeBytes) {
        for (int i = 0; i < records; i++) {
            assertThat(produce(topic, sizeBytes).hasError()).isFalse();
        }
    }

    private long earliest(String topic) {
        return logs().listOffsets(
                        ListOffsetsRequest.newBuilder()
                                .addQueries(
                                        OffsetQuery.newBuilder().setTopic(topic).setEarliest(true))
                                .build())
                .getAnswers(0)
                .getOffset();
    }

    private static long files(Path partition, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(partition)) {
            return files.filter(f -> f.getFileName().toString().matches(pattern)).count();
        }
    }

    private void segmentsAreShorter(String topic) throws IOException {
        Path partition = create(topic, Map.of());
        set(NodeKeys.LOG_SEGMENT_BYTES, "4KiB");
        eventually(
                "a second segment",
                () -> {
                    fill(topic, 1, KIB);
                    return files(partition, "\\d+\\.log") > 1;
                });
    }

    private void oldRecordsGo(String topic) {
        create(topic, Map.of());
        set(NodeKeys.LOG_RETENTION, "1ms");
        eventually("all are gone", () -> earliest(topic) > 0);
    }

    private void tooManyRecordsGo(String topic) {
        create(topic, Map.of("segment.bytes", "4096"));
        fill(topic, 10, KIB);
        set(NodeKeys.LOG_RETENTION_BYTES, "4KiB");
        eventually("the oldest are gone", () -> earliest(topic) > 0);
    }

    private Path createCompacted(String topic, int segmentBytes) {
        return create(
                topic,
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.bytes",
                        Integer.toString(segmentBytes),
                        "min.cleanable.dirty.ratio",
                        "0.01"));
    }

    private static void awaitCompacted(Path partition) {
        eventually("it is compacted", () -> files(partition, "\\d+\\.\\d+\\.log") > 0);
    }

    private void compactionBegins(String topic) {
        Path partition = createCompacted(topic, 4 * KIB);
        fill(topic, 10, KIB);
        set(NodeKeys.LOG_CLEANER_BACKOFF, "10ms");
        awaitCompacted(partition);
    }

    /** It would take minutes at the pace that it begins with. */
    private void compactionEnds(String topic) {
        Path partition = createCompacted(topic, MIB);
        fill(topic, 20, MIB / 2);
        set(NodeKeys.LOG_CLEANER_BACKOFF, "10ms");
        set(
                Map.of(
                        NodeKeys.LOG_CLEANER_BACKOFF,
                        "20ms",
                        NodeKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
                        "1GiB"));
        awaitCompacted(partition);
    }

    /**
     * There are more than fit into what it begins with. A pass ends where the disk has not got the
     * log yet, so each write is synced.
     */
    private void onePassHasAllKeys(String topic) {
        int batches = 40;
        int keysOfBatch = 1000;
        Map<String, String> configs = Map.of("segment.bytes", "16384", "flush", "fsync");
        String partition = create(topic, configs).getFileName().toString();
        for (int batch = 0; batch < batches; batch++) {
            Records.Builder records = Records.newBuilder();
            for (int i = 0; i < keysOfBatch; i++) {
                records.addRecords(
                        Record.newBuilder().setKey(ByteString.copyFromUtf8(batch + "-" + i)));
            }
            assertThat(produce(topic, records.build()).hasError()).isFalse();
        }
        Logger logger = (Logger) LoggerFactory.getLogger("io.kq.log.LogCompactor");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        set(
                Map.of(
                        NodeKeys.LOG_CLEANER_BACKOFF,
                        "10ms",
                        NodeKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND,
                        "1GiB",
                        NodeKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE,
                        "2MiB"));
        alter(
                ConfigResourceType.CONFIG_RESOURCE_TYPE_TOPIC,
                topic,
                Map.of("cleanup.policy", "compact"));
        eventually("it is compacted", () -> lines.list.stream().anyMatch(l -> isOf(partition, l)));
        logger.detachAppender(lines);
        String first =
                lines.list.stream()
                        .filter(l -> isOf(partition, l))
                        .findFirst()
                        .orElseThrow()
                        .getFormattedMessage();
        assertThat(first).containsPattern("fromOffset=0 toOffset=(3[5-9]|40)\\d{3} ");
    }

    private static boolean isOf(String partition, ILoggingEvent line) {
        return line.getFormattedMessage().contains(partition);
    }

    private void largeBatchIsRefused(String topic) {
        create(topic, Map.of());
        set(NodeKeys.MAX_MESSAGE_BYTES, "1KiB");
        eventually(
                "it is refused",
                () -> produce(topic, 2 * KIB).getError().getReason().equals("MESSAGE_TOO_LARGE"));
    }

    private void eachWriteIsSynced(String topic) {
        int writes = 5;
        create(topic, Map.of());
        set(NodeKeys.FLUSH, "fsync");
        eventually(
                "as many are synced as are written",
                () -> {
                    double before = syncs();
                    fill(topic, writes, 1);
                    return syncs() >= before + writes;
                });
    }

    private double syncs() throws IOException, InterruptedException {
        return metric("kq_log_fsync_duration_seconds_count");
    }

    private double metric(String name) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(
                                        URI.create("http://127.0.0.1:" + adminPort + "/metrics"))
                                .build(),
                        BodyHandlers.ofString())
                .body()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    private void diskIsFullAndThenIsNot(String topic) {
        create(topic, Map.of());
        set(NodeKeys.DISK_RESERVE, "1000000TiB");
        eventually(
                "the disk is full",
                () -> produce(topic, 1).getError().getReason().equals("DISK_FULL"));
        set(NodeKeys.DISK_RESERVE, "0");
        eventually("there is room", () -> !produce(topic, 1).hasError());
    }

    /** A call may have one message, however large; its answer is over the bound then. */
    private void answerIsTooMuch(String topic) {
        create(topic, Map.of());
        Record large =
                Record.newBuilder().setValue(ByteString.copyFrom(new byte[MIB * 3 / 4])).build();
        Records half = Records.newBuilder().addRecords(large).build();
        assertThat(produce(topic, half, half).hasError()).isFalse();
        set(NodeKeys.MAX_INFLIGHT_BYTES, "1MiB");
        eventually(
                "it is refused",
                () -> {
                    try {
                        return produce(topic, half, half).hasError();
                    } catch (RuntimeException e) {
                        return RejectionCodec.fromThrowable(e).code() == ErrorCode.OVERLOADED;
                    }
                });
    }

    private void moreIsLogged(String topic) {
        org.slf4j.Logger own = LoggerFactory.getLogger("io.kq." + topic);
        assertThat(own.isDebugEnabled()).isFalse();
        set(NodeKeys.LOGGING_LEVEL, "debug");
        eventually("it is", own::isDebugEnabled);
    }

    /** Its second piece would be its turn in days. */
    private void newReplicaIsLetIn(String topic) {
        create(topic, Map.of());
        fill(topic, 6, MIB / 2);
        stop();
        node = start(); // what was written before is not at hand any more
        try (InJvmNode second =
                InJvmNode.start(
                        directory.resolve("1"),
                        "node.id=1",
                        "admin.listener=127.0.0.1:0",
                        "metadata.peers=0@" + node.node().addresses().node())) {
            reassign(topic, 0, 1);
            eventually("it has begun", () -> replicas(topic) == 2);
            assertThat(inSync(topic)).isEqualTo(1);
            set(NodeKeys.REPLICATION_CATCHUP_RATE, "0");
            eventually("it is in sync", () -> inSync(topic) == 2);
            reassign(topic, 0);
            eventually("it is gone", () -> replicas(topic) == 1);
            assertThat(second.faults()).isEmpty();
        }
    }

    private void reassign(String topic, Integer... brokers) {
        ReplicaReassignment.Builder there =
                ReplicaReassignment.newBuilder()
                        .setPartition(PartitionRef.newBuilder().setTopic(topic))
                        .addAllReplicaIds(List.of(brokers));
        assertThat(
                        soon(PartitionServiceGrpc.newBlockingStub(node.channel()))
                                .alterReplicaAssignments(
                                        AlterReplicaAssignmentsRequest.newBuilder()
                                                .addReassignments(there)
                                                .build())
                                .getVersion())
                .isPositive();
    }

    private int replicas(String topic) {
        return partition(topic).getReplicaIdsCount();
    }

    private int inSync(String topic) {
        return partition(topic).getIsrIdsCount();
    }

    private Partition partition(String topic) {
        return topics().getTopic(GetTopicRequest.newBuilder().setName(topic).build())
                .getTopic()
                .getPartitions(0);
    }
}
