package io.kq.metadata.controller;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe;
import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.metadata.decision.MetadataOperation.WriteVoters;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Real controllers and scripted nodes on a network whose links can be blocked in one direction. The
 * log commits at once by default, and node 0 is the first controller.
 */
final class ProbedCluster {

    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS_PER_HEARTBEAT = 5;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final long[] applied;

    /** Whether the first node cannot call the node port of the second. */
    BiPredicate<Integer, Integer> blocked = (from, to) -> false;

    final Set<Integer> withoutMetadata = new HashSet<>();
    final Set<Integer> frozen = new HashSet<>();

    /** Nodes of a version that cannot be a witness. */
    final Set<Integer> old = new HashSet<>();

    int heartbeatSteps = STEPS_PER_HEARTBEAT;
    int electionBackoff = 1;
    Duration commitTime = Duration.ZERO;
    boolean transfersFail;
    boolean fencesUnreachable = true;

    /** Fencings, unfencings and leadership transfers, in order. */
    final List<String> events = new ArrayList<>();

    Map<Integer, Unreachable> unreachable = Map.of();

    private MetadataImage image = MetadataImage.EMPTY;
    private @Nullable ControllerLoop controller;
    private int controllerId;
    private long term;
    private long steps;

    ProbedCluster(int voterCount, int nodeCount) {
        applied = new long[nodeCount];
        ControllerLoop first = elect(0);
        loop.runDue();
        List<Voter> voters =
                IntStream.range(0, voterCount)
                        .mapToObj(id -> new Voter(id, new UUID(7, id), "node-" + id, 1))
                        .toList();
        var _ = first.submit(Optional.empty(), new WriteVoters(voters));
        for (int id = 0; id < nodeCount; id++) {
            var unusedEpoch = first.register(SimulatedBrokers.registration(id, 1));
            loop.runDue();
        }
        run(2);
        if (!IntStream.range(0, nodeCount).allMatch(image::isUp)) {
            throw new AssertionError("not all nodes were unfenced: " + events);
        }
        events.clear();
    }

    ControllerLoop elect(int id) {
        if (controller != null) {
            controller.onNotLeader();
        }
        long own = ++term;
        controllerId = id;
        Probes probes = new Probes(id);
        ControllerPorts ports =
                new ControllerPorts(
                        loop,
                        clock,
                        RandomSource.seeded(1),
                        batch -> append(batch, own),
                        () -> image,
                        () -> OptionalLong.of(own),
                        probes,
                        probes,
                        StoreHeap.UNLIMITED);
        ControllerLoop next =
                new ControllerLoop(
                        SimulatedQuorum.CLUSTER,
                        ControllerConfig.DEFAULT,
                        ports,
                        Optional.of(probes.reachability()));
        next.onLeaderReady(own, FormerLeader.NONE);
        controller = next;
        return next;
    }

    private CompletableFuture<AppliedEntry> append(MetadataBatch batch, long entryTerm) {
        image = ImageTransition.apply(image, batch, image.index() + 1, entryTerm).after();
        for (MetadataRecord record : batch.records()) {
            if (record instanceof MetadataRecord.BrokerFenced fenced) {
                events.add("fenced " + fenced.brokerId());
            } else if (record instanceof MetadataRecord.BrokerUnfenced unfenced) {
                events.add("unfenced " + unfenced.brokerId());
            }
        }
        AppliedEntry entry = new AppliedEntry(image.index(), entryTerm, false);
        CompletableFuture<AppliedEntry> committed = new CompletableFuture<>();
        loop.schedule(commitTime, () -> committed.complete(entry));
        return committed;
    }

    /** Lets time pass, and returns the events of that time. */
    List<String> run(double seconds) {
        int from = events.size();
        for (long left = Math.round(seconds * 10); left > 0; left--) {
            clock.advance(STEP);
            loop.runDue();
            steps++;
            for (int id = 0; id < applied.length; id++) {
                if ((steps + id) % heartbeatSteps == 0) {
                    heartbeat(id);
                }
            }
            loop.runDue();
        }
        return List.copyOf(events.subList(from, events.size()));
    }

    void reportDisk(int id, DiskReport.Condition condition, boolean blockedWrite) {
        long epoch = image.broker(id).orElseThrow().brokerEpoch();
        Objects.requireNonNull(controller)
                .disks()
                .add(new DiskReport(id, epoch, condition, "/data", blockedWrite));
    }

    IntStream nodeIds() {
        return IntStream.range(0, applied.length);
    }

    /** Whether an ISR proposal that the node sends now is rejected for the time being. */
    boolean defersIsrProposalOf(int id) {
        AlterIsr proposal =
                new AlterIsr(id, image.broker(id).orElseThrow().brokerEpoch(), List.of());
        var reply = Objects.requireNonNull(controller).submit(Optional.empty(), proposal);
        loop.runDue();
        return reply.handle((results, failure) ->
                        failure instanceof RejectedException rejected
                                && rejected.code() == ErrorCode.NOT_READY)
                .getNow(false);
    }

    private void heartbeat(int id) {
        if (!withoutMetadata.contains(id)) {
            applied[id] = image.index();
        }
        if (controller != null && !frozen.contains(id) && reaches(id, controllerId)) {
            var _ =
                    controller.heartbeat(
                            id, image.broker(id).orElseThrow().brokerEpoch(), applied[id], false);
        }
    }

    private boolean reaches(int from, int to) {
        return from == to || (!blocked.test(from, to) && !frozen.contains(to));
    }

    private final class Probes implements BrokerProbe, PeerProbe, ReplicaProbe {

        private final int self;

        Probes(int self) {
            this.self = self;
        }

        @Override
        public CompletableFuture<Answer> probe(BrokerImage broker) {
            return reaches(broker.id(), Duration.ofSeconds(1))
                    .thenApply(reached -> reached ? Answer.ANSWERED : Answer.SILENT);
        }

        @Override
        public CompletableFuture<Boolean> reaches(int nodeId, Duration timeout) {
            return call(self, nodeId, timeout);
        }

        @Override
        public CompletableFuture<Boolean> reachesFrom(int witnessId, int nodeId, Duration timeout) {
            return old.contains(witnessId) || !ProbedCluster.this.reaches(self, witnessId)
                    ? CompletableFuture.failedFuture(new IOException("no answer"))
                    : call(witnessId, nodeId, timeout);
        }

        private CompletableFuture<Boolean> call(int from, int to, Duration timeout) {
            boolean reached = ProbedCluster.this.reaches(from, to);
            CompletableFuture<Boolean> result = new CompletableFuture<>();
            loop.schedule(reached ? Duration.ZERO : timeout, () -> result.complete(reached));
            return result;
        }

        @Override
        public CompletableFuture<List<Optional<ReplicaReport>>> describe(
                BrokerImage broker, List<TopicIdPartition> replicas) {
            throw new AssertionError("there are no partitions");
        }

        @Override
        public void delete(BrokerImage broker, List<Deletion> deletions) {
            throw new AssertionError("there are no partitions");
        }

        ReachabilityPorts reachability() {
            return new ReachabilityPorts(
                    self,
                    this,
                    () -> fencesUnreachable,
                    () -> electionBackoff,
                    this::resign,
                    next -> unreachable = next);
        }

        private void resign(Set<Integer> successors) {
            int successor = successors.stream().min(Integer::compare).orElseThrow();
            events.add("transfer to " + successor);
            if (!transfersFail) {
                loop.submit(() -> elect(successor));
            }
        }
    }
}
