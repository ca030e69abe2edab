package io.kq.log.remote.read;

import io.kq.log.remote.format.EpochStart;
import io.kq.log.segment.BatchRules;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Checks every byte of a downloaded block. A batch's CRC leaves out its offset, length and leader
 * epoch, so those are compared with the footer. Pure.
 */
final class BlockCheck {

    private BlockCheck() {}

    /** What is wrong with the bytes of a range; null if nothing is. */
    static @Nullable String problem(Chunk.Range range, ByteBuffer bytes) {
        long offset = range.baseOffset();
        int position = 0;
        while (position < bytes.limit()) {
            ByteBuffer rest = bytes.slice(position, bytes.limit() - position);
            if (rest.limit() < RecordBatchHeader.SIZE_BYTES) {
                return "the batch at offset " + offset + " is cut off";
            }
            RecordBatchHeader header = RecordBatchHeader.read(rest, 0);
            String problem = problem(header, rest, offset, epochAt(range.epochs(), offset));
            if (problem != null) {
                return "at offset " + offset + ", " + problem;
            }
            offset = header.nextOffset();
            position += header.sizeBytes();
        }
        return offset == range.endOffset()
                ? null
                : "a block ends at offset " + offset + " instead of " + range.endOffset();
    }

    private static @Nullable String problem(
            RecordBatchHeader header, ByteBuffer bytes, long offset, int epoch) {
        String problem = BatchRules.shapeProblem(header, bytes.limit());
        if (problem != null) {
            return problem;
        }
        if (header.baseOffset() != offset) {
            return "found a batch with base offset " + header.baseOffset();
        }
        if (header.leaderEpoch() != epoch) {
            return "expected leader epoch " + epoch + ", found " + header.leaderEpoch();
        }
        CRC32C crc = new CRC32C();
        int covered = RecordBatchHeader.ATTRIBUTES_POSITION;
        crc.update(bytes.slice(covered, header.sizeBytes() - covered));
        if ((int) crc.getValue() != header.crc()) {
            return BatchRules.CRC_PROBLEM;
        }
        return header.replacesLostRecords()
                ? "the leader lost records before their upload; the log continues at offset "
                        + header.nextOffset()
                : null;
    }

    private static int epochAt(List<EpochStart> epochs, long offset) {
        int index = epochs.size() - 1;
        while (index > 0 && epochs.get(index).startOffset() > offset) {
            index--;
        }
        return epochs.get(index).leaderEpoch();
    }
}
