package io.kq.system.faults.tiered;

import io.kq.system.driver.Plan;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * {@code TieredFaultsMain DIRECTORY}, under {@code remote-s3/with-seaweedfs.sh}: runs the {@link
 * StoreFaults} and then the {@link TotalLoss}. Exits with 0, or with 1 if a check fails.
 */
public final class TieredFaultsMain {

    /** Node 3 has no replica of the topic at first. */
    private static final List<List<Integer>> ASSIGNMENTS =
            List.of(List.of(0, 1, 2), List.of(1, 2, 0), List.of(2, 0, 1), List.of(0, 2, 1));

    /** A short local tail, so that most reads go to the store. */
    private static final Map<String, String> TOPIC_CONFIGS =
            Map.of(
                    "remote.storage.enable", "true",
                    "retention.ms", "-1",
                    "segment.bytes", "4096",
                    "local.retention.bytes", "4096");

    private TieredFaultsMain() {}

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        try (Bucket bucket = new Bucket();
                Cluster cluster = Cluster.prepare(directory, 4, Bucket.nodeSettings())) {
            cluster.startDeadNodes();
            Plan plan = plan(cluster);
            try (ClusterUnderLoad load = new ClusterUnderLoad(directory, cluster, plan)) {
                new StoreFaults(load, bucket).run();
                load.checkHistory();
            }
            cluster.startDeadNodes();
            new TotalLoss(directory, cluster, plan, bucket).run();
        }
        System.exit(0);
    }

    private static Plan plan(Cluster cluster) {
        Plan usual = ClusterUnderLoad.planFor(cluster);
        return new Plan(
                usual.bootstrap(),
                usual.topic(),
                ASSIGNMENTS.size(),
                usual.replicas(),
                usual.minIsr(),
                ASSIGNMENTS,
                TOPIC_CONFIGS,
                usual.writers(),
                Duration.ofMillis(100),
                usual.deliveryMax(),
                usual.profile());
    }
}
