package io.kq.broker.partition;

import io.kq.log.FlushInterval;
import io.kq.log.LogConfig;
import io.kq.log.LogConfig.Flush;
import io.kq.log.LogConfig.TimestampType;
import io.kq.log.TimestampBounds;
import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.ChangedDefault;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.Compression;
import io.kq.protocol.record.CompressionCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the effective configs of a topic: its own values, and otherwise this node's defaults. An
 * internal topic ignores the node's defaults, which are chosen for applications.
 *
 * @param defaults this node's defaults as text; a config that is missing has its built-in default
 */
public record TopicSettings(Map<TopicConfig, String> defaults) {

    /** The settings of a node that sets no defaults. */
    public static final TopicSettings BUILT_IN = new TopicSettings(Map.of());

    /**
     * The value of {@code local.retention.ms} or {@code local.retention.bytes} that means "the same
     * as the total retention".
     */
    private static final long SAME_AS_TOTAL = -2;

    public TopicSettings {
        defaults = Map.copyOf(defaults);
    }

    /** Whether {@code word} is the value in effect, or an element of it. */
    public boolean includes(TopicConfig config, TopicImage topic, String word) {
        return List.of(text(config, topic).split(",", -1)).contains(word);
    }

    private String text(TopicConfig config, TopicImage topic) {
        // A tiered topic ignores the node's default cleanup.policy, which could otherwise compact
        // records that are being uploaded.
        boolean ownPolicy = config == TopicConfig.CLEANUP_POLICY && topic.isTiered();
        return topic.internal() || ownPolicy || topic.configs().containsKey(config.key())
                ? config.text(topic.configs())
                : defaults.getOrDefault(config, config.defaultValue());
    }

    /** The value in effect. */
    public long number(TopicConfig config, TopicImage topic) {
        return Long.parseLong(text(config, topic));
    }

    /** Whether the topic's writes are acknowledged only once they are on the disks. */
    public boolean syncsEachWrite(TopicImage topic) {
        return flushInterval(topic).isEveryAppend() || includes(TopicConfig.FLUSH, topic, "fsync");
    }

    private FlushInterval flushInterval(TopicImage topic) {
        return new FlushInterval(
                number(TopicConfig.FLUSH_MESSAGES, topic), number(TopicConfig.FLUSH_MS, topic));
    }

    LogConfig logConfig(TopicImage topic, MetadataImage image) {
        // Rolling by timestamps lets retention delete backdated records earlier.
        boolean agesByTimestamp =
                image.cluster().hasDefault(ChangedDefault.SEGMENT_AGE_BY_TIMESTAMP);
        long messageBytesMax = number(TopicConfig.MAX_MESSAGE_BYTES, topic);
        return new LogConfig(
                (int) number(TopicConfig.SEGMENT_BYTES, topic),
                Duration.ofMillis(segmentAgeMillis(topic)),
                (int) Math.min(messageBytesMax, MessageLimits.BATCH_BYTES_MAX),
                syncsEachWrite(topic) ? Flush.FSYNC : Flush.OS,
                includes(TopicConfig.MESSAGE_TIMESTAMP_TYPE, topic, "LogAppendTime")
                        ? TimestampType.LOG_APPEND_TIME
                        : TimestampType.CREATE_TIME,
                isCompacted(topic),
                compression(topic),
                new TimestampBounds(
                        number(TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS, topic),
                        number(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS, topic)),
                flushInterval(topic),
                (int) number(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES, topic),
                topic.mirror(),
                agesByTimestamp);
    }

    /** The topic's compression; empty for {@code compression.type=producer}. */
    private Optional<Compression> compression(TopicImage topic) {
        String type = text(TopicConfig.COMPRESSION_TYPE, topic);
        Optional<CompressionCodec> codec =
                type.equals("uncompressed")
                        ? Optional.of(CompressionCodec.NONE)
                        : CompressionCodec.ofName(type);
        return codec.map(named -> new Compression(named, (int) level(named, topic)));
    }

    private long level(CompressionCodec codec, TopicImage topic) {
        return switch (codec) {
            case NONE, SNAPPY -> 0;
            case GZIP -> number(TopicConfig.COMPRESSION_GZIP_LEVEL, topic);
            case LZ4 -> number(TopicConfig.COMPRESSION_LZ4_LEVEL, topic);
            case ZSTD -> number(TopicConfig.COMPRESSION_ZSTD_LEVEL, topic);
        };
    }

    private boolean isCompacted(TopicImage topic) {
        return includes(TopicConfig.CLEANUP_POLICY, topic, "compact");
    }

    /**
     * The age at which a segment is rolled. For a compacted topic it is at most {@code
     * max.compaction.lag.ms}, because the active segment is never compacted.
     */
    private long segmentAgeMillis(TopicImage topic) {
        long age = number(TopicConfig.SEGMENT_MS, topic);
        return isCompacted(topic)
                ? Math.min(age, number(TopicConfig.MAX_COMPACTION_LAG_MS, topic))
                : age;
    }

    /** The topic's compaction policy; empty if it is not compacted. */
    Optional<CompactionPolicy> compaction(TopicImage topic) {
        return isCompacted(topic)
                ? Optional.of(
                        new CompactionPolicy(
                                Double.parseDouble(
                                        text(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO, topic)),
                                number(TopicConfig.MIN_COMPACTION_LAG_MS, topic),
                                number(TopicConfig.MAX_COMPACTION_LAG_MS, topic),
                                number(TopicConfig.DELETE_RETENTION_MS, topic),
                                number(TopicConfig.SEGMENT_BYTES, topic),
                                segmentAgeMillis(topic)))
                : Optional.empty();
    }

    /** How long and up to which size a tiered topic's uploaded records stay on the brokers too. */
    RetentionPolicy localRetention(TopicImage topic) {
        RetentionPolicy total = retention(topic);
        if (includes(TopicConfig.REMOTE_LOG_COPY_DISABLE, topic, "true")) {
            return total;
        }
        long millis = number(TopicConfig.LOCAL_RETENTION_MS, topic);
        long bytes = number(TopicConfig.LOCAL_RETENTION_BYTES, topic);
        return new RetentionPolicy(
                millis == SAME_AS_TOTAL ? total.retentionMillis() : millis,
                bytes == SAME_AS_TOTAL ? total.retentionBytes() : bytes);
    }

    /** How long and up to which size the topic's records are kept. */
    public RetentionPolicy retention(TopicImage topic) {
        if (topic.mirror().filter(MirroredTopic::followsLogStart).isPresent()) {
            return RetentionPolicy.keepAll();
        }
        return includes(TopicConfig.CLEANUP_POLICY, topic, "delete")
                ? new RetentionPolicy(
                        number(TopicConfig.RETENTION_MS, topic),
                        number(TopicConfig.RETENTION_BYTES, topic))
                : RetentionPolicy.keepAll();
    }
}
