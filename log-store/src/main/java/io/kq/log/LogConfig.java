package io.kq.log;

import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.Compression;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of one partition's log, from its topic's configs over the cluster's defaults.
 *
 * @param segmentBytes a segment is rolled before it would grow over this
 * @param segmentAge a segment is rolled when its first record is older
 * @param messageBytesMax largest batch
 * @param flush what an acknowledged write has survived
 * @param timestampType whose time the records carry
 * @param compacted every record needs a key
 * @param compression what batches are stored in; empty: the producer's
 * @param timestampBounds of records with a create time
 * @param flushInterval of fsyncs that no acknowledgement waits for
 * @param recordBytesMax largest record of a compressed batch, when decompressed
 * @param mirror present if the topic is or was the copy of another cluster's
 * @param agesByTimestamp record timestamps count towards a segment's age, as in Kafka
 */
public record LogConfig(
        int segmentBytes,
        Duration segmentAge,
        int messageBytesMax,
        Flush flush,
        TimestampType timestampType,
        boolean compacted,
        Optional<Compression> compression,
        TimestampBounds timestampBounds,
        FlushInterval flushInterval,
        int recordBytesMax,
        Optional<MirroredTopic> mirror,
        boolean agesByTimestamp) {

    /** Ages by arrival, with Kafka's defaults for the remaining settings. */
    public LogConfig(
            int segmentBytes,
            Duration segmentAge,
            int messageBytesMax,
            Flush flush,
            TimestampType timestampType,
            boolean compacted) {
        this(
                segmentBytes,
                segmentAge,
                messageBytesMax,
                flush,
                timestampType,
                compacted,
                Optional.empty(),
                TimestampBounds.DEFAULT,
                FlushInterval.NEVER,
                RecordChecks.UNLIMITED_BYTES,
                Optional.empty(),
                /* agesByTimestamp= */ false);
    }

    /** What an acknowledged write has survived. */
    public enum Flush {
        /** The process: it is in the page cache. */
        OS,
        /** The machine: it is on the disk. */
        FSYNC
    }

    /** Whose time the records carry. */
    public enum TimestampType {
        CREATE_TIME,
        LOG_APPEND_TIME
    }

    /** Kafka's defaults. */
    public static LogConfig defaults() {
        return new LogConfig(
                1 << 30, Duration.ofDays(7), 1_048_588, Flush.OS, TimestampType.CREATE_TIME, false);
    }
}
