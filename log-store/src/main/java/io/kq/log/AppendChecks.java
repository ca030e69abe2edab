package io.kq.log;

import io.kq.log.compaction.BatchLook;
import io.kq.log.compaction.DecompressionLimiter;
import io.kq.log.producer.ProducerTable;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.RunChoice;
import io.kq.log.segment.StampedBatch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.BatchRewrite;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Validates a batch's header and CRC before it is appended. A batch that {@link BatchValidator} has
 * validated is not read again. The records of any other batch are read only if the topic is
 * compacted, to check that each has a key. The class has no state and runs on the appending thread.
 */
final class AppendChecks {

    /** How far a producer's clock may run ahead (the default of message.timestamp.after.max.ms). */
    static final Duration CLOCK_AHEAD_MAX = Duration.ofHours(1);

    private static final int LAST_CODEC = 4;
    private static final int KNOWN_CLIENT_ATTRIBUTES = 0x1f;

    private AppendChecks() {}

    /**
     * Rejects a batch that a client may not append.
     *
     * @param limiter limits how often the node decompresses large batches
     * @throws RejectedException CORRUPT_BATCH, MESSAGE_TOO_LARGE, UNSUPPORTED_COMPRESSION,
     *     INVALID_ARGUMENT; OVERLOADED if that limit is exceeded
     */
    static void fromClient(
            BatchBytes batch, LogConfig config, DecompressionLimiter limiter, long nowMillis) {
        MirrorAppends.requireWritable(config);
        checkAllButKeys(batch, config, nowMillis);
        if (config.compacted() && !batch.isValidated()) {
            checkKeys(batch, limiter, nowMillis);
        }
    }

    private static void checkAllButKeys(BatchBytes batch, LogConfig config, long nowMillis) {
        checkEnvelope(batch, config);
        checkAttributes(batch.header(), config);
        checkProducer(batch.header());
        if (!batch.isValidated()) {
            checkTimestamps(batch.header(), config, nowMillis);
            checkCrc(batch);
        }
    }

