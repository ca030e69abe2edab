package io.kq.benchmark.scale.quorum;

import io.kq.metadata.image.MetadataImage;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Times how nodes catch up, and how the cluster recovers from their loss. */
record RecoverySteps(Cluster cluster, Figures figures) {

    private static final int SIMULTANEOUS_FOLLOWERS = 20;
    private static final int KILLED_BROKERS = 3;

    /** A new follower loads and decodes the image; then many download it at once. */
    void catchUp() {
        MetadataImage expected = cluster.image();
        Host light = cluster.skippingHost();
        Stopwatch alone = Stopwatch.start();
        try (Host host = Host.start("new", light.voters(), true, light.faults());
                Subscriber follower = new Subscriber(Cluster.UNREGISTERED_ID, host).follow()) {
            figures.print("catch-up", awaitAll(alone, List.of(follower), expected), "ms");
            ImageChecks.requireSameTopics(expected, follower.metadata().image(), "a new follower");
        }
        Stopwatch together = Stopwatch.start();
        List<Subscriber> followers =
                Stream.generate(() -> new Subscriber(Cluster.UNREGISTERED_ID, light).follow())
                        .limit(SIMULTANEOUS_FOLLOWERS)
                        .toList();
        figures.print("image-download-by-20", awaitAll(together, followers, expected), "ms");
        followers.forEach(Subscriber::close);
    }

    private double awaitAll(Stopwatch watch, List<Subscriber> followers, MetadataImage image) {
        return cluster.await(
                watch,
                "new followers",
                () -> followers.stream().allMatch(one -> one.hasApplied(image.index())));
    }

    /** Kills brokers of one rack, one after the other, and reports the slowest recovery. */
    void killBrokers() {
        String rack = rackOf(cluster.brokers().get(0));
        List<LightBroker> victims =
                cluster.brokers().stream()
                        .filter(broker -> rackOf(broker).equals(rack))
                        .limit(KILLED_BROKERS)
                        .toList();
        double slowestApplied = 0;
        double slowest = 0;
        for (LightBroker victim : victims) {
            Stopwatch watch = Stopwatch.start();
            cluster.kill(victim);
            // The record that fences a broker comes after those that move its leaderships.
            double applied =
                    cluster.await(
                            watch,
                            "the fencing of broker " + victim.id(),
                            () -> !cluster.image().isUp(victim.id()));
            slowestApplied = Math.max(slowestApplied, applied);
            slowest = Math.max(slowest, cluster.awaitDelivery(watch, cluster.image().index()));
            ImageChecks.requireLed(cluster.image(), figures.partitions());
        }
        figures.print("dead-broker-witness", slowestApplied, "ms");
        figures.print("dead-broker-leaders-moved", slowest, "ms");
    }

    private String rackOf(LightBroker broker) {
        return cluster.image().broker(broker.id()).orElseThrow().rack();
    }

    /** Kills the active controller, and starts it again once any session would have expired. */
    void failOver() throws IOException, InterruptedException {
        Voter controller = cluster.controller();
        long term = cluster.term();
        Stopwatch watch = Stopwatch.start();
        cluster.kill(controller);
        figures.print("controller-failover", cluster.awaitSessions(watch, term + 1), "ms");
        Thread.sleep(LightBroker.SESSION_TIMEOUT.multipliedBy(2).toMillis());
        figures.print("voter-restart-after-kill", cluster.restart(controller), "ms");
    }

    /** Stops a standby voter cleanly, so that it starts from a snapshot. */
    void restartStandby() throws IOException, InterruptedException {
        Voter standby = cluster.standby();
        cluster.stop(standby);
        figures.print("voter-restart", cluster.restart(standby), "ms");
    }
}
