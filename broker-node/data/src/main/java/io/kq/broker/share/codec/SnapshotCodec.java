package io.kq.broker.share.codec;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kq.broker.partition.core.share.Losses;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.Range.State;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.internal.v1.ShareRecordTotals;
import io.kq.internal.v1.StoredShareLock;
import io.kq.internal.v1.StoredShareSnapshot;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a share partition's snapshot to and from its stored form, {@code StoredShareSnapshot}.
 */
public final class SnapshotCodec {

    /** The record states, indexed by their stored numbers. */
    private static final List<State> STATES =
            List.of(
                    State.AVAILABLE,
                    State.WAITING,
                    State.REJECTED,
                    State.EXHAUSTED,
                    State.MALFORMED_TIME,
                    State.BEYOND_RETENTION,
                    State.UNDECODABLE,
                    State.ACQUIRED);

    private static final int NUMBERS_PER_RANGE = 5;

    private record Lock(String memberId, long deadlineMillis) {}

    private SnapshotCodec() {}

    /**
     * Encodes a snapshot. The result is never empty, because no bytes would mean that no snapshot
     * exists.
     */
    public static byte[] bytes(ShareSnapshot snapshot) {
        return toProto(snapshot, snapshot.ranges()).build().toByteArray();
    }

    /** Converts a snapshot, with {@code ranges} in place of its own ranges. */
    static StoredShareSnapshot.Builder toProto(ShareSnapshot snapshot, List<Range> ranges) {
        StoredShareSnapshot.Builder proto =
                StoredShareSnapshot.newBuilder()
                        .setEndOffset(snapshot.endOffset())
                        .setLeaderEpoch(snapshot.leaderEpoch())
                        .setParked(snapshot.parked())
                        .setRetryRound(snapshot.retryRound())
                        .setChosenDelays(snapshot.chosenDelays())
                        .setSkippedEnd(snapshot.skipped().endOffset())
                        .setSkippedExceptJobs(snapshot.skipped().exceptJobs())
                        .setTotals(toProto(snapshot.totals()));
        Map<Lock, Integer> locks = new LinkedHashMap<>();
        long previousEnd = 0;
        for (Range range : ranges) {
            long last =
                    range.state() == State.ACQUIRED
                            ? locks.computeIfAbsent(
                                    new Lock(range.holder(), range.deadlineMillis()),
                                    added -> locks.size())
                            : range.deadlineMillis();
            proto.addRanges(range.start() - previousEnd)
                    .addRanges(range.count())
                    .addRanges(STATES.indexOf(range.state()))
                    .addRanges(range.deliveryCount())
                    .addRanges(last);
            previousEnd = range.end();
        }
        addLocks(proto, locks.keySet(), snapshot.holders());
        if (ranges.stream().anyMatch(range -> range.losses().count() > 0)) {
            ranges.forEach(range ->
                    proto.addLosses(range.losses().count()).addLosses(range.losses().strikes()));
        }
        return proto;
    }

    private static void addLocks(
            StoredShareSnapshot.Builder proto,
            Collection<Lock> locks,
            Map<String, String> holders) {
        long deadline = 0;
        String principal = "";
        for (Lock lock : locks) {
            StoredShareLock.Builder stored =
                    proto.addLocksBuilder()
                            .setMemberId(lock.memberId())
                            .setDeadlineDeltaMs(lock.deadlineMillis() - deadline);
            deadline = lock.deadlineMillis();
            String own = requireNonNull(holders.get(lock.memberId()));
            if (!own.equals(principal)) {
                stored.setPrincipal(own);
                principal = own;
            }
        }
    }

    /**
     * Reads a snapshot that satisfies the state machine's invariants.
     *
     * @throws RejectedException STORAGE_FAULT
     */
    public static ShareSnapshot snapshot(byte[] bytes) {
        try {
            StoredShareSnapshot proto = StoredShareSnapshot.parseFrom(bytes);
            BitSet kept = BitSet.valueOf(proto.getBaseRanges().asReadOnlyByteBuffer());
            return kept.isEmpty()
                    ? ownPart(proto)
                    : merged(
                            ownPart(proto),
                            ownPart(StoredShareSnapshot.parseFrom(proto.getBase())),
                            kept);
        } catch (InvalidProtocolBufferException e) {
            throw damaged("encoding");
        }
    }

    private static ShareSnapshot merged(ShareSnapshot delta, ShareSnapshot base, BitSet kept) {
        within(kept.length(), 0, base.ranges().size(), "base");
        List<Range> ranges = new ArrayList<>(delta.ranges());
        kept.stream().mapToObj(base.ranges()::get).forEach(ranges::add);
        ranges.sort(Comparator.comparingLong(Range::start));
        Map<String, String> holders = new HashMap<>(delta.holders());
        long end = 0;
        long room = ShareQueue.UNFINISHED_MAX;
        for (Range range : ranges) {
            within(range.start(), end, delta.endOffset() - range.count(), "range start");
            room -= within(range.count(), 1, room, "range length");
            end = range.end();
            if (range.state() == State.ACQUIRED) {
                holders.computeIfAbsent(range.holder(), base.holders()::get);
            }
        }
        return new ShareSnapshot(
                delta.endOffset(),
                delta.leaderEpoch(),
                ranges,
                delta.totals(),
                delta.parked(),
                delta.retryRound(),
                delta.chosenDelays(),
                holders,
                delta.skipped());
    }

