package io.kq.log;

import io.kq.log.compaction.BatchLook;
import io.kq.log.compaction.DecompressionLimiter;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRewrite;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.Compression;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Checks the records of a producer's batch, and brings the batch into the form in which its topic
 * stores it (ADR 61). It corrects what Kafka corrects or ignores: the max timestamp, offset deltas,
 * unused attributes, and a sequence without a producer id. It applies {@code compression.type}.
 *
 * <p>Runs before the append and outside the partition's lock, on any thread. A result may share the
 * bytes of the given batch. Each method throws {@link RejectedException} with the codes of {@link
 * PartitionLog#append}, or OVERLOADED.
 */
public final class BatchValidator {

    /**
     * A batch whose records take at most this many bytes is decompressed and rewritten directly. A
     * larger one counts against the node's limits on decompression.
     */
    private static final int SMALL_BYTES = 1 << 20;

    /** The compression ratio assumed for zstd. A Java producer's frame does not state its size. */
    private static final int ZSTD_RATIO = 8;

    /**
     * The largest compression ratio that is accepted outside the rate limit when only an irregular
     * header requires validation. Otherwise a tiny request could make an event loop decompress
     * {@link #SMALL_BYTES}.
     */
    private static final long EXPANSION_MAX = 100;

    /**
     * The largest batch whose offset deltas are corrected. The correction makes two more copies of
     * the records, which the memory budget for decompression does not cover.
     */
    private static final int RENUMBERED_BYTES_MAX = 8 << 20;

    private final LogConfig config;
    private final DecompressionLimiter limiter;

    /** A validator for a log with this config, on the node that has this limiter. */
    public BatchValidator(LogConfig config, DecompressionLimiter limiter) {
        this.config = config;
        this.limiter = limiter;
    }

    /**
     * Validates the batch only if the topic's configs or an irregular header require it; otherwise
     * returns it unread. An event loop may call this unless {@link #isSlow} is true, because the
     * node's limiter restricts how often large batches are decompressed.
     */
    public BatchBytes validateIfNeeded(BatchBytes batch, long nowMillis) {
        RecordBatchHeader header = batch.header();
        boolean topicNeedsRecords =
                config.compacted()
                        || config.timestampBounds().limitsAge()
                        || changesCodec(header)
                        || RecordChecks.limitsSize(header, config);
        if (!topicNeedsRecords && isRegular(header, nowMillis)) {
            return batch;
        }
        long freeBytes =
                topicNeedsRecords
                        ? SMALL_BYTES
                        : Math.min(SMALL_BYTES, EXPANSION_MAX * batch.sizeBytes());
        return validateWithin(batch, (int) freeBytes, nowMillis)
                .orElseGet(() ->
                        BatchLook.paced(
                                batch,
                                changesCodec(header),
                                limiter,
                                nowMillis,
                                records -> validate(batch, records, nowMillis)));
    }

    /** Validates the batch if that is quick enough for an event loop; otherwise returns empty. */
    public Optional<BatchBytes> validateIfSmall(BatchBytes batch, long nowMillis) {
        return isSlow(batch) || seemsLarge(batch)
                ? Optional.empty()
                : validateWithin(batch, SMALL_BYTES, nowMillis);
    }

    /** Saves decompressing {@link #SMALL_BYTES} only to find out that there is more. */
    private static boolean seemsLarge(BatchBytes batch) {
        return batch.header().codecId() == CompressionCodec.ZSTD.id()
                && batch.sizeBytes() > SMALL_BYTES / ZSTD_RATIO;
    }

    /**
     * Returns whether a record of the batch has a scheduled delivery time. Returns empty if finding
     * out would take too long for an event loop; the caller then uses {@link #validate}. Returns
     * false for a malformed batch, because none of its records can be delivered.
     */
    public static Optional<Boolean> findsDeliveryTime(BatchBytes batch) {
        if (batch.isValidated() || !batch.mayHaveDeliveryTime()) {
            return Optional.of(batch.mayHaveDeliveryTime());
        }
        try {
            CompressionCodec codec = CompressionCodec.ofId(batch.header().codecId());
            boolean plain = codec == CompressionCodec.NONE;
            if (batch.sizeBytes() > (plain ? MessageLimits.MESSAGE_BYTES_MAX : SMALL_BYTES)) {
                return Optional.empty();
            }
            RecordScanner scanner =
                    new RecordScanner(
                            batch.header(),
                            plain
                                    ? batch.records()
                                    : codec.decompress(batch.records(), SMALL_BYTES));
            while (scanner.advance()) {
                if (scanner.sawDeliveryTime()) {
                    return Optional.of(true);
                }
            }
            return Optional.of(false);
        } catch (RejectedException unreadable) {
            boolean malformed =
                    unreadable.code() == ErrorCode.CORRUPT_BATCH
                            && !BatchViolation.DECOMPRESSED_SIZE.caused(unreadable);
            return malformed ? Optional.of(false) : Optional.empty();
        }
    }

    /** Whether the batch must be recompressed at a level that is too slow for an event loop. */
    public boolean isSlow(BatchBytes batch) {
        return changesCodec(batch.header()) && config.compression().orElseThrow().isSlow();
    }

    /** Validates the batch, which may take a second or more. */
    public BatchBytes validate(BatchBytes batch, long nowMillis) {
        if (!seemsLarge(batch)) {
            return validateWithin(batch, SMALL_BYTES, nowMillis)
                    .orElseGet(() -> validateLarge(batch, nowMillis));
        }
        AppendChecks.checkEnvelope(batch, config);
        AppendChecks.checkCrc(batch);
        try {
            return validateLarge(batch, nowMillis);
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.OVERLOADED) {
                throw rejection;
            }
            // A batch that only seems large needs no reserved memory.
            return validateWithin(batch, SMALL_BYTES, nowMillis).orElseThrow(() -> rejection);
        }
    }

    private BatchBytes validateLarge(BatchBytes batch, long nowMillis) {
        return BatchLook.withRecords(
                batch,
                changesCodec(batch.header()),
                records -> validate(batch, records, nowMillis));
    }

    /**
     * Whether the header is acceptable as it is, so that the records need not be read. A timestamp
     * that is too far ahead makes it irregular, because the error has to list the records at fault.
     */
    private boolean isRegular(RecordBatchHeader header, long nowMillis) {
        boolean timed =
                config.timestampType() == LogConfig.TimestampType.LOG_APPEND_TIME
                        || (header.maxTimestamp() >= 0
                                && AppendChecks.hasOrderedTimestamps(header)
                                && config.timestampBounds()
                                        .allows(header.maxTimestamp(), nowMillis));
        return timed && header.equals(BatchRewrite.canonical(header, header.maxTimestamp()));
    }

    private boolean changesCodec(RecordBatchHeader header) {
        Optional<Compression> wanted = config.compression();
        return wanted.isPresent() && wanted.get().codec().id() != header.codecId();
    }

    /**
     * Returns the validated batch, or empty if more than {@code bytesMax} bytes would have to be
     * copied or decompressed.
     */
    private Optional<BatchBytes> validateWithin(BatchBytes batch, int bytesMax, long nowMillis) {
        AppendChecks.checkEnvelope(batch, config);
        AppendChecks.checkCrc(batch);
        RecordBatchHeader header = batch.header();
        CompressionCodec codec = CompressionCodec.ofId(header.codecId());
        // An uncompressed batch of ordinary size is scanned regardless of bytesMax, because the
        // work is proportional to the bytes that the client had to send.
        if (codec == CompressionCodec.NONE
                && !changesCodec(header)
                && (batch.isContiguous() || batch.sizeBytes() <= MessageLimits.MESSAGE_BYTES_MAX)) {
            RecordChecks.Summary summary =
                    RecordChecks.check(header, batch.records(), config, nowMillis);
            if (summary.inSequence()) {
                return Optional.of(withCanonicalHeader(batch, summary));
            }
        }
        if (batch.sizeBytes() > bytesMax) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    validate(batch, codec.decompress(batch.records(), bytesMax), nowMillis));
        } catch (RejectedException rejection) {
            if (BatchViolation.DECOMPRESSED_SIZE.caused(rejection)) {
                return Optional.empty();
            }
            throw rejection;
        }
    }

    private BatchBytes validate(BatchBytes batch, ByteBuffer records, long nowMillis) {
        RecordBatchHeader sent = batch.header();
        RecordChecks.Summary summary = RecordChecks.check(sent, records, config, nowMillis);
        if (summary.inSequence() && !changesCodec(sent)) {
            return withCanonicalHeader(batch, summary);
        }
        // A batch whose offset deltas alone are corrected may be on an event loop, so it is
        // recompressed at the codec's default level.
        BatchBytes rewritten =
                BatchRewrite.compressed(
                        BatchRewrite.canonical(sent, summary.maxTimestamp()),
                        summary.inSequence() ? records : renumbered(sent, records),
                        changesCodec(sent)
                                ? config.compression().orElseThrow()
                                : Compression.of(CompressionCodec.ofId(sent.codecId())));
        AppendChecks.checkEnvelope(rewritten, config);
        return rewritten.validated(summary.scheduled());
    }

    private static BatchBytes withCanonicalHeader(BatchBytes batch, RecordChecks.Summary summary) {
        RecordBatchHeader header = BatchRewrite.canonical(batch.header(), summary.maxTimestamp());
        return (header.equals(batch.header()) ? batch : BatchRewrite.withHeader(batch, header))
                .validated(summary.scheduled());
    }

    private static ByteBuffer renumbered(RecordBatchHeader header, ByteBuffer records) {
        if (records.remaining() > RENUMBERED_BYTES_MAX) {
            throw new RejectedException(
                    ErrorCode.CORRUPT_BATCH,
                    "the records' offset deltas do not count from 0, which the broker corrects only"
                            + " in batches of up to "
                            + RENUMBERED_BYTES_MAX
                            + " uncompressed bytes");
        }
        return BatchRewrite.inSequence(header, records);
    }
}
