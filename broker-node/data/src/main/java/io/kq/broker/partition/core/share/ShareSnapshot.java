package io.kq.broker.partition.core.share;

import java.util.List;
import java.util.Map;

/**
 * What is stored of a share partition. An offset below {@code endOffset} that is in no range and no
 * page is finished.
 *
 * @param endOffset the first offset that was never delivered
 * @param leaderEpoch the leader epoch in which the offsets were read
 * @param ranges the unfinished records, ascending. They include acquired ones only with key order.
 * @param parked how many records its {@link ParkedPage}s have
 * @param retryRound counts how often all backoffs were ended
 * @param chosenDelays whether members have chosen retry delays since the group's backoff was last
 *     on
 * @param holders the principals of the acquired ranges' members, by member id; empty: not known
 * @param skipped the records that the group passed over at its start
 */
public record ShareSnapshot(
        long endOffset,
        int leaderEpoch,
        List<Range> ranges,
        ShareTotals totals,
        long parked,
        long retryRound,
        boolean chosenDelays,
        Map<String, String> holders,
        Skipped skipped) {

    /**
     * The records before the offset that {@code share.auto.offset.reset} chose.
     *
     * @param exceptJobs whether the group still delivers the scheduled records (jobs) among them.
     *     Otherwise retention keeps those for another group.
     */
    public record Skipped(long endOffset, boolean exceptJobs) {
        /** The group was given its offset, or started below {@code metadata.version} 10. */
        public static final Skipped NONE = new Skipped(0, false);

        /** The group is known to have passed over no job. */
        public static final Skipped NO_JOBS = new Skipped(0, true);

        /** The group passed over all records before the offset, which may include jobs. */
        public static Skipped before(long offset) {
            return offset == 0 ? NO_JOBS : new Skipped(offset, false);
        }

        /** The group never delivers the jobs before this offset. */
        public long jobsEnd() {
            return exceptJobs ? 0 : endOffset;
        }

        /** Makes the skipped records look like offsets without a record. */
        Preview hideIn(Preview preview) {
            return preview.start() >= endOffset
                    ? preview
                    : preview.only(entry -> entry.offset() >= endOffset || entry.isScheduled());
        }
    }

    public ShareSnapshot {
        ranges = List.copyOf(ranges);
    }

    /** Creates a snapshot without parked records. */
    public ShareSnapshot(long endOffset, int leaderEpoch, List<Range> ranges, ShareTotals totals) {
        this(endOffset, leaderEpoch, ranges, totals, 0, 0, false, Map.of(), Skipped.NONE);
    }

    public ShareSnapshot withParked(long count) {
        return new ShareSnapshot(
                endOffset,
                leaderEpoch,
                ranges,
                totals,
                count,
                retryRound,
                chosenDelays,
                holders,
                skipped);
    }

    /** The snapshot of a group that starts at this offset. */
    public static ShareSnapshot startingAt(long offset, int leaderEpoch) {
        return startingAt(offset, leaderEpoch, Skipped.NONE);
    }

    public static ShareSnapshot startingAt(long offset, int leaderEpoch, Skipped skipped) {
        return new ShareSnapshot(
                offset, leaderEpoch, List.of(), ShareTotals.ZERO, 0, 0, false, Map.of(), skipped);
    }

    /**
     * Returns the offset before which a group that started where {@code share.auto.offset.reset}
     * chose may have skipped jobs. If the snapshot does not record that start, this is the highest
     * start that leaves room for the records that the group has counted since. It is too high by
     * the number of offsets without a record, such as transaction markers.
     *
     * @param recordedEnd what the topic has recorded of earlier results, or 0. A truncation lowers
     *     the end offset but not the counts, which would make a later result too low.
     */
    public long skippedJobsEnd(long recordedEnd) {
        if (!skipped.equals(Skipped.NONE)) {
            return skipped.jobsEnd();
        }
        long finished =
                totals.accepted() + totals.deadLettered() + totals.archived() + totals.deleted();
        long unfinished = parked + ranges.stream().mapToLong(Range::count).sum();
        return Math.max(Math.min(recordedEnd, endOffset), endOffset - finished - unfinished);
    }

    /** The end of the offsets that the snapshot describes, including skipped ones. */
    public long coveredEnd() {
        return Math.max(endOffset, skipped.endOffset());
    }

    /**
     * Drops the state from {@code offset} on, for a log that has lost those records and will reuse
     * their offsets.
     */
    public ShareSnapshot truncatedTo(long offset) {
        Rewrite rewrite = new Rewrite(Ranges.of(ranges));
        rewrite.replace(offset, Long.MAX_VALUE, lost -> null);
        return new ShareSnapshot(
                Math.min(endOffset, offset),
                leaderEpoch,
                rewrite.finish().list(),
                totals,
                parked,
                retryRound,
                chosenDelays,
                holders,
                new Skipped(Math.min(skipped.endOffset(), offset), skipped.exceptJobs()));
    }
}