    private static ShareSnapshot ownPart(StoredShareSnapshot proto) {
        long endOffset = within(proto.getEndOffset(), 0, Long.MAX_VALUE, "end offset");
        within(proto.getRangesCount() % NUMBERS_PER_RANGE, 0, 0, "list of ranges");
        List<Lock> locks = locks(proto);
        List<Range> ranges = new ArrayList<>();
        long end = 0;
        long room = ShareQueue.UNFINISHED_MAX;
        for (int i = 0; i < proto.getRangesCount(); i += NUMBERS_PER_RANGE) {
            long start = end + within(proto.getRanges(i), 0, endOffset - end, "range start");
            long count =
                    within(
                            proto.getRanges(i + 1),
                            1,
                            Math.min(room, endOffset - start),
                            "range length");
            State state =
                    STATES.get(
                            (int)
                                    within(
                                            proto.getRanges(i + 2),
                                            0,
                                            STATES.size() - 1,
                                            "record state"));
            long deliveries =
                    within(
                            proto.getRanges(i + 3),
                            state.followsDelivery() ? 1 : 0,
                            Short.MAX_VALUE,
                            "delivery count");
            Lock lock = lock(locks, state, proto.getRanges(i + 4));
            end = start + count;
            room -= count;
            Losses losses = losses(proto, ranges.size(), deliveries);
            ranges.add(
                    new Range(
                            start,
                            end,
                            state,
                            (int) deliveries,
                            0,
                            lock.memberId(),
                            lock.deadlineMillis(),
                            losses));
        }
        return new ShareSnapshot(
                endOffset,
                proto.getLeaderEpoch(),
                ranges,
                fromProto(proto.getTotals()),
                within(proto.getParked(), 0, endOffset, "count of parked records"),
                within(proto.getRetryRound(), 0, Long.MAX_VALUE, "retry round"),
                proto.getChosenDelays(),
                holders(proto),
                new ShareSnapshot.Skipped(
                        within(proto.getSkippedEnd(), 0, Long.MAX_VALUE, "end of skipped records"),
                        proto.getSkippedExceptJobs()));
    }

    /**
     * Decodes a range's last number: the index of its lock if it is acquired, and otherwise its due
     * time, which is returned as a lock without a member.
     */
    private static Lock lock(List<Lock> locks, State state, long number) {
        if (state != State.ACQUIRED) {
            return new Lock(
                    "", within(number, 0, state == State.WAITING ? Long.MAX_VALUE : 0, "due time"));
        }
        return locks.get((int) within(number, 0, locks.size() - 1, "lock"));
    }

    private static List<Lock> locks(StoredShareSnapshot proto) {
        List<Lock> locks = new ArrayList<>();
        long deadline = 0;
        for (StoredShareLock lock : proto.getLocksList()) {
            if (lock.getMemberId().isEmpty()) {
                throw damaged("lock holder");
            }
            deadline =
                    within(
                            deadline + lock.getDeadlineDeltaMs(),
                            0,
                            Long.MAX_VALUE,
                            "lock deadline");
            locks.add(new Lock(lock.getMemberId(), deadline));
        }
        return locks;
    }

    private static Map<String, String> holders(StoredShareSnapshot proto) {
        Map<String, String> holders = new HashMap<>();
        String principal = "";
        for (StoredShareLock lock : proto.getLocksList()) {
            principal = lock.hasPrincipal() ? lock.getPrincipal() : principal;
            holders.put(lock.getMemberId(), principal);
        }
        return holders;
    }

    private static Losses losses(StoredShareSnapshot proto, int index, long deliveries) {
        if (proto.getLossesCount() == 0) {
            return Losses.NONE;
        }
        within(proto.getLossesCount(), 2L * index + 2, Integer.MAX_VALUE, "list of losses");
        int count = (int) within(proto.getLosses(2 * index), 0, deliveries, "loss count");
        return new Losses(
                count, (int) within(proto.getLosses(2 * index + 1), 0, count, "strike count"));
    }

    private static long within(long value, long min, long max, String field) {
        if (value < min || value > max) {
            throw damaged(field);
        }
        return value;
    }

    private static RejectedException damaged(String field) {
        return new RejectedException(
                ErrorCode.STORAGE_FAULT,
                "The stored state of the share partition has an invalid "
                        + field
                        + ". Reset the group's offsets.");
    }

    public static ShareRecordTotals toProto(ShareTotals totals) {
        return ShareRecordTotals.newBuilder()
                .setAccepted(totals.accepted())
                .setRedelivered(totals.redelivered())
                .setDeadLettered(totals.deadLettered())
                .setArchived(totals.archived())
                .setDeleted(totals.deleted())
                .build();
    }

    public static ShareTotals fromProto(ShareRecordTotals proto) {
        return new ShareTotals(
                proto.getAccepted(),
                proto.getRedelivered(),
                proto.getDeadLettered(),
                proto.getArchived(),
                proto.getDeleted());
    }
}
