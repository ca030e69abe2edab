package io.kq.system.hostile;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.hostile.LargestRequests.OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import io.grpc.ManagedChannel;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.hostile.KafkaSocket.Frame;
import io.kq.v1.SchemaFormat;
import io.netty.channel.EventLoopGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the default heap whose stores are all full serves among the largest requests. */
@Tag("rotation")
class FullStoresIT {

    private static final int CONNECTIONS_MAX = 10_000;

    /** For the requests and commands of this test. */
    private static final int CONNECTIONS_KEPT_FREE = 50;

    private static final int COPIES = 3;

    /** The usual answer to each request, and then the errors that clients retry. */
    private static final Map<String, List<String>> ANSWERS =
            Map.of(
                    "Kafka Produce", List.of("[NONE]"),
                    "Kafka Metadata", List.of("[UNKNOWN_TOPIC_OR_PARTITION]"),
                    "Kafka DescribeGroups", List.of("[NONE]"),
                    "Kafka OffsetFetch", List.of("[NONE]", "[NONE, COORDINATOR_NOT_AVAILABLE]"),
                    "gRPC unknown topics", List.of("TOPIC_NOT_FOUND", "OVERLOADED"),
                    "gRPC colliding names", List.of(OK, "OVERLOADED"),
                    "gRPC compressed batch", List.of(OK, "OVERLOADED"),
                    "gRPC validated payload", List.of(OK, "OVERLOADED"),
                    "registry", List.of("404", "429", LargestRequests.HTTP_BUSY));

    private static final Executor NEW_THREAD =
            task -> Threads.named("test-client").newThread(task).start();

    private final String admin = "127.0.0.1:" + FreePorts.next();
    private final List<KafkaSocket> sockets = new ArrayList<>();
    private final EventLoopGroup loops = TunedTransport.eventLoops("full-stores", 1);

