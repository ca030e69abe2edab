import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The kq cluster of an example: node processes on loopback, or the cluster of --bootstrap. */
final class Cluster {

    private final String bootstrap;
    private final List<String> configs;
    private final List<Child> nodes = new ArrayList<>();

    /** Includes the nodes that were killed, for their logs. */
    private final List<Child> started = new ArrayList<>();

    private Cluster(String bootstrap, List<String> configs) {
        this.bootstrap = bootstrap;
        this.configs = configs;
    }

    static Cluster startOrConnect() throws Exception {
        String given = System.getProperty("example.bootstrap");
        if (!given.isEmpty()) {
            return new Cluster(given, List.of());
        }
        Cluster cluster = configure(Integer.getInteger("example.brokers"));
        for (int id = 0; id < cluster.size(); id++) {
            cluster.nodes.add(cluster.start(id));
        }
        for (Child node : cluster.nodes) {
            awaitReady(node);
        }
        return cluster;
    }

    private static Cluster configure(int size) throws IOException {
        StringJoiner bootstrap = new StringJoiner(",");
        StringJoiner peers = new StringJoiner(",");
        List<String> settings = new ArrayList<>();
        for (int id = 0; id < size; id++) {
            String client = freeAddress();
            String node = freeAddress();
            bootstrap.add(client);
            peers.add(id + "@" + node);
            settings.add(
                    """
                    node.id=%d
                    data.dirs=kq-%d
                    listeners=%s
                    node.listener=%s
                    metadata.listener=%s
                    admin.listener=%s
                    group.initial.rebalance.delay.ms=0
                    """
                            .formatted(id, id, client, node, freeAddress(), freeAddress()));
        }
        List<String> configs = new ArrayList<>();
        for (int id = 0; id < size; id++) {
            String text = settings.get(id) + "metadata.peers=" + peers + "\n";
            configs.add(Example.write("kq-" + id + ".properties", text));
        }
        return new Cluster(bootstrap.toString(), configs);
    }

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + Example.freePort();
    }

    private Child start(int id) throws IOException {
        String name = "kq-" + id + (started.size() < size() ? "" : "-restart-" + started.size());
        String launcher = System.getProperty("example.launcher");
        Child node =
                Child.start(
                        name, List.of(launcher, "server", "start", "--config", configs.get(id)));
        started.add(node);
        return node;
    }

    private static void awaitReady(Child node) throws Exception {
        Example.await("kq is ready", () -> node.output().contains(" ready cluster="));
    }

    String bootstrap() {
        return bootstrap;
    }

    /** The number of nodes that the example has started, and may kill. */
    int size() {
        return configs.size();
    }

    Duration cpuTime() {
        return nodes.stream().map(Child::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    void kill(int id) throws InterruptedException {
        nodes.get(id).kill();
    }

    void restart(int id) throws Exception {
        nodes.set(id, start(id));
        awaitReady(nodes.get(id));
    }

    void checkLogs() throws IOException {
        boolean hasError = false;
        for (Child node : started) {
            hasError |= node.output().contains(" ERROR ");
        }
        if (size() > 0) {
            Example.check("no kq node has logged an error", !hasError);
        }
    }
}
