package io.kq.broker.request.transaction.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * One transactional id and the producer instances that use it over time.
 *
 * <p>The explicit path cannot tell a client's late request from one of its next transaction. A
 * client on it is atomic only if no copy of its requests is in flight when a transaction ends, so a
 * {@link Mode#EXPLICIT} client waits for that. Messages between nodes are never waited for.
 */
final class Application {

    /** How its producers use the protocol. */
    enum Mode {
        EPOCH_BUMP,
        EXPLICIT,
        /** On the explicit path without waiting: only fencing and progress are guaranteed. */
        EXPLICIT_WITH_LATE_REQUESTS
    }

    final String id;
    final Mode mode;
    final int timeoutMillis;
    final List<Producer> instances = new ArrayList<>();

    /** Confirmed commits of all instances. */
    int commits;

    private final World world;
    private final Cluster cluster;

    Application(World world, Cluster cluster, String id, Mode mode) {
        this.world = world;
        this.cluster = cluster;
        this.id = id;
        this.mode = mode;
        this.timeoutMillis = 500 + world.random.nextInt(2_000);
    }

    /** Starts another instance. Those that run become zombies. */
    void start() {
        instances.removeIf(Producer::isStopped);
        Producer producer = new Producer(world, cluster, this);
        List<Producer> initialized = instances.stream().filter(Producer::isInitialized).toList();
        instances.add(producer);
        producer.start(() -> initialized.forEach(Producer::markFenced));
    }

    void startIfStopped() {
        if (instances.stream().allMatch(Producer::isStopped)) {
            start();
        }
    }

    /** Ends every instance wherever it is. */
    void kill() {
        instances.forEach(Producer::stop);
    }
}
