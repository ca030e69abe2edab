package io.kq.log;

import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.Compression;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of one partition's log: its topic's configs, or else the cluster's defaults.
 *
 * @param segmentBytes a segment is rolled before it would exceed this size
 * @param segmentAge a segment is rolled when its first record is older than this
 * @param messageBytesMax the size of the largest batch
 * @param flush how durable a write is when it is acknowledged
 * @param timestampType whether records carry the producer's time or the broker's
 * @param compacted whether the topic is compacted, so that every record needs a key
 * @param compression the compression of stored batches; empty keeps the producer's
 * @param timestampBounds the limits on a record's create time
 * @param flushInterval when to run fsyncs that no acknowledgement waits for
 * @param recordBytesMax the largest decompressed size of a record in a compressed batch
 * @param mirror present if the topic is or was mirrored from another cluster
 * @param agesByTimestamp whether record timestamps count towards a segment's age, as in Kafka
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

    /** Creates a config whose segments age by append time, with Kafka's defaults for the rest. */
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

    /** How durable a write is when it is acknowledged. */
    public enum Flush {
        /** It is in the page cache, and survives a process crash. */
        OS,
        /** It is on disk, and survives a power loss. */
        FSYNC
    }

    /** Whether records carry the producer's time or the broker's. */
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