    private Cluster cluster;
    private Shell shell;
    private ManagedChannel channel;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        cluster =
                Cluster.prepare(
                        directory.resolve("cluster"),
                        1,
                        Map.of(
                                "admin.listener",
                                admin,
                                "max.connections",
                                Integer.toString(CONNECTIONS_MAX),
                                "max.connections.per.ip",
                                Integer.toString(CONNECTIONS_MAX),
                                "group.initial.rebalance.delay.ms",
                                "0"));
        cluster.node(0).addJvmOption("-Xmx512m");
        shell = Shell.in(directory).against(cluster).embeddingCommands();
        String address = cluster.bootstrap();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        channel = TunedTransport.channel("127.0.0.1", port, loops).build();
    }

    @AfterEach
    void stop() {
        sockets.forEach(KafkaSocket::close);
        channel.shutdownNow();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        cluster.close();
    }

    @Test
    void nodeKeepsServing() {
        cluster.startDeadNodes();
        createTopic("quiet", "");
        try (Bystander bystander = new Bystander(cluster.bootstrap(), "quiet")) {
            fillStores(prepareTopics());
            Map<String, Supplier<String>> requests =
                    new LargestRequests(cluster.bootstrap(), channel, admin).byName();

            sendAtOnce(requests);
            bystander.awaitGoesOn("the stores are full");
            assertFullStoresAreReported();

            fillConnections();
            sendAtOnce(requests);
            bystander.awaitGoesOn("the connections are taken too");

            sockets.forEach(KafkaSocket::close);
            assertUsualAnswers(requests);
        }
        assertThat(cluster.node(0).log()).doesNotContain("OutOfMemory", "INTERNAL");
        awaitRequestsReleased();
    }

    /** The shared heap has no room for all stores at their own limits, so these get a run too. */
    @Test
    void nodeKeepsServingWithTheStoresOfConsumersFull(@TempDir Path bucket) {
        // With a bucket, the node also makes backups of its full stores.
        cluster.node(0)
                .start(
                        Map.of(
                                "remote.storage.url",
                                bucket.toUri().toString(),
                                "remote.upload.interval",
                                "1s",
                                "log.retention.check.interval.ms",
                                "2s"));
        cluster.node(0).awaitReady();
        createTopic("quiet", "");
        createTopic(
                "tiered",
                "--config remote.storage.enable=true --config segment.bytes=8MiB --config"
                        + " local.retention.bytes=1");
        succeed(
                "kq perf produce --topic tiered --num-records 1000 --record-size 100000"
                        + " --throughput -1");
        try (Bystander bystander = new Bystander(cluster.bootstrap(), "quiet")) {
            StoreFiller filler = prepareTopics();
            fillConsumerStores(new ConsumerStoreFiller(filler, this::isFull));
            fillStores(filler);
            assertThat(List.of("group_configs", "shared_heap")).allMatch(this::isFull);
            Map<String, Supplier<String>> requests =
                    new LargestRequests(cluster.bootstrap(), channel, admin).byName();
            fillRemoteCache();

            sendAtOnce(requests);
            bystander.awaitGoesOn("the stores are full");

            sockets.forEach(KafkaSocket::close);
            assertUsualAnswers(requests);
        }
        assertThat(cluster.node(0).log()).doesNotContain("OutOfMemory", "INTERNAL");
        awaitRequestsReleased();
        eventually(
                "the fetch sessions are released",
                () -> gauge("kq_store_used", "fetch_sessions") == 0);
    }

    private void fillConsumerStores(ConsumerStoreFiller filler) {
        createTopic("jobs", "--partitions 100");
        succeed(
                "seq 400000 | sed 's/$/:/' | kq produce --topic jobs --property parse.key=true"
                        + " --property key.separator=:");
        // Fair delivery would give few records to members that finish none.
        String configs =
                String.join(
                        ",",
                        "share.fair.delivery.enable=false",
                        "share.record.lock.duration.ms=3600000",
                        "share.partition.max.record.locks=4000");
        for (String group : ConsumerStoreFiller.WORKERS) {
            succeed(
                    "kq configs --alter --entity-type groups --entity-name "
                            + group
                            + " --add-config "
                            + configs);
        }
        filler.shareRecords("jobs", topicId("jobs"), 100);
        filler.groupConfigs();
        filler.fetchSessions(this::connect);

        filler.sharePartitions(topicId(StoreFiller.WIDE_TOPIC));
        filler.shareSessions();
    }

    private void fillRemoteCache() {
        assertThat(
                        succeed("kq consume --topic tiered --from-beginning --until-end -f '%o\\n'")
                                .lines())
                .hasSize(1000);
        // A quarter of the cache is for indexes.
        double limit =
                Math.min(
                        0.75 * gauge("kq_remote_cache_limit_bytes"),
                        gauge("kq_store_limit", "requests") / 2);
        assertThat(gauge("kq_remote_cache_used_bytes")).isGreaterThan(0.8 * limit);
    }

    /** What is left may be too little for one more entry. */
    private boolean isFull(String store) {
        return gauge("kq_store_used", store) >= 0.98 * gauge("kq_store_limit", store);
    }

    private Uuid topicId(String topic) {
        try (Admin kafka = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            return kafka.describeTopics(List.of(topic))
                    .allTopicNames()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .values()
                    .iterator()
                    .next()
                    .topicId();
        }
    }

    /** The stores are still full, but a client that retries must get through. */
    private void assertUsualAnswers(Map<String, Supplier<String>> requests) {
        eventually(
                "the connections are closed",
                () -> gauge("kq_store_used", "connections") < CONNECTIONS_KEPT_FREE);
        Map<String, String> usual = new TreeMap<>();
        ANSWERS.forEach((name, answers) -> usual.put(name, answers.get(0)));
        Map<String, String> received = new TreeMap<>();
        requests.forEach((name, request) -> {
            awaitRequestsReleased();
            received.put(name, request.get());
        });
        assertThat(received).isEqualTo(usual);
    }

    /** This includes the remote cache, which keeps a download for a minute. */
    private void awaitRequestsReleased() {
        eventually(
                "requests have released their memory",
                Duration.ofMinutes(2),
                () -> gauge("kq_store_used", "requests") < 1 << 20);
    }

    private void createTopic(String name, String options) {
        succeed(("kq topics --create --topic " + name + " " + options).strip());
    }

    private String succeed(String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as("%s", ran).isZero();
        return ran.out();
    }

    private StoreFiller prepareTopics() {
        StoreFiller filler = new StoreFiller(channel, connect());
        Object _ =
                Futures.getUnchecked(
                        filler.register(
                                LargestRequests.VALIDATED_TOPIC + "-value",
                                SchemaFormat.SCHEMA_FORMAT_JSON,
                                "{\"type\":\"array\",\"items\":{\"type\":\"object\"}}"));
        createTopic(LargestRequests.VALIDATED_TOPIC, "--config value.schema.validation=payload");
        createTopic(LargestRequests.COMPACTED_TOPIC, "--config cleanup.policy=compact");
        createTopic(LargestRequests.LARGE_TOPIC, "--partitions 2 --config max.message.bytes=50MiB");
        createTopic(StoreFiller.WIDE_TOPIC, "--partitions " + StoreFiller.WIDE_PARTITIONS);
        return filler;
    }

    /** The first stores reach their own limits, and the later ones that of the shared heap. */
    private void fillStores(StoreFiller filler) {
        filler.schemas();
        filler.acls();
        filler.members();
        filler.offsets();
        filler.transactionalIds();
        filler.partitions();
        filler.users();
        filler.quotas();
        filler.producers((int) gauge("kq_store_limit", "producers") + 1);
    }

    /** The node closes a connection that sends no first request. */
    private KafkaSocket connect() {
        KafkaSocket socket = new KafkaSocket(cluster.bootstrap());
        sockets.add(socket);
        var _ = socket.call(Frame.of(new ApiVersionsRequestData(), 0));
        return socket;
    }

    private void fillConnections() {
        while (sockets.size() < CONNECTIONS_MAX - CONNECTIONS_KEPT_FREE) {
            connect();
        }
    }

    private static void sendAtOnce(Map<String, Supplier<String>> requests) {
        List<Map.Entry<String, CompletableFuture<String>>> sent = new ArrayList<>();
        for (int copy = 0; copy < COPIES; copy++) {
            requests.forEach((name, request) ->
                    sent.add(
                            Map.entry(
                                    name,
                                    CompletableFuture.supplyAsync(request, NEW_THREAD)
                                            .exceptionally(Throwable::toString))));
        }
        assertThat(sent.stream().map(one -> Map.entry(one.getKey(), one.getValue().join())))
                .allSatisfy(answer ->
                        assertThat(answer.getValue())
                                .as(answer.getKey())
                                .isIn(ANSWERS.getOrDefault(answer.getKey(), List.of())));
    }

    private void assertFullStoresAreReported() {
        assertThat(gauge("kq_store_used", "shared_heap"))
                .isGreaterThanOrEqualTo(gauge("kq_store_limit", "shared_heap"));
        assertThat(gauge("kq_store_used", "producers"))
                .isGreaterThanOrEqualTo(gauge("kq_store_limit", "producers"));
        var health = shell.run("kq cluster health");
        assertThat(health.exitCode()).isEqualTo(10);
        assertThat(health.out()).contains("The ACLs have reached their limit on node 0");
        assertThat(shell.run("kq cluster health --ignore store_full").exitCode()).isZero();
        assertThat(shell.run("kq doctor").out()).contains("new ACLs are rejected");
        eventually(
                "the cause is logged",
                Duration.ofSeconds(30),
                () -> cluster.node(0).log().contains("store=shared_heap"));
    }

    private double gauge(String name, String store) {
        return gauge(name + "{store=\"" + store + "\"");
    }

    private double gauge(String series) {
        return shell.run("curl -s http://" + admin + "/metrics")
                .out()
                .lines()
                .filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".* ", "")))
                .findFirst()
                .orElseThrow();
    }
}
