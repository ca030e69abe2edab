package io.kq.broker.config;

import io.kq.broker.share.QueueHolds;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Settings of share groups, under Kafka's names; part of {@link KeyCatalog#ALL}. */
public final class ShareGroupKeys {
    private static final int HOUR_MILLIS = 3_600_000;
    static final int DAY_MILLIS = 24 * HOUR_MILLIS;

    /** The default of a group config, and the limits of the values that groups may set. */
    record Bounded(ConfigKey<Integer> value, ConfigKey<Integer> min, ConfigKey<Integer> max) {
        /** The nearest value within the limits, which may have changed since it was set. */
        int clamp(int own, Settings node) {
            return Math.max(node.get(min), Math.min(own, node.get(max)));
        }

        private Stream<ConfigKey<?>> keys() {
            return Stream.of(value, min, max);
        }
    }

    static final Bounded SESSION_TIMEOUT =
            bounded(
                    "session.timeout.ms",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    45_000,
                    45_000,
                    60_000,
                    "A member of a share group is removed after this long without a heartbeat.");

    static final Bounded HEARTBEAT_INTERVAL =
            bounded(
                    "heartbeat.interval.ms",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    5_000,
                    5_000,
                    15_000,
                    "How often a member of a share group sends a heartbeat, which also brings it a"
                            + " new assignment. At most a third of its session timeout is used.");

    static final Bounded ASSIGNMENT_INTERVAL =
            bounded(
                    "assignment.interval.ms",
                    ConfigType.integer(0, Integer.MAX_VALUE),
                    1_000,
                    0,
                    15_000,
                    "Has no effect: a share group's assignment changes at once, because no member"
                            + " has to give up a partition first.");

    static final Bounded LOCK_DURATION =
            bounded(
                    "record.lock.duration.ms",
                    ConfigType.integer(100, DAY_MILLIS),
                    30_000,
                    15_000,
                    12 * HOUR_MILLIS,
                    "How long a member of a share group holds a record. Unless it acknowledges or"
                            + " renews the record in that time, the record is delivered again.");

    static final Bounded DELIVERY_COUNT_LIMIT =
            bounded(
                    "delivery.count.limit",
                    ConfigType.integer(2, 100),
                    5,
                    2,
                    10,
                    "How often a share group delivers a record before it moves the record to its"
                            + " dead-letter topic or archives it.");

    static final Bounded RECORD_LOCKS =
            bounded(
                    "partition.max.record.locks",
                    ConfigType.integer(1, 10_000),
                    2_000,
                    100,
                    4_000,
                    "How many unfinished records a share group may have in one partition.");

    private static final List<Bounded> BOUNDED =
            List.of(
                    SESSION_TIMEOUT,
                    HEARTBEAT_INTERVAL,
                    ASSIGNMENT_INTERVAL,
                    LOCK_DURATION,
                    DELIVERY_COUNT_LIMIT,
                    RECORD_LOCKS);

    static final ConfigKey<Boolean> FAIR_DELIVERY =
            ConfigKey.absent(
                            "group.share.fair.delivery.enable",
                            ConfigType.flag(),
                            "Whether share groups size each delivery by the member's pace, count a"
                                + " crash or an expired lock only against the record that caused"
                                + " it, and take late acknowledgements. With `false` they behave as"
                                + " in Kafka.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_4,
                            "[Fair delivery](../develop/queues.md#slow-jobs-crashes-and-retries) in"
                                    + " queues");

    public static final ConfigKey<Long> RETENTION_HOLD =
            ConfigKey.absent(
                            QueueHolds.SETTING,
                            ConfigType.wholeNumber(QueueHolds.OFF, Long.MAX_VALUE),
                            "How much longer than `retention.ms` a topic keeps the unfinished jobs"
                                + " of share groups that set `share.delivery.delay.ms`, and all"
                                + " records after them. Compaction waits as long. After that, and"
                                + " at `retention.bytes`, the jobs become dead letters. Where that"
                                + " is not possible, see `group.share.retention.strict.enable`."
                                + " With -1 they are removed like other records. For a topic that"
                                + " has recorded jobs strictly, -1 counts only if it is set for all"
                                + " brokers with `kq configs`.")
                    .defaultSince(
                            FeatureLevel.METADATA_0_5,
                            Long.toString(QueueHolds.DEFAULT_MILLIS),
                            new DefaultChange.Note(
                                    "-1 (none)",
                                    "7776000000 (90 days)",
                                    "[Keeps delayed"
                                        + " jobs](../develop/queues.md#retention-of-delayed-jobs)"
                                        + " beyond their topic's retention, after step 6"))
                    .appliedByReader();

    public static final ConfigKey<Boolean> STRICT_RETENTION =
            ConfigKey.absent(
                            JobHoldSettings.STRICT,
                            ConfigType.flag(),
                            "Whether a held job stays until it is finished or a dead letter. A"
                                + " partition then rejects writes at `retention.bytes`. A topic"
                                + " that has recorded jobs under `true` stays strict, and so do its"
                                + " copies. Set it for all brokers with `kq configs`: a node does"
                                + " not start with it in its own settings. Needs `metadata.version`"
                                + " 10.")
                    .asClusterWide()
                    .enabledSince(
                            ChangedDefault.STRICT_JOB_HOLDS.level(),
                            "[Never deletes a held"
                                + " job](../develop/queues.md#retention-of-delayed-jobs), after"
                                + " step 6. Needs a `group.share.retention.hold.ms` other than -1.")
                    .appliedByReader();

    public static final ConfigKey<Integer> MAX_BACKOFF =
            ConfigKey.of(
                    "group.share.max.release.backoff.ms",
                    ConfigType.integer(1, DAY_MILLIS),
                    Integer.toString(DAY_MILLIS),
                    "The longest backoff that a share group may set.");

