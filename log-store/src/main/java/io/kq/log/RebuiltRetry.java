package io.kq.log;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.ProducerTable;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord.Header;
import io.kq.protocol.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Recognizes a retry whose bytes differ from the stored batch's, by reading that batch. Sarama
 * gives each record a new timestamp when it builds a batch again, and a topic's compression can
 * change between two attempts. This is rare, and the batch is usually still in memory.
 */
final class RebuiltRetry {

    /** What an event loop may decompress for one batch. */
    private static final int PLAIN_BYTES_MAX = 1 << 20;

    private RebuiltRetry() {}

    /**
     * Checks whether a batch that the sequence check has rejected has the same records as the
     * stored batch with those sequences. Returns the stored batch's offsets as a duplicate if so,
     * or else empty.
     */
    static Optional<AppendOutcome> find(
            PartitionLog log, BatchBytes batch, RejectedException rejection) {
        String original = rejection.metadata().get(ProducerTable.SAME_SEQUENCES_AT);
        if (original == null || Long.parseLong(original) < log.logStartOffset()) {
            return Optional.empty();
        }
        long offset = Long.parseLong(original);
        long nextOffset = offset + batch.header().lastOffsetDelta() + 1;
        try (LogSlice slice = log.read(offset, nextOffset, 1)) {
            ByteBuffer stored = ByteBuffer.allocate(slice.sizeBytes());
            if (stored.hasRemaining()) {
                slice.read(0, stored);
            }
            return haveSameRecords(stored.flip(), batch.toContiguous())
                    ? Optional.of(new AppendOutcome(offset, nextOffset, true))
                    : Optional.empty();
        } catch (IOException e) {
            throw new RejectedException(
                            ErrorCode.STORAGE_FAULT,
                            "cannot read offset " + offset + " to check a retry: " + e)
                    .indefinite();
        }
    }

    private static boolean haveSameRecords(ByteBuffer stored, ByteBuffer sent) {
        try {
            RecordReader first = RecordReader.open(stored, PLAIN_BYTES_MAX);
            RecordReader second = RecordReader.open(sent, PLAIN_BYTES_MAX);
            while (second.advance()) {
                if (!first.advance()
                        || !Arrays.equals(first.key(), second.key())
                        || !Arrays.equals(first.value(), second.value())
                        || !areEqual(first.headers(), second.headers())) {
                    return false;
                }
            }
            return true;
        } catch (RejectedException unreadable) {
            return false;
        }
    }

    private static boolean areEqual(List<Header> first, List<Header> second) {
        return first.size() == second.size()
                && IntStream.range(0, first.size())
                        .allMatch(i -> areEqual(first.get(i), second.get(i)));
    }

    private static boolean areEqual(Header first, Header second) {
        return first.key().equals(second.key()) && Arrays.equals(first.value(), second.value());
    }
}
