package io.kq.mirror.source;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** Splits fetched bytes into batches, and converts the formats v0 and v1. */
final class SourceBatches {

    /** Kafka's reader holds all records of a compressed v1 batch at once. */
    private static final int LEGACY_PLAIN_BYTES_MAX = 32 << 20;

    private SourceBatches() {}

    /**
     * An unusable batch ends the list. It throws only as the first, so that all before it are
     * copied.
     */
    static List<BatchBytes> split(ByteBuffer records) {
        List<BatchBytes> batches = new ArrayList<>();
        int position = records.position();
        while (records.limit() - position > RecordBatchHeader.MAGIC_POSITION) {
            long size =
                    RecordBatchHeader.LENGTH_OVERHEAD_BYTES
                            + (long) records.getInt(position + RecordBatchHeader.LENGTH_POSITION);
            if (size > records.limit() - position) {
                break;
            }
            try {
                batches.add(batch(records.slice(position, (int) Math.max(0, size))));
            } catch (RejectedException unusable) {
                if (batches.isEmpty()) {
                    throw unusable;
                }
                break;
            }
            position += (int) size;
        }
        return batches;
    }

    private static BatchBytes batch(ByteBuffer bytes) {
        if (bytes.remaining() <= RecordBatchHeader.MAGIC_POSITION) {
            throw corrupt("its length is invalid");
        }
        if (bytes.remaining() > MessageLimits.BATCH_BYTES_MAX) {
            throw new RejectedException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "The source has a batch of "
                            + bytes.remaining()
                            + " bytes; the limit is "
                            + MessageLimits.BATCH_BYTES_MAX
                            + ".");
        }
        byte magic = bytes.get(RecordBatchHeader.MAGIC_POSITION);
        if (magic == 0 || magic == 1) {
            return converted(bytes);
        }
        if (magic != RecordBatchHeader.MAGIC || bytes.remaining() < RecordBatchHeader.SIZE_BYTES) {
            throw corrupt("its header is invalid");
        }
        BatchBytes batch = BatchBytes.of(bytes);
        // The copy gets a new CRC, which must not cover up damage.
        if (!batch.crcMatches()) {
            throw corrupt("its CRC does not match");
        }
        return batch;
    }

    private static BatchBytes converted(ByteBuffer bytes) {
        try {
            RecordBatch old = MemoryRecords.readableRecords(bytes).batchIterator().next();
            old.ensureValid();
            requireSmall(old);
            boolean appendTime = old.timestampType() == TimestampType.LOG_APPEND_TIME;
            try (MemoryRecordsBuilder builder =
                    MemoryRecords.builder(
                            ByteBuffer.allocate(bytes.remaining() + RecordBatchHeader.SIZE_BYTES),
                            RecordBatch.MAGIC_VALUE_V2,
                            Compression.of(old.compressionType()).build(),
                            appendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                            old.baseOffset(),
                            appendTime ? old.maxTimestamp() : RecordBatch.NO_TIMESTAMP)) {
                for (Record record : old) {
                    builder.append(record);
                }
                return BatchBytes.of(builder.build().buffer());
            }
        } catch (KafkaException | IllegalArgumentException | IOException e) {
            throw corrupt(String.valueOf(e.getMessage()));
        }
    }

    private static void requireSmall(RecordBatch old) throws IOException {
        if (!old.isCompressed()) {
            return;
        }
        try (InputStream plain =
                Compression.of(old.compressionType())
                        .build()
                        .wrapForInput(
                                ((Record) old).value(), old.magic(), BufferSupplier.NO_CACHING)) {
            byte[] chunk = new byte[8192];
            int size = 0;
            for (int read = 0; read >= 0; read = plain.read(chunk)) {
                size += read;
                if (size > LEGACY_PLAIN_BYTES_MAX) {
                    throw new RejectedException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "The source has a batch of format v"
                                    + old.magic()
                                    + " with more than "
                                    + LEGACY_PLAIN_BYTES_MAX
                                    + " uncompressed bytes.");
                }
            }
        }
    }

    private static RejectedException corrupt(String problem) {
        return new RejectedException(
                ErrorCode.CORRUPT_BATCH, "The source has a corrupt batch: " + problem + ".");
    }
}
