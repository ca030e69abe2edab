package io.kq.log;

import io.kq.log.compaction.BatchLook;
import io.kq.log.compaction.LookPace;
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
 * What a batch must be before it is let into a log, judged by its header and its CRC. A batch that
 * {@link BatchValidator} has validated is not read again. Any other is looked into only for the
 * keys that a compacted topic needs. Pure.
 */
final class AppendChecks {

    /** How far a producer's clock may run ahead (the default of message.timestamp.after.max.ms). */
    static final Duration CLOCK_AHEAD_MAX = Duration.ofHours(1);

    private static final int LAST_CODEC = 4;
    private static final int KNOWN_CLIENT_ATTRIBUTES = 0x1f;

    private AppendChecks() {}

    /**
     * Refuses a batch that a client may not append.
     *
     * @param pace at which the node looks into large ones
     * @throws RejectedException CORRUPT_BATCH, MESSAGE_TOO_LARGE, UNSUPPORTED_COMPRESSION,
     *     INVALID_ARGUMENT; OVERLOADED: there were too many large ones
     */
    static void fromClient(BatchBytes batch, LogConfig config, LookPace pace, long nowMillis) {
        MirrorAppends.requireWritable(config);
        checkAllButKeys(batch, config, nowMillis);
        if (config.compacted() && !batch.isValidated()) {
            checkKeys(batch, pace, nowMillis);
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

    /** The checks of the header that no rewrite can satisfy. */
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
     * For a client's batches, of which the first was checked and judged. Where keys are looked at,
     * each goes alone: that is paced.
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
            } catch (RejectedException refused) {
                return false; // It is told why when it is the first of the next run.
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
     * For a leader's batches, which keep their stamps. Refuses with CORRUPT_BATCH,
     * FENCED_LEADER_EPOCH, OFFSET_OUT_OF_RANGE.
     */
    record LeaderRules() implements RunChoice.Rules {

        @Override
        public boolean joins(BatchBytes last, BatchBytes next) {
            return true;
        }

        @Override
        public StampedBatch stamp(BatchBytes batch, LogTail end) {
            return following(end, batch);
        }
    }

    private static StampedBatch following(LogTail tail, BatchBytes batch) {
        fromLeader(batch);
        BatchBytes next = behind(tail.endOffset(), batch);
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

    /** The leader may have compacted beyond what this log has of the same offsets. */
    private static BatchBytes behind(long endOffset, BatchBytes batch) {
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

    /** Refuses to move the start of a log that is not empty, or to move it backwards. */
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

    /** Refuses a leader epoch that is older than the log's last one. */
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

    /** Refuses a batch that cannot have been stamped by a leader. */
    static void fromLeader(BatchBytes batch) {
        RecordBatchHeader header = batch.header();
        checkShape(batch);
        if (header.leaderEpoch() < 0 || header.baseOffset() < 0) {
            throw corrupt("it has no offset or leader epoch");
        }
        // Fewer there may be: what was compacted keeps its offsets.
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
        boolean whole =
                idempotent
                        ? header.producerId() >= 0
                                && header.producerEpoch() >= 0
                                && header.baseSequence() >= 0
                        : header.baseSequence() == RecordBatchHeader.NO_SEQUENCE;
        if (!whole) {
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

    /** Without a key a record could never be superseded; one nobody can read could not either. */
    private static void checkKeys(BatchBytes batch, LookPace pace, long nowMillis) {
        int lacking =
                BatchLook.inPassing(
                        batch.toContiguous(), pace, nowMillis, AppendChecks::firstWithoutKey);
        if (lacking >= 0) {
            throw keyMissing(lacking);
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

    /** Its place among the records; -1: each has a key. */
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
