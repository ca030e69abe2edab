package io.kq.benchmark.scale.quorum;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * The voters and the brokers of one run. A witness follows the feed with a full image, through
 * which the benchmark sees every change. Main thread only.
 */
final class Cluster implements AutoCloseable {

    /** Of followers that do not register. A feed does not depend on its follower's id. */
    static final int UNREGISTERED_ID = 0;

    /** Above 127, so that no id is one of the JVM's cached {@code Integer}s, at any size. */
    private static final int FIRST_BROKER_ID = 1_000;

    private static final int STARTED_TOGETHER = 50;
    private static final Duration FENCING_DELIVERY = Duration.ofMillis(500);

    private final List<Voter> voters;
    private final Queue<Throwable> faults = new ConcurrentLinkedQueue<>();
    private final Host skipping;
    private final Host decoding;
    private final Subscriber witness;

    private final List<LightBroker> brokers = new CopyOnWriteArrayList<>();

    /** Nodes that the benchmark has stopped and that are not back. Read by the witness. */
    private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();

    /** Written by the witness. */
    private final Set<Integer> fencedAlive = ConcurrentHashMap.newKeySet();

    Cluster(List<Voter> voters) {
        this.voters = voters;
        this.skipping = Host.start("light", voters, false, (where, cause) -> faults.add(cause));
        this.decoding = Host.start("full", voters, true, (where, cause) -> faults.add(cause));
        this.witness = new Subscriber(UNREGISTERED_ID, decoding).follow();
        var unused = witness.metadata().subscribe(this::noteFencing);
        unused = witness.metadata().subscribeController(controller -> skipToWitness());
    }

    private void skipToWitness() {
        brokers.forEach(broker -> broker.feed().skipTo(witness.metadata()));
    }

    private void noteFencing(MetadataDelta delta) {
        for (int id : delta.changedBrokers()) {
            if (delta.before().isUp(id) && !delta.after().isUp(id) && !stopped.contains(id)) {
                fencedAlive.add(id);
            }
        }
    }

    void startVoters() throws IOException {
        for (Voter voter : voters) {
            voter.start();
        }
        await(
                Stopwatch.start(),
                "the voters",
                () -> voters.stream().allMatch(voter -> image().isUp(voter.id())));
    }

    /**
     * Starts brokers that keep a session but open no feed yet: sending every partition to every
     * broker while the cluster is filled would take one machine minutes.
     */
    void startBrokers(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            brokers.add(new LightBroker(FIRST_BROKER_ID + i, image().cluster().id(), skipping));
            // In groups, as fenced brokers send many heartbeats.
            if (brokers.size() % STARTED_TOGETHER == 0 || brokers.size() == count) {
                awaitUnfencing();
            }
        }
    }

    private void awaitUnfencing() {
        await(
                Stopwatch.start(),
                "new brokers",
                () -> {
                    List<LightBroker> waiting =
                            brokers.stream().filter(broker -> !broker.isActiveSince(0)).toList();
                    waiting.forEach(broker -> broker.feed().skipTo(witness.metadata()));
                    return waiting.isEmpty();
                });
    }

    /** Every broker opens its feed at the witness's index. */
    void openFeeds() {
        skipToWitness();
        brokers.forEach(broker -> broker.feed().follow());
    }

    /** Waits until all live brokers are unfenced in a session of this term or a later one. */
    double awaitSessions(Stopwatch watch, long term) {
        return await(
                watch,
                "the brokers' sessions",
                () -> brokers.stream().allMatch(broker -> broker.isActiveSince(term)));
    }

    /** Waits until the witness has the metadata up to {@code index}. */
    double awaitWitness(Stopwatch watch, long index) {
        return await(watch, "the witness", () -> witness.hasApplied(index));
    }

    /** Waits until the witness and all live brokers have the metadata up to {@code index}. */
    double awaitDelivery(Stopwatch watch, long index) {
        return await(
                watch,
                "the delivery of index " + index,
                () ->
                        witness.hasApplied(index)
                                && brokers.stream()
                                        .allMatch(broker -> broker.feed().hasApplied(index)));
    }

    /** Returns the watch's milliseconds when the condition holds. Fails if a node fails first. */
    double await(Stopwatch watch, String what, BooleanSupplier condition) {
        return watch.millisUntil(
                what,
                () -> {
                    checkNodes();
                    return condition.getAsBoolean();
                });
    }

    private void checkNodes() {
        if (!faults.isEmpty()) {
            throw new IllegalStateException("a lightweight broker failed", faults.element());
        }
        for (Voter voter : voters) {
            if (!voter.isAlive() && !stopped.contains(voter.id())) {
                throw new IllegalStateException("voter " + voter.id() + " exited");
            }
        }
    }

    MetadataImage image() {
        return witness.metadata().image();
    }

    long term() {
        return witness.metadata().controller().term();
    }

    Voter controller() {
        MetadataSource seen = witness.metadata();
        int id = seen.controller().nodeId();
        while (id < 0) {
            await(Stopwatch.start(), "a controller", () -> seen.controller().nodeId() >= 0);
            id = seen.controller().nodeId();
        }
        return voters.get(id);
    }

    /** A voter that is not the active controller. */
    Voter standby() {
        return voters.get((controller().id() + 1) % voters.size());
    }

    Host skippingHost() {
        return skipping;
    }

    /** Those that were not killed, by id. */
    List<LightBroker> brokers() {
        return List.copyOf(brokers);
    }

    /** Ids of the nodes that were fenced although they ran. */
    Set<Integer> fencedAlive() {
        return new TreeSet<>(fencedAlive);
    }

    /** The measurement freezes the voter, which may rightly be fenced for it. */
    long liveHeapBytes(Voter voter) throws IOException, InterruptedException {
        stopped.add(voter.id());
        long bytes = voter.liveHeapBytes();
        Thread.sleep(FENCING_DELIVERY.toMillis());
        await(Stopwatch.start(), "voter " + voter.id(), () -> image().isUp(voter.id()));
        stopped.remove(voter.id());
        return bytes;
    }

    void kill(LightBroker broker) {
        stopped.add(broker.id());
        brokers.remove(broker);
        broker.kill();
    }

    void kill(Voter voter) {
        stopped.add(voter.id());
        voter.kill();
    }

    void stop(Voter voter) throws InterruptedException {
        stopped.add(voter.id());
        voter.stop();
    }

    /** Starts a stopped voter. Returns the milliseconds until it has caught up and is unfenced. */
    double restart(Voter voter) throws IOException {
        int id = voter.id();
        await(Stopwatch.start(), "the fencing of voter " + id, () -> !image().isUp(id));
        Stopwatch watch = Stopwatch.start();
        voter.start();
        stopped.remove(id);
        return await(watch, "the restart of voter " + id, () -> image().isUp(id));
    }

    @Override
    public void close() {
        witness.close();
        voters.forEach(Voter::kill);
        brokers.forEach(LightBroker::kill);
        skipping.close();
        decoding.close();
    }
}
