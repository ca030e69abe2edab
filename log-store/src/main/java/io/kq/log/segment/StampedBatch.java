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
 * A batch as it goes to the file.
 *
 * @param header what its first 61 bytes say
 * @param parts its bytes, for one gathering write; those of the sender are not copied, and stay the
 *     sender's
 * @param marker null unless the batch ends a transaction
 */
@SuppressWarnings("ArrayRecordComponent")
public record StampedBatch(
        RecordBatchHeader header, ByteBuffer[] parts, @Nullable TransactionMarker marker) {
    private static final short LOG_APPEND_TIME = 0x08;

    /** With the offset and epoch that the leader gives it, which no CRC covers. */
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
     * Also with the time of the append in place of the producer's, and the CRC that this needs. No
     * record is rewritten: readers take the batch's time for all of them.
     */
    public static StampedBatch byLeaderAt(
            BatchBytes batch, long baseOffset, int leaderEpoch, long nowMillis) {
        RecordBatchHeader sent = batch.header();
        RecordBatchHeader draft = timed(sent, baseOffset, leaderEpoch, nowMillis, 0);
        ByteBuffer[] parts = batch.stampedWith(draft);
        CRC32C crc = new CRC32C();
        crc.update(
                parts[0].duplicate()
                        .position(parts[0].position() + RecordBatchHeader.ATTRIBUTES_POSITION));
        for (int i = 1; i < parts.length; i++) {
            crc.update(parts[i].duplicate());
        }
        RecordBatchHeader header =
                timed(sent, baseOffset, leaderEpoch, nowMillis, (int) crc.getValue());
        header.write(parts[0], parts[0].position());
        return new StampedBatch(header, parts, markerOf(batch));
    }

    /** As another leader stamped it. */
    public static StampedBatch asSent(BatchBytes batch) {
        return new StampedBatch(batch.header(), batch.views(), markerOf(batch));
    }

    private static @Nullable TransactionMarker markerOf(BatchBytes batch) {
        return batch.header().isControl()
                ? TransactionMarker.read(batch.toContiguous()).orElse(null)
                : null;
    }

    /** Of all these together. */
    public static int sizeBytes(List<StampedBatch> run) {
        int bytes = 0;
        for (int i = 0; i < run.size(); i++) {
            bytes = Math.addExact(bytes, run.get(i).header().sizeBytes());
        }
        return bytes;
    }

    /** The bytes of all these, for one gathering write. */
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

    private static RecordBatchHeader timed(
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
