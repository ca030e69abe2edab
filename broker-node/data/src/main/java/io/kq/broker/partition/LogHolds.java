package io.kq.broker.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how far retention and compaction may remove records. It asks every {@link Holder}, a
 * component such as a share group or a mirror that may still need records, and returns a {@link
 * CleanupPlan}. Local retention, tiered storage and the log cleaner only carry out those plans. It
 * also remembers which holds kept records, for status reports. Any thread may call it.
 */
public final class LogHolds {

    /**
     * An instance without holders, for a replica that is not the leader and so plans no retention.
     */
    static final LogHolds NONE = new LogHolds();

    private final List<Holder> holders = new CopyOnWriteArrayList<>();

    /** The holds that limited each leader's last retention plan, for {@link #status}. */
    private final Map<PartitionLeader, List<HoldStatus>> onRetention = new ConcurrentHashMap<>();

    /** The same for each leader's last compaction plan. */
    private final Map<PartitionLeader, List<HoldStatus>> onCompaction = new ConcurrentHashMap<>();

    LogHolds(Holder... builtIn) {
        holders.addAll(List.of(builtIn));
    }

    /**
     * Adds a holder. Call it before the node registers with the controller, because cleanup can
     * start from then on.
     */
    public void add(Holder holder) {
        holders.add(holder);
    }

    /**
     * Whether the batch can be appended at once. If not, the produce request must wait for {@link
     * #prepare}. For example, before a topic's first record with a delivery time is appended, the
     * metadata must say that such records are kept, or a later leader's retention could delete it.
     */
    public boolean isPrepared(PartitionLeader leader, BatchBytes batch) {
        for (Holder holder : holders) {
            if (!holder.isPrepared(leader, batch)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Completes when every holder has stored what it needs in order to keep the records of a batch
     * for which {@link #isPrepared} was false.
     */
    public CompletableFuture<Void> prepare(PartitionLeader leader) {
        return CompletableFuture.allOf(
                holders.stream()
                        .map(holder -> holder.prepare(leader))
                        .toArray(CompletableFuture[]::new));
    }

    /**
     * Lets every holder check a producer's batch.
     *
     * @throws RejectedException LIMIT_EXCEEDED if held records keep the partition above its size
     *     limit
     */
    public void admit(PartitionLeader leader, BatchBytes batch) {
        for (Holder holder : holders) {
            holder.admit(leader, batch);
        }
    }

    /**
     * Plans how far a leader's retention may advance the log start offset. It blocks while it
     * searches the log, but does not wait for other nodes.
     */
    public <E extends Exception> CompletableFuture<CleanupPlan> planRetention(
            PartitionLeader leader, RetentionPolicy policy, Holder.Search<E> search) throws E {
        long start = leader.reads().logStartOffset();
        long policyEnd = search.retainedFrom(policy);
        List<SegmentFacts> segments =
                policyEnd > start ? leader.log().tiering().segments() : List.of();

        CompletableFuture<List<Hold>> all = completedFuture(List.of());
        for (Holder holder : holders) {
            // Apply the earlier holds first, so that a share group does not dead-letter records
            // that another holder keeps anyway.
            long expiredEnd = new CleanupPlan(start, policyEnd, all.getNow(List.of())).end();
            all =
                    all.thenCombine(
                            holder.onRetention(leader, policy, expiredEnd, search),
                            (earlier, own) ->
                                    Stream.concat(earlier.stream(), own.stream()).toList());
        }
        return all.thenApply(holds -> {
            CleanupPlan plan = new CleanupPlan(start, policyEnd, holds);
            remember(leader, plan, false, segments);
            return plan;
        });
    }

    /**
     * Plans how far a replica may be compacted. May block on the disk.
     *
     * @param leader null if the replica is a follower
     */
    CleanupPlan planCompaction(
            PartitionLog log, long committedEnd, @Nullable PartitionLeader leader) {
        CleanupPlan plan =
                new CleanupPlan(
                        0,
                        committedEnd,
                        holders.stream()
                                .map(holder ->
                                        leader == null
                                                ? holder.onFollowerCompaction(log, committedEnd)
                                                : holder.onCompaction(log, committedEnd))
                                .flatMap(List::stream)
                                .toList());
        if (leader != null) {
            remember(
                    leader, plan, true, plan.limit().isPresent() ? sealedSegments(log) : List.of());
        }
        return plan;
    }

    /** Returns all segments but the active one, which is never compacted. */
    private static List<SegmentFacts> sealedSegments(PartitionLog log) {
        try {
            List<SegmentFacts> segments = log.tiering().segments();
            return segments.subList(0, Math.max(0, segments.size() - 1));
        } catch (RejectedException closedOrFailed) {
            return List.of();
        }
    }

    /**
     * Saves the plan's effective holds for {@link #status}. An UNCHECKED hold only means that a
     * holder has not yet found out what it needs, so it is not reported. If it limits retention and
     * no other hold keeps records, the previous status stays.
     */
    private void remember(
            PartitionLeader leader,
            CleanupPlan plan,
            boolean compaction,
            List<SegmentFacts> segments) {
        List<HoldStatus> found = new ArrayList<>();
        for (Hold hold : plan.holds()) {
            long bytes = plan.bytesKeptBy(hold, segments);
            // For retention, do not go by the local bytes: the expired records of a tiered topic
            // may all be in the object store.
            boolean keeps =
                    compaction ? bytes > 0 || hold.keepsTombstones() : plan.keepsRecords(hold);
            if (keeps && hold.kind() != Hold.Kind.UNCHECKED) {
                found.add(
                        new HoldStatus(
                                leader.log().partition(),
                                leader.partition(),
                                hold,
                                compaction,
                                bytes));
            }
        }
        Map<PartitionLeader, List<HoldStatus>> known = compaction ? onCompaction : onRetention;
        if (!found.isEmpty()) {
            known.put(leader, found);
        } else if (plan.limit()
                .filter(hold -> !compaction && hold.kind() == Hold.Kind.UNCHECKED)
                .isEmpty()) {
            known.remove(leader);
        }
    }

    /** The holds that keep records of the partitions that this node leads. Never blocks. */
    public List<HoldStatus> status() {
        forgetEnded();
        return Stream.concat(onRetention.values().stream(), onCompaction.values().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Forgets ended leader epochs, and topics that are no longer compacted. */
    void forgetEnded() {
        onRetention.keySet().removeIf(leader -> !leader.isLeading());
        onCompaction
                .keySet()
                .removeIf(leader -> !leader.isLeading() || !leader.log().config().compacted());
    }
}