    public static final ConfigKey<Integer> MAX_SIZE =
            ConfigKey.of(
                    "group.share.max.size",
                    ConfigType.integer(1, 1_000),
                    "200",
                    "The maximum number of members in a share group.");

    public static final ConfigKey<Integer> MAX_SESSIONS =
            ConfigKey.of(
                    "group.share.max.share.sessions",
                    ConfigType.integer(1, Integer.MAX_VALUE),
                    "2000",
                    "How many members of share groups may fetch from this node at a time.");

    public static final ConfigKey<Integer> STATE_TOPIC_PARTITIONS =
            ConfigKey.of(
                    "share.coordinator.state.topic.num.partitions",
                    ConfigType.integer(1, 1_000),
                    "12",
                    "The number of partitions with which `__share_group_state` is created.");

    public static final ConfigKey<Integer> STATE_TOPIC_REPLICAS =
            ConfigKey.of(
                    "share.coordinator.state.topic.replication.factor",
                    ConfigType.integer(1, Short.MAX_VALUE),
                    "3",
                    "Its replication factor, limited to the number of brokers. If it is not set,"
                            + " the cluster's defaults can raise it.");

    public static final ConfigKey<Integer> STATE_TOPIC_MIN_ISR =
            ConfigKey.of(
                    "share.coordinator.state.topic.min.isr",
                    ConfigType.integer(1, Short.MAX_VALUE),
                    "2",
                    "Its `min.insync.replicas`, limited to its replication factor."
                            + " If it is not set, the cluster's applies.");

    public static final ConfigKey<Integer> STATE_TOPIC_SEGMENT_BYTES =
            ConfigKey.of(
                    "share.coordinator.state.topic.segment.bytes",
                    ConfigType.integer(4_096, Integer.MAX_VALUE),
                    "16777216",
                    "Its `segment.bytes`. A new leader reads all that is not compacted yet.");

    static final ConfigKey<String> DEAD_LETTER_PREFIX =
            ConfigKey.absent(
                    "errors.deadletterqueue.topic.name.prefix",
                    ConfigType.text(),
                    "`dlq.`",
                    "What the name of a dead-letter topic must start with. An empty value allows"
                            + " any name.");

    static final ConfigKey<Boolean> DEAD_LETTER_AUTO_CREATE =
            ConfigKey.of(
                    "errors.deadletterqueue.auto.create.topics.enable",
                    ConfigType.flag(),
                    "false",
                    "Whether a share group's dead-letter topic is created when it is first"
                            + " needed.");

    static final ConfigKey<Boolean> DEAD_LETTER_COPY =
            ConfigKey.of(
                            "errors.deadletterqueue.copy.record.enable",
                            ConfigType.flag(),
                            "false",
                            "Whether a dead letter has the key, value and headers of its record,"
                                    + " and not only its position.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_4, "Copies records into their dead letters");

    /** In the order of the reference. */
    static final List<ConfigKey<?>> ALL =
            Stream.concat(
                            BOUNDED.stream().flatMap(Bounded::keys),
                            Stream.<ConfigKey<?>>of(
                                    FAIR_DELIVERY,
                                    RETENTION_HOLD,
                                    STRICT_RETENTION,
                                    MAX_BACKOFF,
                                    MAX_SIZE,
                                    MAX_SESSIONS,
                                    STATE_TOPIC_PARTITIONS,
                                    STATE_TOPIC_REPLICAS,
                                    STATE_TOPIC_MIN_ISR,
                                    STATE_TOPIC_SEGMENT_BYTES,
                                    DEAD_LETTER_PREFIX,
                                    DEAD_LETTER_AUTO_CREATE,
                                    DEAD_LETTER_COPY))
                    .toList();

    private ShareGroupKeys() {}

    private static Bounded bounded(
            String suffix, ConfigType<Integer> type, int value, int min, int max, String doc) {
        String config = "`share." + suffix + "` that a group may set.";
        return new Bounded(
                ConfigKey.of("group.share." + suffix, type, Integer.toString(value), doc),
                ConfigKey.of(
                        "group.share.min." + suffix,
                        type,
                        Integer.toString(min),
                        "The lowest " + config),
                ConfigKey.of(
                        "group.share.max." + suffix,
                        type,
                        Integer.toString(max),
                        "The highest " + config));
    }

    /** The hold in effect. There is none while a leader of an earlier release could ignore it. */
    public static long retentionHoldMillis(Settings node, MetadataImage image) {
        if (!image.cluster().supports(Capability.RETENTION_HOLDS)) {
            return QueueHolds.OFF;
        }
        return node.find(RETENTION_HOLD)
                .or(() -> RETENTION_HOLD.changedDefaultIn(image.cluster()))
                .orElse(QueueHolds.OFF);
    }

    /** The prefix that dead-letter topics need; empty if any name is allowed. */
    static String deadLetterPrefix(Settings node) {
        Settings.Setting setting = node.all().get(DEAD_LETTER_PREFIX);
        return setting == null || setting.origin() == Settings.Origin.DEFAULT
                ? "dlq."
                : setting.text();
    }

    /** A default that is outside its own limits, as a message. */
    static Optional<String> conflict(Settings node) {
        return BOUNDED.stream()
                .flatMap(one ->
                        Stream.of(
                                exceeds(one.min(), one.value(), node),
                                exceeds(one.value(), one.max(), node)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> exceeds(
            ConfigKey<Integer> low, ConfigKey<Integer> high, Settings node) {
        return node.get(low) > node.get(high)
                ? Optional.of(shown(low, node) + " is more than " + shown(high, node))
                : Optional.empty();
    }

    static String shown(ConfigKey<?> key, Settings node) {
        return key.name() + "=" + node.get(key);
    }
}
