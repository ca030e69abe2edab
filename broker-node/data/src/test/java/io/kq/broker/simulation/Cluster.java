package io.kq.broker.simulation;

import io.kq.broker.partition.simulation.MetadataTruth;
import io.kq.broker.partition.simulation.SimulatedQuorum;
import io.kq.broker.partition.simulation.Trace;
import io.kq.broker.partition.simulation.Violation;
import io.kq.broker.partition.simulation.VirtualTime;
import io.kq.log.io.StorageFaultException;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.metadata.controller.ControllerConfig;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.TierConfigs;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Three machines, the real controller and a bucket, on one thread in virtual time. */
final class Cluster implements SimulatedQuorum.Listener {

    static final int NODES = 3;
    static final int SESSION_MILLIS = 1_000;

    /** Above the longest backoff of an upload. */
    private static final int WAIT_MILLIS_MAX = 60_000;

    final VirtualTime time = new VirtualTime();
    final MemoryObjectStore bucket = new MemoryObjectStore();
    final List<Machine> machines = new ArrayList<>();
    final Set<Milestone> milestones = EnumSet.noneOf(Milestone.class);
    final Trace trace;
    final RandomSource random;
    final Workload workload;
    final PlantedBug bug;
    final boolean fsync;
    final boolean fairDelivery;

    /** Whether jobs are delayed, and ordered by key. */
    final boolean deferredJobs;

    final Wire wire;
    final SimulatedQuorum quorum;

    private final MetadataTruth metadata = new MetadataTruth();
    private long digest;
    private long faultyUntil;

    /** Kept for the event loop to throw: a future would swallow it. */
    private @Nullable AssertionError failure;

    Cluster(Workload workload, long seed, PlantedBug bug, Path home, boolean traced) {
        this.random = RandomSource.seeded(seed);
        this.workload = workload;
        this.bug = bug;
        this.trace = new Trace(traced, time);
        this.fsync = chance(50);
        this.fairDelivery = seed % 2 == 0;
        this.deferredJobs = seed % 3 == 2;
        this.wire = new Wire(this);
        for (int id = 0; id < NODES; id++) {
            machines.add(new Machine(this, id, home.resolve("n" + id)));
        }
        ControllerConfig config =
                ControllerConfig.DEFAULT
                        .withBrokerSession(Duration.ofMillis(SESSION_MILLIS))
                        .withTopicDefaults(
                                new TopicDefaults(1, NODES, 2, new TierConfigs(true, "delete")));
        ControllerProbes probes = new ControllerProbes(this);
        this.quorum = new SimulatedQuorum(time, random, config, probes::dial, probes, this, trace);
    }

    /** Runs events until the condition holds, which it must in time. */
    void runUntil(String what, BooleanSupplier condition) {
        long deadline = time.millis() + WAIT_MILLIS_MAX;
        while (!condition.getAsBoolean()) {
            Violation.check(time.millis() < deadline, "stuck", () -> "waiting until " + what);
            runFor(50);
        }
        trace("------ " + what);
    }

    void runFor(int millis) {
        for (long end = time.millis() + millis; time.millis() < end; ) {
            time.runNext();
            digest = 31 * digest + time.millis();
            for (Machine machine : machines) {
                if (!machine.volume.hasPower()) {
                    reached(Milestone.POWER_CUT_IN_AN_OPERATION);
                    machine.crash(true);
                    within(1_000, machine::start);
                }
            }
            if (failure != null) {
                throw failure;
            }
        }
    }

    void allowFaultsFor(int millis) {
        faultyUntil = time.millis() + millis;
    }

    boolean isFaulty() {
        return time.millis() < faultyUntil;
    }

    /** Anything but a rejection fails the run, and so does a callback that throws. */
    <T> void await(
            CompletableFuture<T> call, Consumer<T> onResult, Consumer<RejectedException> onError) {
        var _ =
                call.whenComplete((result, thrown) -> {
                    Throwable cause =
                            thrown instanceof CompletionException ? thrown.getCause() : thrown;
                    try {
                        if (cause == null) {
                            onResult.accept(result);
                        } else if (cause instanceof RejectedException error
                                && error.code() != ErrorCode.INTERNAL) {
                            onError.accept(error);
                        } else {
                            fail("a call", cause);
                        }
                    } catch (AssertionError | RuntimeException e) {
                        fail("a callback", e);
                    }
                });
    }

    /** Faults cause rejections and I/O errors, but no other exception. */
    void failIfBug(String where, Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof RejectedException
                    || cause instanceof IOException
                    || cause instanceof StorageFaultException) {
                return;
            }
        }
        fail(where, thrown);
    }

    void fail(String where, Throwable cause) {
        if (failure == null) {
            failure =
                    cause instanceof Violation violation
                            ? violation
                            : new AssertionError("exception: " + where + ": " + cause, cause);
        }
    }

    void trace(String event) {
        digest = 31 * digest + event.hashCode();
        trace.add(event);
    }

    /** Of the time of every event, and of all that clients and followers saw. */
    long digest() {
        return digest;
    }

    void reached(Milestone milestone) {
        milestones.add(milestone);
    }

    void operate(MetadataOperation<?> operation) {
        await(
                wire.submit(wire.clients, operation),
                result -> {},
                error -> trace("operator: " + error.getMessage()));
    }

    TopicIdPartition id(Topic topic) {
        return new TopicIdPartition(quorum.newest().topic(topic.name()).orElseThrow().id(), 0);
    }

    void within(int millisMax, Runnable event) {
        time.after(1 + random.nextInt(millisMax), event);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    List<Integer> shuffledNodes() {
        List<Integer> ids = new ArrayList<>();
        machines.forEach(machine -> ids.add(random.nextInt(ids.size() + 1), machine.id));
        return ids;
    }

    @Override
    public void committed(MetadataBatch batch, MetadataImage before, MetadataImage after) {
        metadata.committed(before, after);
    }

    @Override
    public void compared(MetadataRecord election) {}
}
