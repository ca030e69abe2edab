package org.apache.kafka.common.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.test.TestUtils;

/** Stands in for Kafka's class of this name, and starts kq nodes instead of Kafka's brokers. */
public final class KafkaClusterTestKit implements AutoCloseable {
    private static final long START_TIMEOUT_MILLIS = 120_000;

    /** The others tune Kafka's storage and internal topics, or widen limits that kq does not have. */
    private static final Set<String> APPLIED_SETTINGS =
            Set.of(
                    "auto.create.topics.enable",
                    "group.initial.rebalance.delay.ms",
                    "group.streams.assignment.interval.ms",
                    "group.streams.num.standby.replicas",
                    "transaction.max.timeout.ms");

    private final Map<String, String> settings;
    private final Map<Integer, Process> nodes = new ConcurrentHashMap<>();
    private final List<String> addresses = new ArrayList<>();

    /** Collects the broker settings of a test. */
    public static final class Builder {
        private final Map<String, String> settings = new TreeMap<>();

        public Builder(TestKitNodes nodes) {}

        public Builder setConfigProp(String key, Object value) {
            if (APPLIED_SETTINGS.contains(key)) {
                settings.put(key, value.toString());
            }
            return this;
        }

        public KafkaClusterTestKit build() {
            return new KafkaClusterTestKit(settings);
        }
    }

    private KafkaClusterTestKit(Map<String, String> settings) {
        this.settings = settings;
    }

    public MockFaultHandler nonFatalFaultHandler() {
        return new MockFaultHandler();
    }

    public void format() {}

    /** Node 0 is the only voter. */
    public void startup() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        String voter = freeAddress();
        for (int id = 0; id < Integer.getInteger("kq.brokers", 1); id++) {
            Path directory = Files.createTempDirectory(Path.of(""), "node-").toAbsolutePath();
            addresses.add(freeAddress());
            List<String> lines = new ArrayList<>();
            lines.add("node.id=" + id);
            lines.add("data.dirs=" + directory.resolve("data"));
            lines.add("listeners=" + addresses.get(id));
            lines.add("metadata.listener=" + freeAddress());
            lines.add("node.listener=" + (id == 0 ? voter : freeAddress()));
            lines.add("metadata.peers=0@" + voter);
            lines.add("admin.listener=127.0.0.1:0");
            lines.add("coordination.shards=1");
            lines.add("group.min.session.timeout.ms=1");
            lines.add(System.getProperty("kq.setting", ""));
            settings.forEach((key, value) -> lines.add(key + "=" + value));
            String config = Files.write(directory.resolve("kq.properties"), lines).toString();
            String command = System.getProperty("kq.command");
            nodes.put(
                    id,
                    new ProcessBuilder(command, "server", "start", "--config", config)
                            .redirectErrorStream(true)
                            .redirectOutput(directory.resolve("node.log").toFile())
                            .start());
        }
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    public void waitForReadyBrokers() throws InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            TestUtils.waitForCondition(
                    () -> admin.describeCluster().nodes().get().size() == nodes.size(),
                    START_TIMEOUT_MILLIS,
                    "the brokers have not registered; see node.log");
        }
    }

    public String bootstrapServers() {
        return String.join(",", addresses);
    }

    /** Kafka's harness reads only the size. */
    public Map<Integer, Process> brokers() {
        return nodes;
    }

    @Override
    public void close() {
        nodes.values().forEach(node -> node.destroyForcibly().onExit().join());
    }
}
