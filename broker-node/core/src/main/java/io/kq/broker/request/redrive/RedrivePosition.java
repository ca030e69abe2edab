package io.kq.broker.request.redrive;

import io.kq.broker.request.redrive.ClientLog.Commit;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which dead letters of one partition are sent back or skipped: all before an offset, and selected
 * ones after it. Immutable.
 *
 * <p>It is stored as a committed offset. The metadata has {@code +GAP:LENGTH} for each run of
 * selected ones, and {@code lease=OWNER@EXPIRY} while a redrive is at work.
 *
 * @param runs from the first offset of each run to its end; no two touch
 */
record RedrivePosition(long offset, NavigableMap<Long, Long> runs) {

    /** With a lease, the metadata stays within the 4,096 characters of a commit. */
    private static final int RUNS_CHARS_MAX = 4000;

    private static final Pattern RUN = Pattern.compile("\\G\\+(\\d{1,15}):(\\d{1,15})");
    private static final Pattern LEASE = Pattern.compile("lease=\\w+@(\\d{1,18})$");

    /** Ignores metadata that an operator's reset has written. */
    static RedrivePosition of(Commit stored) {
        NavigableMap<Long, Long> runs = new TreeMap<>();
        long end = stored.offset();
        for (Matcher run = RUN.matcher(stored.metadata()); run.find(); ) {
            long start = end + Long.parseLong(run.group(1));
            end = start + Long.parseLong(run.group(2));
            runs.put(start, end);
        }
        return new RedrivePosition(Math.max(0, stored.offset()), runs);
    }

    /** In epoch milliseconds; 0 without a lease. */
    static long leaseExpiry(Commit stored) {
        Matcher lease = LEASE.matcher(stored.metadata());
        return lease.find() ? Long.parseLong(lease.group(1)) : 0;
    }

    boolean isDone(long letter) {
        Map.Entry<Long, Long> run = runs.floorEntry(letter);
        return letter < offset || (run != null && letter < run.getValue());
    }

    /** With all letters before {@code end} done. */
    RedrivePosition advancedTo(long end) {
        long next = Math.max(offset, end);
        Map.Entry<Long, Long> reached = runs.floorEntry(next);
        next = reached == null ? next : Math.max(next, reached.getValue());
        return new RedrivePosition(next, new TreeMap<>(runs.tailMap(next, false)));
    }

    /** With one more letter done. */
    RedrivePosition with(long letter) {
        if (isDone(letter)) {
            return this;
        }
        NavigableMap<Long, Long> joined = new TreeMap<>(runs);
        Map.Entry<Long, Long> before = runs.floorEntry(letter);
        Long after = joined.remove(letter + 1);
        joined.put(
                before != null && before.getValue() == letter ? before.getKey() : letter,
                after != null ? after : letter + 1);
        return new RedrivePosition(offset, joined).advancedTo(offset);
    }

    boolean fitsACommit() {
        return toCommit().metadata().length() <= RUNS_CHARS_MAX;
    }

    Commit toCommit() {
        StringBuilder text = new StringBuilder();
        long end = offset;
        for (Map.Entry<Long, Long> run : runs.entrySet()) {
            text.append('+')
                    .append(run.getKey() - end)
                    .append(':')
                    .append(run.getValue() - run.getKey());
            end = run.getValue();
        }
        return new Commit(offset, text.toString());
    }

    Commit toLeasedCommit(long owner, long expiryMillis) {
        return new Commit(
                offset,
                toCommit().metadata() + "lease=" + Long.toHexString(owner) + "@" + expiryMillis);
    }
}
