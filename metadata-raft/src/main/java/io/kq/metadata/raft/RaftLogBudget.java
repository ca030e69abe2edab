package io.kq.metadata.raft;

import io.kq.runtime.heap.HeapShare;

/**
 * The sizes that keep the Raft logs of one voter within an eighth of its heap (ADR 52). Ratis keeps
 * in memory, for each group, the open segment, about one closed segment, and an index entry for
 * every entry of the log. Its own snapshot trigger counts entries only.
 *
 * @param segmentBytes a segment is rolled at this size
 * @param snapshotEntries a snapshot is due after this many entries
 */
record RaftLogBudget(long segmentBytes, int snapshotEntries) {

    /**
     * A group's share of the heap divided by its segment size. Half of the share holds two
     * segments, and decoded entries take twice their file size.
     */
    private static final int SHARE_PER_SEGMENT = 8;

    /**
     * The bytes of a group's share that each entry of a snapshot interval needs. The other half of
     * the share holds the index, at 160 bytes per entry, for two snapshot intervals.
     */
    private static final int SHARE_PER_ENTRY = 2 * 160 * 2;

    private static final long SEGMENT_BYTES_MIN = 64 << 10;
    private static final long SEGMENT_BYTES_MAX = 16 << 20;
    private static final int SEGMENTS_PER_SNAPSHOT = 8;

    /**
     * Divides the heap.
     *
     * @param groups the metadata group and the coordination shards
     * @param snapshotEntriesMax the configured threshold, which a small share lowers
     */
    static RaftLogBudget of(long heapBytes, int groups, int snapshotEntriesMax) {
        long share =
                Math.max(
                        HeapShare.RAFT_LOGS.of(heapBytes) / groups,
                        SHARE_PER_SEGMENT * SEGMENT_BYTES_MIN);
        return new RaftLogBudget(
                Math.min(SEGMENT_BYTES_MAX, share / SHARE_PER_SEGMENT),
                (int) Math.min(snapshotEntriesMax, share / SHARE_PER_ENTRY));
    }

    /**
     * Whether the entries applied since the last snapshot call for the next one. The log may grow
     * to the size of that snapshot, so that a large state is not rewritten for little gain.
     */
    boolean isSnapshotDue(long entries, long bytes, long lastSnapshotBytes) {
        return entries >= snapshotEntries
                || bytes >= Math.max(SEGMENTS_PER_SNAPSHOT * segmentBytes, lastSnapshotBytes);
    }
}
