package io.kq.log.segment;

import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A batch that has its offset and leader epoch, and is ready to be written.
 *
 * @param header its parsed header
 * @param parts its bytes, for a gathering write. The sender's buffers are not copied, and the
 *     sender still owns them.
 * @param marker null unless the batch ends a transaction
 */
@SuppressWarnings("ArrayRecordComponent")
public record StampedBatch(
        RecordBatchHeader header, ByteBuffer[] parts, @Nullable TransactionMarker marker) {
    private static final short LOG_APPEND_TIME = 0x08;

    /** Assigns the base offset and leader epoch. The CRC does not cover them, so it stays valid. */
    public static StampedBatch byLeader(BatchBytes batch, long baseOffset, int leaderEpoch) {
        RecordBatchHeader sent = batch.header();
        RecordBatchHeader header =
                new RecordBatchHeader(
                        baseOffset,
                        sent.lengthBytes(),
                        leaderEpoch,
                        sent.magic(),
                        sent.crc(),
                        sent.attributes(),
                        sent.lastOffsetDelta(),
                        sent.baseTimestamp(),
                        sent.maxTimestamp(),
                        sent.producerId(),
                        sent.producerEpoch(),
                        sent.baseSequence(),
                        sent.recordCount());
        return new StampedBatch(header, batch.stampedWith(header), markerOf(batch));
    }

    /**
     * As {@link #byLeader}, and also sets the log append time and recomputes the CRC. No record is
     * rewritten, because consumers apply the batch's timestamp to all of them.
     */
    public static StampedBatch byLeaderAt(
            BatchBytes batch, long baseOffset, int leaderEpoch, long nowMillis) {
        RecordBatchHeader sent = batch.header();
        RecordBatchHeader draft = withAppendTime(sent, baseOffset, leaderEpoch, nowMillis, 0);
        ByteBuffer[] parts = batch.stampedWith(draft);
        CRC32C crc = new CRC32C();
        crc.update(
                parts[0].duplicate()
                        .position(parts[0].position() + RecordBatchHeader.ATTRIBUTES_POSITION));
        for (int i = 1; i < parts.length; i++) {
            crc.update(parts[i].duplicate());
        }
        RecordBatchHeader header =
                withAppendTime(sent, baseOffset, leaderEpoch, nowMillis, (int) crc.getValue());
        header.write(parts[0], parts[0].position());
        return new StampedBatch(header, parts, markerOf(batch));
    }

    /** Wraps a replicated batch, which keeps its offset and leader epoch. */
    public static StampedBatch asSent(BatchBytes batch) {
        return new StampedBatch(batch.header(), batch.views(), markerOf(batch));
    }

    private static @Nullable TransactionMarker markerOf(BatchBytes batch) {
        return batch.header().isControl()
                ? TransactionMarker.read(batch.toContiguous()).orElse(null)
                : null;
    }

    /** Returns the total size of the batches. */
    public static int sizeBytes(List<StampedBatch> run) {
        int bytes = 0;
        for (int i = 0; i < run.size(); i++) {
            bytes = Math.addExact(bytes, run.get(i).header().sizeBytes());
        }
        return bytes;
    }

    /** Returns the buffers of all the batches, for one gathering write. */
    static ByteBuffer[] parts(List<StampedBatch> run) {
        if (run.size() == 1) {
            return run.get(0).parts();
        }
        List<ByteBuffer> all = new ArrayList<>();
        for (StampedBatch batch : run) {
            Collections.addAll(all, batch.parts());
        }
        return all.toArray(new ByteBuffer[0]);
    }

    private static RecordBatchHeader withAppendTime(
            RecordBatchHeader sent, long baseOffset, int leaderEpoch, long nowMillis, int crc) {
        return new RecordBatchHeader(
                baseOffset,
                sent.lengthBytes(),
                leaderEpoch,
                sent.magic(),
                crc,
                (short) (sent.attributes() | LOG_APPEND_TIME),
                sent.lastOffsetDelta(),
                sent.baseTimestamp(),
                nowMillis,
                sent.producerId(),
                sent.producerEpoch(),
                sent.baseSequence(),
                sent.recordCount());
    }

    /** Whether all of them are transaction markers. */
    public static boolean areMarkers(List<StampedBatch> run) {
        for (int i = 0; i < run.size(); i++) {
            if (!run.get(i).header().isControl()) {
                return false;
            }
        }
        return true;
    }
}
