package io.kq.protocol.config;

import static java.util.Map.entry;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * Kafka's names of the broker settings that are defaults of topic configs. Those that kq had before
 * 0.3.0, such as {@code log.segment.bytes}, are not here.
 */
public final class BrokerSynonyms {

    /** In the order of the topic configs. */
    public static final Map<TopicConfig, String> NAMES =
            Collections.unmodifiableMap(new EnumMap<>(names()));

    private BrokerSynonyms() {}

    private static Map<TopicConfig, String> names() {
        return Map.ofEntries(
                entry(TopicConfig.CLEANUP_POLICY, "log.cleanup.policy"),
                entry(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO, "log.cleaner.min.cleanable.ratio"),
                entry(TopicConfig.MIN_COMPACTION_LAG_MS, "log.cleaner.min.compaction.lag.ms"),
                entry(TopicConfig.MAX_COMPACTION_LAG_MS, "log.cleaner.max.compaction.lag.ms"),
                entry(TopicConfig.DELETE_RETENTION_MS, "log.cleaner.delete.retention.ms"),
                entry(TopicConfig.SEGMENT_MS, "log.roll.ms"),
                entry(TopicConfig.MIN_INSYNC_REPLICAS, "min.insync.replicas"),
                entry(TopicConfig.FLUSH_MESSAGES, "log.flush.interval.messages"),
                entry(TopicConfig.FLUSH_MS, "log.flush.interval.ms"),
                entry(TopicConfig.COMPRESSION_TYPE, "compression.type"),
                entry(TopicConfig.COMPRESSION_GZIP_LEVEL, "compression.gzip.level"),
                entry(TopicConfig.COMPRESSION_LZ4_LEVEL, "compression.lz4.level"),
                entry(TopicConfig.COMPRESSION_ZSTD_LEVEL, "compression.zstd.level"),
                entry(TopicConfig.MESSAGE_TIMESTAMP_TYPE, "log.message.timestamp.type"),
                entry(
                        TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
                        "log.message.timestamp.before.max.ms"),
                entry(
                        TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS,
                        "log.message.timestamp.after.max.ms"),
                entry(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES, "max.decompressed.message.bytes"),
                entry(TopicConfig.SEGMENT_JITTER_MS, "log.roll.jitter.ms"),
                entry(TopicConfig.SEGMENT_INDEX_BYTES, "log.index.size.max.bytes"),
                entry(TopicConfig.INDEX_INTERVAL_BYTES, "log.index.interval.bytes"),
                entry(TopicConfig.FILE_DELETE_DELAY_MS, "log.segment.delete.delay.ms"),
                entry(TopicConfig.LOCAL_RETENTION_MS, "log.local.retention.ms"),
                entry(TopicConfig.LOCAL_RETENTION_BYTES, "log.local.retention.bytes"));
    }
}
