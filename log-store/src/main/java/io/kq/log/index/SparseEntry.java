package io.kq.log.index;

/**
 * An index entry: a batch's position, and enough of its header to recognize it. Two logs that have
 * a batch with the same offset and leader epoch are identical up to it (log matching, Raft section
 * 5.3). An entry that matches its batch therefore validates all earlier entries.
 *
 * @param baseOffset the batch's base offset
 * @param segmentBaseOffset the base offset of its segment
 * @param generation how often compaction had rewritten that segment; the position is invalid once
 *     it is rewritten again
 * @param position the batch's position in that file
 * @param crc the CRC in its header
 * @param leaderEpoch the leader epoch in its header
 * @param maxTimestampBefore an upper bound on the timestamps of all earlier records
 */
public record SparseEntry(
        long baseOffset,
        long segmentBaseOffset,
        int generation,
        long position,
        int crc,
        int leaderEpoch,
        long maxTimestampBefore) {}
