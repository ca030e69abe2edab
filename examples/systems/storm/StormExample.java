import java.io.File;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.shade.org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.storm.shade.org.apache.zookeeper.server.ZooKeeperServer;

/** Runs {@link SpeedTopology} in a local Storm cluster. */
public final class StormExample {

    private StormExample() {}

    public static void main(String[] args) {
        Example.run(StormExample::play);
    }

    private static void play(Cluster kq) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), "example-storm-.*");
        topics.create(SpeedTopology.SPEEDS, 3);
        topics.create(SpeedTopology.ALERTS, 3);
        List<String> expected = new ArrayList<>();
        for (int n = 0; n < 2000; n++) {
            int speed = 50 + n % 50;
            topics.send(SpeedTopology.SPEEDS, "truck-" + n, Integer.toString(speed));
            if (speed > SpeedTopology.SPEED_MAX) {
                expected.add("truck-" + n + " drives " + speed);
            }
        }
        topics.flush();

        LocalCluster storm =
                new LocalCluster.Builder()
                        .withDaemonConf(Config.STORM_LOCAL_HOSTNAME, "127.0.0.1")
                        .withDaemonConf(Config.STORM_ZOOKEEPER_SERVERS, List.of("127.0.0.1"))
                        .withDaemonConf(Config.STORM_ZOOKEEPER_PORT, startZooKeeper())
                        .withSupervisors(1)
                        .build();
        storm.submitTopology("speeds", new Config(), SpeedTopology.build(kq.bootstrap()));

        // The spout commits an offset only after the alerts before it are acknowledged.
        Map<TopicPartition, Long> ends = topics.endOffsets(SpeedTopology.SPEEDS);
        Example.await(
                "the spout has committed all offsets",
                () -> topics.committedOffsets(SpeedTopology.GROUP).equals(ends));
        Example.say("the spout has committed all offsets");
        // Storm is at least once: it repeats a tuple that times out.
        Example.checkEqual(
                "each truck that is too fast has an alert, and no other",
                expected.stream().sorted().toList(),
                topics.read(SpeedTopology.ALERTS).sortedValues().stream().distinct().toList());
    }

    /** Storm needs ZooKeeper. The one that LocalCluster would start listens on all interfaces. */
    private static int startZooKeeper() throws Exception {
        File data = Example.DIRECTORY.resolve("zookeeper").toFile();
        ServerCnxnFactory listener =
                ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 100);
        listener.startup(new ZooKeeperServer(data, data, 2000));
        return listener.getLocalPort();
    }
}