    /** Checks the properties of a header that {@link BatchValidator} cannot correct. */
    static void checkEnvelope(BatchBytes batch, LogConfig config) {
        RecordBatchHeader header = batch.header();
        checkShape(batch);
        if (batch.sizeBytes() > config.messageBytesMax()) {
            throw new RejectedException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "a batch of "
                                    + batch.sizeBytes()
                                    + " bytes is larger than the topic's "
                                    + config.messageBytesMax())
                    .with("limit", Integer.toString(config.messageBytesMax()));
        }
        if (header.recordCount() != header.lastOffsetDelta() + 1) {
            throw corrupt(
                    "record count "
                            + header.recordCount()
                            + " does not match the batch's "
                            + (header.lastOffsetDelta() + 1L)
                            + " offsets");
        }
        if (header.codecId() > LAST_CODEC) {
            throw new RejectedException(
                    ErrorCode.UNSUPPORTED_COMPRESSION, "unknown codec " + header.codecId());
        }
        if (header.isControl()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "control batches are not accepted from clients");
        }
    }

    /**
     * Selects and stamps the client batches that share one file write. The first batch has already
     * passed validation and the sequence check. A batch whose keys must still be checked is written
     * alone, because that check is rate-limited.
     */
    record ClientRules(int leaderEpoch, LogConfig config, long nowMillis)
            implements RunChoice.Rules {

        @Override
        public boolean joins(BatchBytes last, BatchBytes next) {
            if ((config.compacted() && !next.isValidated())
                    || !ProducerTable.isNewAfter(last.header(), next.header())) {
                return false;
            }
            try {
                checkAllButKeys(next, config, nowMillis);
                return true;
            } catch (RejectedException rejected) {
                return false; // The error is reported when it starts the next write.
            }
        }

        @Override
        public StampedBatch stamp(BatchBytes batch, LogTail end) {
            return config.timestampType() == LogConfig.TimestampType.LOG_APPEND_TIME
                    ? StampedBatch.byLeaderAt(batch, end.endOffset(), leaderEpoch, nowMillis)
                    : StampedBatch.byLeader(batch, end.endOffset(), leaderEpoch);
        }
    }

    /**
     * Selects the batches that a follower copies from its leader. They keep their offsets and
     * leader epochs. Rejects with CORRUPT_BATCH, FENCED_LEADER_EPOCH or OFFSET_OUT_OF_RANGE.
     */
    record LeaderRules() implements RunChoice.Rules {

        @Override
        public boolean joins(BatchBytes last, BatchBytes next) {
            return true;
        }

        @Override
        public StampedBatch stamp(BatchBytes batch, LogTail end) {
            return acceptReplicated(end, batch);
        }
    }

    private static StampedBatch acceptReplicated(LogTail tail, BatchBytes batch) {
        fromLeader(batch);
        BatchBytes next = trimPlaceholder(tail.endOffset(), batch);
        RecordBatchHeader header = next.header();
        requireEpoch(header.leaderEpoch(), tail);
        if (header.baseOffset() != tail.endOffset()) {
            throw new RejectedException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "a batch at offset "
                            + header.baseOffset()
                            + " does not follow the log end offset "
                            + tail.endOffset());
        }
        return StampedBatch.asSent(next);
    }

    /**
     * Trims a placeholder batch (an empty batch that covers offsets whose records compaction has
     * removed) that straddles the log end offset to the part that this log lacks. The leader's
     * compaction can merge offsets that a follower has and offsets that it lacks into one
     * placeholder.
     */
    private static BatchBytes trimPlaceholder(long endOffset, BatchBytes batch) {
        RecordBatchHeader header = batch.header();
        if (header.baseOffset() >= endOffset
                || header.nextOffset() <= endOffset
                || !header.isPlaceholder()) {
            return batch;
        }
        ByteBuffer rest =
                BatchFilter.placeholder(
                        endOffset,
                        header.lastOffset(),
                        header.leaderEpoch(),
                        header.replacesMarker());
        if (header.lacksTombstone()) {
            BatchRewrite.setLacksTombstone(rest);
        }
        return BatchBytes.of(rest);
    }

    /** Rejects moving the start of a log that is not empty, or moving it backwards. */
    static void requireEmpty(LogContents contents, long offset) {
        LogTail tail = contents.tail();
        boolean empty =
                contents.segments().sizeBytes() == 0
                        && contents.logStartOffset() == tail.endOffset();
        if (!empty || offset < tail.endOffset()) {
            throw new RejectedException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "a log with offsets "
                            + contents.logStartOffset()
                            + " to "
                            + tail.endOffset()
                            + " cannot begin at "
                            + offset);
        }
    }

    /** Rejects a leader epoch that is older than that of the log's last batch. */
    static void requireEpoch(int leaderEpoch, LogTail tail) {
        if (leaderEpoch < tail.lastLeaderEpoch()) {
            throw new RejectedException(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    "leader epoch "
                            + leaderEpoch
                            + " is older than the log's "
                            + tail.lastLeaderEpoch());
        }
    }

    /** Rejects a replicated batch that is malformed or has no offset and leader epoch. */
    static void fromLeader(BatchBytes batch) {
        RecordBatchHeader header = batch.header();
        checkShape(batch);
        if (header.leaderEpoch() < 0 || header.baseOffset() < 0) {
            throw corrupt("it has no offset or leader epoch");
        }
        // Fewer records than offsets are valid, because a compacted batch keeps its offset range.
        if (header.recordCount() - 1L > header.lastOffsetDelta()) {
            throw corrupt(
                    header.recordCount()
                            + " records do not fit into "
                            + (header.lastOffsetDelta() + 1L)
                            + " offsets");
        }
        checkCrc(batch);
    }

    private static void checkShape(BatchBytes batch) {
        RecordBatchHeader header = batch.header();
        if (header.magic() != RecordBatchHeader.MAGIC) {
            throw corrupt("magic is " + header.magic() + ", not 2");
        }
        if ((long) header.lengthBytes() + RecordBatchHeader.LENGTH_OVERHEAD_BYTES
                != batch.sizeBytes()) {
            throw corrupt(
                    "its length field is "
                            + header.lengthBytes()
                            + ", but "
                            + (batch.sizeBytes() - RecordBatchHeader.LENGTH_OVERHEAD_BYTES)
                            + " bytes follow it");
        }
        if (header.lastOffsetDelta() < 0 || header.recordCount() < 0) {
            throw corrupt("negative record count or offset delta");
        }
    }

    private static void checkAttributes(RecordBatchHeader header, LogConfig config) {
        if ((header.attributes() & ~KNOWN_CLIENT_ATTRIBUTES) != 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "unknown attributes 0x" + Integer.toHexString(header.attributes() & 0xffff));
        }
        if (header.hasLogAppendTime()
                && config.timestampType() == LogConfig.TimestampType.CREATE_TIME) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "only brokers set log append time");
        }
    }

    private static void checkTimestamps(
            RecordBatchHeader header, LogConfig config, long nowMillis) {
        if (config.timestampType() == LogConfig.TimestampType.LOG_APPEND_TIME) {
            return;
        }
        if (!hasOrderedTimestamps(header)) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "timestamps from "
                            + header.baseTimestamp()
                            + " to "
                            + header.maxTimestamp()
                            + " ms: they must be non-negative and ascending");
        }
        if (!config.timestampBounds().allows(header.maxTimestamp(), nowMillis)) {
            throw config.timestampBounds().violated("the batch", header.maxTimestamp(), nowMillis);
        }
    }

    static boolean hasOrderedTimestamps(RecordBatchHeader header) {
        return header.baseTimestamp() >= TimestampBounds.NO_TIMESTAMP
                && header.maxTimestamp() >= header.baseTimestamp();
    }

    private static void checkProducer(RecordBatchHeader header) {
        boolean idempotent = header.producerId() != RecordBatchHeader.NO_PRODUCER_ID;
        boolean consistent =
                idempotent
                        ? header.producerId() >= 0
                                && header.producerEpoch() >= 0
                                && header.baseSequence() >= 0
                        : header.baseSequence() == RecordBatchHeader.NO_SEQUENCE;
        if (!consistent) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "producer id "
                            + header.producerId()
                            + ", epoch "
                            + header.producerEpoch()
                            + " and sequence "
                            + header.baseSequence()
                            + " must all be set or all be -1");
        }
        if (header.isTransactional() && !idempotent) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "a transactional batch needs a producer id");
        }
    }

    static void checkCrc(BatchBytes batch) {
        if (!batch.crcMatches()) {
            throw BatchViolation.CHECKSUM.mark(corrupt("its CRC does not match its contents"));
        }
    }

    /**
     * Rejects a batch with a keyless or unreadable record, which compaction could never supersede.
     */
    private static void checkKeys(BatchBytes batch, DecompressionLimiter limiter, long nowMillis) {
        int keylessIndex =
                BatchLook.inPassing(
                        batch.toContiguous(), limiter, nowMillis, AppendChecks::firstWithoutKey);
        if (keylessIndex >= 0) {
            throw keyMissing(keylessIndex);
        }
    }

    static RejectedException keyMissing(int index) {
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "record "
                        + index
                        + " of the batch has no key: the topic is compacted, so every record needs"
                        + " one");
    }

    /** Returns the index of the first record without a key, or -1 if all have one. */
    private static int firstWithoutKey(RecordReader records) {
        for (int i = 0; records.advance(); i++) {
            if (!records.hasKey()) {
                return i;
            }
        }
        return -1;
    }

    private static RejectedException corrupt(String problem) {
        return new RejectedException(
                ErrorCode.CORRUPT_BATCH, "not a well-formed record batch: " + problem);
    }
}
