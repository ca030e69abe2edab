package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.kq.broker.config.RemoteKeys;
import io.kq.broker.restore.RestoreCommand;
import io.kq.broker.restore.StoppedNode;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import io.kq.runtime.RandomSource;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.ListRestorePointsRequest;
import io.kq.v1.ListRestorePointsResponse;
import io.kq.v1.RestorePointServiceGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A lone node with the cluster backup and short intervals. Its topics have one partition. */
final class BackedUpNode implements AutoCloseable {

    private final Path directory;
    private final Set<Feature> features;
    private final List<String> settings;
    private final String nodeAddress;
    private final Map<String, Object> client;
    private final AtomicLong skippedMillis = new AtomicLong();
    private @Nullable InJvmNode node;
    private int diskCount;

    BackedUpNode(Path directory, String... more) throws IOException {
        this(directory, EnumSet.allOf(Feature.class), more);
    }

    BackedUpNode(Path directory, Set<Feature> features, String... more) throws IOException {
        int port = FreePorts.row(3);
        this.directory = directory;
        this.features = features;
        this.client = Map.of("bootstrap.servers", "127.0.0.1:" + port);
        this.nodeAddress = "127.0.0.1:" + (port + 2);
        this.settings =
                new ArrayList<>(
                        List.of(
                                "listeners=127.0.0.1:" + port,
                                "metadata.listener=127.0.0.1:" + (port + 1),
                                "node.listener=" + nodeAddress,
                                "metadata.peers=0@" + nodeAddress,
                                "admin.listener=127.0.0.1:0",
                                "coordination.shards=1",
                                "drain.timeout=1s",
                                "remote.storage.url="
                                        + Files.createDirectories(directory.resolve("store"))
                                                .toUri(),
                                "remote.backup.enable=true",
                                "remote.upload.interval=100ms",
                                "remote.backup.interval=500ms",
                                "remote.delete.delay=100ms",
                                "log.cleaner.backoff.ms=100"));
        settings.addAll(List.of(more));
        start();
    }

    /** The address at which other nodes would reach it. */
    String nodeAddress() {
        return nodeAddress;
    }

    private Path disk() {
        return directory.resolve("disk-" + diskCount);
    }

    private NodeConfig config() {
        return InJvmNode.config(disk(), settings.toArray(String[]::new));
    }

    void start() {
        node = new InJvmNode(config(), features, new SkippingClock());
    }

    /** Of the running node. No timeout expires by this. */
    void advanceWallClock(Duration time) {
        skippedMillis.addAndGet(time.toMillis());
    }

    private final class SkippingClock implements Clock {
        @Override
        public long nanoTime() {
            return Clock.system().nanoTime();
        }

        @Override
        public long epochMillis() {
            return Clock.system().epochMillis() + skippedMillis.get();
        }
    }

    /**
     * Stops the node, runs the command on an empty disk without its waits, and returns its output.
     */
    String restore(String... options) {
        stop();
        diskCount++;
        Arguments arguments =
                Arguments.parse(
                        Stream.concat(
                                        Stream.of(
                                                "server", "restore", "--from-bucket", "--execute"),
                                        Stream.of(options))
                                .toArray(String[]::new));
        NodeConfig config = config();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        new RestoreCommand(
                        new StoppedNode(
                                0,
                                config.dataDirectories(),
                                config.quorum().peers(),
                                config.listeners().metadata(),
                                1),
                        Optional.of(store()),
                        new RestoreCommand.Surroundings(
                                out, out, false, Clock.system(), RandomSource.secure(), time -> {}))
                .run(
                        new RestoreCommand.Options(
                                Optional.empty(), arguments.flags(), arguments.at()));
        return output.toString(UTF_8);
    }

    /** The output of a {@code kq server} command that works beside the running node. */
    String command(String line) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        new OfflineCommands(config(), InJvmNode.HOST, out, out)
                .run(Arguments.parse(("server " + line).split(" ", -1)));
        return output.toString(UTF_8);
    }

    ObjectStore store() {
        return ObjectStores.open(
                new StoreUrl.Directory(directory.resolve("store")),
                RemoteKeys.access(config().settings()),
                Clock.system());
    }

    /** The keys of the topics' objects that contain a text. */
    List<String> objectsWith(String text) throws ObjectStoreException {
        ObjectStore store = store();
        List<String> keys = new ArrayList<>();
        for (StoredObject object : store.listAll(TierKeys.TOPICS)) {
            if (new String(store.get(object.key()), StandardCharsets.ISO_8859_1).contains(text)) {
                keys.add(object.key());
            }
        }
        return keys;
    }

    Channel channel() {
        return Objects.requireNonNull(node).channel();
    }

    ListRestorePointsResponse points() {
        return RestorePointServiceGrpc.newBlockingStub(channel())
                .listRestorePoints(ListRestorePointsRequest.getDefaultInstance());
    }

    /** Waits for a point whose cut began after this call. */
    void awaitPoint() {
        long nowMillis = Clock.system().epochMillis();
        eventually(
                "two more points",
                () ->
                        points().getPointsList().stream()
                                        .filter(point -> point.getTakenAtMs() > nowMillis)
                                        .count()
                                >= 2);
    }

    String health() {
        return ClusterServiceGrpc.newBlockingStub(channel())
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .toString();
    }

    Admin admin() {
        return Admin.create(client);
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(client);
        config.put("linger.ms", 0);
        config.putAll(more);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    /** The committed records, each as {@code offset key=value}. */
    List<String> read(String topic) {
        Map<String, Object> config = new HashMap<>(client);
        config.putAll(
                Map.of(
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        50));
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end =
                    Objects.requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
            eventually(
                    "the consumer reaches offset " + end,
                    () -> {
                        consumer.poll(Duration.ofMillis(50))
                                .forEach(one ->
                                        records.add(
                                                one.offset()
                                                        + " "
                                                        + one.key()
                                                        + "="
                                                        + one.value()));
                        return consumer.position(partition) >= end;
                    });
        }
        return records;
    }

    @Override
    public void close() {
        stop();
    }

    void stop() {
        InJvmNode running = node;
        node = null;
        if (running != null) {
            running.close();
            assertThat(running.faults()).isEmpty();
        }
    }
}
