package io.kq.log.compaction;

/**
 * When a log's tombstones expire, as its last complete pass saw them. It is kept in memory only:
 * after a restart, one pass over the compacted segments finds it out again.
 *
 * @param checkedTo the pass judged every batch below this offset
 * @param dueMillis the earliest delete horizon of the tombstones that it kept
 */
public record TombstoneSchedule(long checkedTo, long dueMillis) {

    /** No pass has run since the log was opened. */
    public static final TombstoneSchedule UNKNOWN = new TombstoneSchedule(0, Long.MAX_VALUE);

    /**
     * From when on a segment needs a pass because of its tombstones.
     *
     * @param rewritten compaction wrote it, so it may have delete horizons
     */
    public long dueMillisOf(long baseOffset, boolean rewritten) {
        if (baseOffset < checkedTo) {
            return dueMillis;
        }
        return rewritten ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
}
