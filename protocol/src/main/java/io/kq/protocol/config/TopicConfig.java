package io.kq.protocol.config;

import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configs that a topic can have: Kafka's names, with Kafka's defaults unless the doc string
 * says otherwise. Keys of Kafka that kq has no use for are known too, so that tools which set them
 * work ({@link Effect#INERT}); where ignoring a value would break what its setter counts on, only
 * the default is taken ({@link Effect#FIXED}). Immutable, any thread.
 */
public enum TopicConfig {
    CLEANUP_POLICY(
            "cleanup.policy",
            ValueRule.someOf("delete", "compact"),
            "delete",
            Effect.APPLIED,
            "The cleanup policy for old records. `delete`: retention deletes whole segments."
                    + " `compact`: a record is removed once a later record has the same key; every"
                    + " record needs a key. `compact,delete`: both."),
    RETENTION_MS(
            "retention.ms",
            ValueRule.duration(-1, Long.MAX_VALUE),
            "604800000",
            Effect.APPLIED,
            "How long records are retained. A segment is deleted when its newest record is older"
                    + " than this. -1: forever."),
    RETENTION_BYTES(
            "retention.bytes",
            ValueRule.size(Long.MIN_VALUE, Long.MAX_VALUE),
            "-1",
            Effect.APPLIED,
            "How many bytes of a partition are retained. The oldest segments are deleted as long as"
                    + " at least this much remains. Negative: unlimited."),
    MIN_CLEANABLE_DIRTY_RATIO(
            "min.cleanable.dirty.ratio",
            ValueRule.ratio(),
            "0.5",
            Effect.APPLIED,
            "With `compact`: compaction runs when more than this fraction of a partition's bytes"
                    + " was written since the last compaction."),
    MIN_COMPACTION_LAG_MS(
            "min.compaction.lag.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "0",
            Effect.APPLIED,
            "With `compact`: a record younger than this is not removed."),
    MAX_COMPACTION_LAG_MS(
            "max.compaction.lag.ms",
            ValueRule.duration(1, Long.MAX_VALUE),
            "9223372036854775807",
            Effect.APPLIED,
            "With `compact`: compaction runs regardless of min.cleanable.dirty.ratio when the"
                + " oldest uncompacted record is older than this. Segments are also rolled at this"
                + " age."),
    DELETE_RETENTION_MS(
            "delete.retention.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "86400000",
            Effect.APPLIED,
            "With `compact`: how long a tombstone (a record with a null value) is retained after it"
                    + " is first compacted, so that consumers see the deletion."),
    SEGMENT_BYTES(
            "segment.bytes",
            ValueRule.size(4096, Integer.MAX_VALUE),
            "1073741824",
            Effect.APPLIED,
            "The size at which a segment file is rolled. Retention deletes whole segments."),
    SEGMENT_MS(
            "segment.ms",
            ValueRule.duration(1, Long.MAX_VALUE),
            "604800000",
            Effect.APPLIED,
            "A write begins a new segment file if its timestamp or its arrival is this much later"
                    + " than that of the file's first batch."),
    MAX_MESSAGE_BYTES(
            "max.message.bytes",
            ValueRule.size(0, Integer.MAX_VALUE),
            "1048588",
            Effect.APPLIED,
            "The maximum size of a record batch, after compression. Above 50 MiB it acts as 50 MiB."
                    + " Over gRPC, a batch above 4 MiB needs the packed format and the Produce"
                    + " stream."),
    MAX_DECOMPRESSED_MESSAGE_BYTES(
            "max.decompressed.message.bytes",
            ValueRule.size(1, Integer.MAX_VALUE - 8),
            "2147483639",
            Effect.APPLIED,
            "A producer's compressed batch is rejected if one of its records is larger than this"
                    + " when decompressed. Stored records are not affected."),

    MIN_INSYNC_REPLICAS(
            "min.insync.replicas",
            ValueRule.number(1, Integer.MAX_VALUE),
            "1",
            Effect.APPLIED,
            "The minimum number of in-sync replicas, including the leader, below which writes are"
                    + " rejected. Without a cluster default: 2 for three or more replicas."),
    FLUSH(
            "flush",
            ValueRule.choice("os", "fsync"),
            "os",
            Effect.APPLIED,
            "Specific to kq. The durability of an acknowledged write on each in-sync replica. `os`:"
                + " in the page cache, survives a process crash. `fsync`: on disk, survives a power"
                + " failure."),
    FLUSH_MESSAGES(
            "flush.messages",
            ValueRule.number(1, Long.MAX_VALUE),
            "9223372036854775807",
            Effect.APPLIED,
            "Each replica starts an fsync after this many records. Acknowledgements wait for it"
                    + " only if this is 1, which equals `flush=fsync`."),
    FLUSH_MS(
            "flush.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "9223372036854775807",
            Effect.APPLIED,
            "Each replica starts an fsync this long after a record was appended. Acknowledgements"
                    + " wait for it only if this is 0, which equals `flush=fsync`."),
    COMPRESSION_TYPE(
            "compression.type",
            ValueRule.choice("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
            "producer",
            Effect.APPLIED,
            "The codec of stored batches. `producer`: as they were sent. Otherwise the leader"
                    + " recompresses each batch that has another codec."),
    COMPRESSION_GZIP_LEVEL(
            "compression.gzip.level",
            ValueRule.number(-1, 9),
            "-1",
            Effect.APPLIED,
            "The level at which the leader recompresses with `compression.type=gzip`."),
    COMPRESSION_LZ4_LEVEL(
            "compression.lz4.level",
            ValueRule.number(1, 17),
            "9",
            Effect.APPLIED,
            "The same for `lz4`. The default selects the fast compressor, any other level LZ4 HC."),
    COMPRESSION_ZSTD_LEVEL(
            "compression.zstd.level",
            ValueRule.number(-131072, 22),
            "3",
            Effect.APPLIED,
            "The same for `zstd`."),
    MESSAGE_TIMESTAMP_TYPE(
            "message.timestamp.type",
            ValueRule.choice("CreateTime", "LogAppendTime"),
            "CreateTime",
            Effect.APPLIED,
            "Whether a record's timestamp is the producer's create time or the leader's log append"
                    + " time."),
    MESSAGE_TIMESTAMP_BEFORE_MAX_MS(
            "message.timestamp.before.max.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "9223372036854775807",
            Effect.APPLIED,
            "With `CreateTime`: a batch is rejected if a record's timestamp is more than this"
                    + " before the leader's clock."),
    MESSAGE_TIMESTAMP_AFTER_MAX_MS(
            "message.timestamp.after.max.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "3600000",
            Effect.APPLIED,
            "With `CreateTime`: a batch is rejected if a record's timestamp is more than this after"
                    + " the leader's clock."),

    VALUE_SCHEMA_VALIDATION(
            "value.schema.validation",
            ValueRule.choice("none", "id", "payload"),
            "none",
            Effect.APPLIED,
            "Specific to kq. `id`: each record value must start with the id of a schema in its"
                    + " subject. `payload`: it must also match that schema. Null values pass."),
    KEY_SCHEMA_VALIDATION(
            "key.schema.validation",
            ValueRule.choice("none", "id", "payload"),
            "none",
            Effect.APPLIED,
            "The same for record keys."),
    VALUE_SUBJECT_NAME_STRATEGY(
            "value.subject.name.strategy",
            ValueRule.choice("topic", "record", "topic_record"),
            "topic",
            Effect.APPLIED,
            "Specific to kq. The subject that validation requires. `topic`: TOPIC-value. `record`:"
                    + " the qualified name of the value's type. `topic_record`: TOPIC-TYPE."),
    KEY_SUBJECT_NAME_STRATEGY(
            "key.subject.name.strategy",
            ValueRule.choice("topic", "record", "topic_record"),
            "topic",
            Effect.APPLIED,
            "The same for record keys, where `topic` means TOPIC-key."),
    DEAD_LETTER_ENABLE(
            "errors.deadletterqueue.group.enable",
            ValueRule.bool(),
            "false",
            Effect.APPLIED,
            "Whether share groups may use this topic for their dead letters. Brokers write those"
                    + " without checking ACLs."),
    SHARE_RETENTION_HOLD_MS(
            "share.retention.hold.ms",
            ValueRule.duration(-2, Long.MAX_VALUE),
            "-2",
            Effect.APPLIED,
            "Specific to kq. The topic's own `group.share.retention.hold.ms`. -1: retention and"
                    + " compaction wait for no job. -2: as the node setting."),
    SHARE_RETENTION_HOLDERS(
            "share.retention.holders",
            ValueRule.jobHolders(),
            "",
            Effect.APPLIED,
            "Specific to kq, and maintained by the brokers. Records that the topic has delayed"
                    + " jobs, and which share groups read them."),
    UNCLEAN_LEADER_ELECTION_ENABLE(
            "unclean.leader.election.enable",
            ValueRule.bool(),
            "false",
            Effect.APPLIED,
            "Whether the controller elects an out-of-sync replica when a partition has no other"
                    + " candidate. The partition then loses the acknowledged records that the"
                    + " replica lacks. If `false`, only an operator can start such an election."),

    REMOTE_STORAGE_ENABLE(
            "remote.storage.enable",
            ValueRule.bool(),
            "false",
            Effect.APPLIED,
            "Whether records are uploaded to the store at `remote.storage.url`, so that brokers"
                    + " keep only the newest. Not for topics that are or were compacted."),
    LOCAL_RETENTION_MS(
            "local.retention.ms",
            ValueRule.duration(-2, Long.MAX_VALUE),
            "-2",
            Effect.APPLIED,
            "With tiering: how long uploaded records also stay on the brokers. -2: as"
                    + " `retention.ms`, which it cannot exceed."),
    LOCAL_RETENTION_BYTES(
            "local.retention.bytes",
            ValueRule.size(-2, Long.MAX_VALUE),
            "-2",
            Effect.APPLIED,
            "With tiering: how many bytes of a partition stay on each broker. -2: as"
                    + " `retention.bytes`, which it cannot exceed."),
    REMOTE_LOG_COPY_DISABLE(
            "remote.log.copy.disable",
            ValueRule.bool(),
            "false",
            Effect.APPLIED,
            "With tiering: nothing more is uploaded, and uploaded records stay readable. Local"
                    + " retention must then equal total retention."),
    REMOTE_LOG_DELETE_ON_DISABLE(
            "remote.log.delete.on.disable",
            ValueRule.bool(),
            "false",
            Effect.APPLIED,
            "Must be `true` to turn `remote.storage.enable` off, which deletes the records that are"
                    + " only in the store."),
    REMOTE_BACKUP_ENABLE(
            "remote.backup.enable",
            ValueRule.bool(),
            "true",
            Effect.APPLIED,
            "`false` leaves the topic out of the continuous backup, and deletes its copy in the"
                    + " store. It has no effect on a tiered topic, or without the broker setting of"
                    + " this name."),

    LEADER_REPLICATION_THROTTLED_REPLICAS(
            "leader.replication.throttled.replicas",
            ValueRule.list(),
            "",
            Effect.INERT,
            "Each node has one replication throttle for all topics: the setting"
                    + " replication.catchup.rate."),
    FOLLOWER_REPLICATION_THROTTLED_REPLICAS(
            "follower.replication.throttled.replicas",
            ValueRule.list(),
            "",
            Effect.INERT,
            "Each node has one replication throttle for all topics: the setting"
                    + " replication.catchup.rate."),
    REMOTE_COPY_LAG_MS(
            "remote.copy.lag.ms",
            ValueRule.duration(-1, Long.MAX_VALUE),
            "0",
            Effect.INERT,
            "Uploads are not delayed, because they also serve as the topic's backup."),

    REMOTE_COPY_LAG_BYTES(
            "remote.copy.lag.bytes",
            ValueRule.size(-1, Long.MAX_VALUE),
            "-1",
            Effect.INERT,
            "Uploads are not delayed, because they also serve as the topic's backup."),

    SEGMENT_JITTER_MS(
            "segment.jitter.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "0",
            Effect.INERT,
            "Rolling a segment is cheap, so it needs no jitter."),
    SEGMENT_INDEX_BYTES(
            "segment.index.bytes",
            ValueRule.size(4, Integer.MAX_VALUE),
            "10485760",
            Effect.INERT,
            "One index serves all partitions of a node; there are no index files per segment."),
    INDEX_INTERVAL_BYTES(
            "index.interval.bytes",
            ValueRule.size(0, Integer.MAX_VALUE),
            "4096",
            Effect.INERT,
            "The index chooses its own density."),
    PREALLOCATE(
            "preallocate",
            ValueRule.bool(),
            "false",
            Effect.INERT,
            "Preallocation is controlled by the node, not per topic."),
    FILE_DELETE_DELAY_MS(
            "file.delete.delay.ms",
            ValueRule.duration(0, Long.MAX_VALUE),
            "60000",
            Effect.INERT,
            "Files are deleted as soon as their last read finishes."),
    MESSAGE_DOWNCONVERSION_ENABLE(
            "message.downconversion.enable",
            ValueRule.bool(),
            "true",
            Effect.INERT,
            "There is only one batch format, so nothing is converted. It has no effect in Kafka 4"
                    + " either.");

    /** What a value does. */
    public enum Effect {
        /** It is obeyed. */
        APPLIED,
        /** Any legal value is kept and shown, and changes nothing. */
        INERT,
        /** Only the default is taken: kq does not do what another value asks for. */
        FIXED
    }

    private final String key;
    private final ValueRule rule;
    private final String defaultValue;
    private final Effect effect;
    private final String doc;

    TopicConfig(String key, ValueRule rule, String defaultValue, Effect effect, String doc) {
        this.key = key;
        this.rule = rule;
        this.defaultValue = defaultValue;
        this.effect = effect;
        this.doc = doc;
    }

    /** The name, for example {@code retention.ms}. */
    public String key() {
        return key;
    }

    /** The value of a topic that sets none, in plain form. */
    public String defaultValue() {
        return defaultValue;
    }

    public Effect effect() {
        return effect;
    }

    /** What it means, for people; Markdown. */
    public String doc() {
        return doc;
    }

    /** The kind of value, a word for documentation: number, size, duration, ... */
    public String type() {
        return rule.type().word();
    }

    /** The allowed values, for documentation. */
    public String range() {
        return effect == Effect.FIXED ? "the default only" : rule.range();
    }

    /** The config of this name. */
    public static Optional<TopicConfig> of(String key) {
        return Arrays.stream(values()).filter(c -> c.key.equals(key)).findFirst();
    }

    /**
     * The same.
     *
     * @throws RejectedException UNKNOWN_CONFIG (metadata {@code name}, {@code suggestion} if one is
     *     near)
     */
    public static TopicConfig require(String key) {
        return of(key).orElseThrow(() -> TopicConfigErrors.unknown(key));
    }

    /**
     * Checks configs that someone wants to set.
     *
     * @throws RejectedException UNKNOWN_CONFIG (metadata {@code name}, {@code suggestion} if one is
     *     near) or INVALID_CONFIG (metadata {@code name}, {@code value}); definite
     */
    public static void checkAll(Map<String, String> configs) {
        normalizeAll(configs);
    }

    /**
     * The same configs in Kafka's plain form, {@code 7d} becoming {@code 604800000}: what is stored
     * and shown. Refuses as {@link #checkAll}.
     */
    public static SortedMap<String, String> normalizeAll(Map<String, String> configs) {
        SortedMap<String, String> normalized = new TreeMap<>();
        for (Map.Entry<String, String> config : new TreeMap<>(configs).entrySet()) {
            TopicConfig known = require(config.getKey());
            normalized.put(known.key, known.normalize(config.getValue()));
        }
        return normalized;
    }

    /**
     * One value in plain form.
     *
     * @throws RejectedException INVALID_CONFIG
     */
    public String normalize(String value) {
        String plain;
        try {
            plain = rule.normalize(value);
        } catch (IllegalArgumentException e) {
            throw invalid(value, String.valueOf(e.getMessage()));
        }
        if (effect == Effect.FIXED && !plain.equals(defaultValue)) {
            throw invalid(value, "only " + shown(defaultValue) + " is supported. " + doc);
        }
        return plain;
    }

    /**
     * In-sync replicas without which a partition takes no writes. Unless set: 2 of three and more
     * replicas, 1 below, so that one broker may be down without the partition standing still.
     *
     * @param replicas how many the partition has, without those that are only being added
     */
    public static int minInsyncReplicas(Map<String, String> configs, int replicas) {
        if (configs.containsKey(MIN_INSYNC_REPLICAS.key)) {
            return (int) MIN_INSYNC_REPLICAS.number(configs);
        }
        return replicas >= 3 ? 2 : 1;
    }

    /** What whoever sets {@code configs} should hear, for people: values that change nothing. */
    public static List<String> warnings(Map<String, String> configs) {
        List<String> warnings = new ArrayList<>();
        for (TopicConfig config : values()) {
            String value = configs.get(config.key);
            if (value == null || config.normalize(value).equals(config.defaultValue)) {
                continue;
            }
            if (config.effect == Effect.INERT) {
                warnings.add(config.key + " is stored and changes nothing. " + config.doc);
            }
        }
        return warnings;
    }

    /** Whether {@code word} is among the words that {@code configs} give, or the default. */
    public boolean includes(Map<String, String> configs, String word) {
        return List.of(text(configs).split(",", -1)).contains(word);
    }

    /** The share that {@code configs} give, or the default: 0 to 1. */
    public double share(Map<String, String> configs) {
        return Double.parseDouble(text(configs));
    }

    /** The number that {@code configs} give, or the default: bytes, milliseconds or a count. */
    public long number(Map<String, String> configs) {
        return Long.parseLong(text(configs));
    }

    /** The text that {@code configs} give, in plain form, or the default. */
    public String text(Map<String, String> configs) {
        String value = configs.get(key);
        return value == null ? defaultValue : normalize(value);
    }

    /** The duration that {@code configs} give, or the default; negative means without end. */
    public Duration duration(Map<String, String> configs) {
        return Duration.ofMillis(number(configs));
    }

    /** The yes or no that {@code configs} give, or the default. */
    public boolean flag(Map<String, String> configs) {
        return Boolean.parseBoolean(text(configs));
    }

    private RejectedException invalid(String value, String why) {
        String hint = rule.choices().size() == 1 ? ". " + doc : "";
        return TopicConfigErrors.invalid(key, value, why + hint);
    }

    private static String shown(String value) {
        return value.isEmpty() ? "an empty value" : value;
    }

    @Override
    public String toString() {
        return key;
    }
}
