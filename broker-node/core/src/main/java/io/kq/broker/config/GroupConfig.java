package io.kq.broker.config;

import io.kq.broker.config.ShareGroupKeys.Bounded;
import io.kq.broker.share.OffsetReset;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The configs of a group, under Kafka's names. Some override a node setting. Pure. */
public enum GroupConfig {
    ASSIGNMENT_INTERVAL("consumer.assignment.interval.ms", GroupKeys.CONSUMER_ASSIGNMENT_INTERVAL),
    HEARTBEAT_INTERVAL("consumer.heartbeat.interval.ms", GroupKeys.CONSUMER_HEARTBEAT_INTERVAL),
    SESSION_TIMEOUT("consumer.session.timeout.ms", GroupKeys.CONSUMER_SESSION_TIMEOUT),
    STREAMS_SESSION_TIMEOUT("streams.session.timeout.ms", StreamsGroupKeys.SESSION_TIMEOUT),
    STREAMS_HEARTBEAT_INTERVAL(
            "streams.heartbeat.interval.ms", StreamsGroupKeys.HEARTBEAT_INTERVAL),
    STREAMS_ASSIGNMENT_INTERVAL(
            "streams.assignment.interval.ms", StreamsGroupKeys.ASSIGNMENT_INTERVAL),
    STREAMS_INITIAL_DELAY("streams.initial.rebalance.delay.ms", StreamsGroupKeys.INITIAL_DELAY),
    STREAMS_STANDBY_REPLICAS("streams.num.standby.replicas", StreamsGroupKeys.STANDBY_REPLICAS),
    SHARE_SESSION_TIMEOUT(ShareGroupKeys.SESSION_TIMEOUT),
    SHARE_HEARTBEAT_INTERVAL(ShareGroupKeys.HEARTBEAT_INTERVAL),
    SHARE_ASSIGNMENT_INTERVAL(ShareGroupKeys.ASSIGNMENT_INTERVAL),
    SHARE_LOCK_DURATION(ShareGroupKeys.LOCK_DURATION),
    SHARE_DELIVERY_COUNT_LIMIT(ShareGroupKeys.DELIVERY_COUNT_LIMIT),
    SHARE_RECORD_LOCKS(ShareGroupKeys.RECORD_LOCKS),
    SHARE_FAIR_DELIVERY("share.fair.delivery.enable", ShareGroupKeys.FAIR_DELIVERY),
    SHARE_OFFSET_RESET(
            "share.auto.offset.reset",
            new ConfigType<>("text", OffsetReset.RANGE, GroupConfig::offsetReset),
            "latest",
            "Where a share group starts in a topic that it has not consumed before. Partitions that"
                    + " are created after it subscribed start at their beginning."),
    SHARE_ISOLATION_LEVEL(
            "share.isolation.level",
            ConfigType.oneOf("read_uncommitted", "read_committed"),
            "read_uncommitted",
            "With `read_committed`, a share group skips aborted transactions and waits for open"
                    + " ones."),
    SHARE_RENEW_ENABLE(
            "share.renew.acknowledge.enable",
            ConfigType.flag(),
            "true",
            "Whether members of a share group may renew the lock on a record."),
    SHARE_BACKOFF_MODE(
            "share.release.backoff.mode",
            ConfigType.oneOf("off", "fixed", "exponential"),
            "off",
            "Whether a record waits before it is delivered again, after a release or an expired"
                    + " lock."),
    SHARE_BACKOFF(
            "share.release.backoff.ms",
            ConfigType.integer(1, ShareGroupKeys.DAY_MILLIS),
            "2000",
            "The fixed backoff, or the first exponential one."),
    SHARE_BACKOFF_MAX(
            "share.release.backoff.max.ms",
            ConfigType.integer(1, ShareGroupKeys.DAY_MILLIS),
            "60000",
            "Where an exponential backoff stops doubling. It is never below"
                    + " `share.release.backoff.ms`."),
    SHARE_DELIVERY_DELAY(
            "share.delivery.delay.ms",
            ConfigType.integer(-1, Integer.MAX_VALUE),
            "-1",
            "How long after its timestamp a record is first delivered. From 0, the header"
                    + " `kq.deliver.at` can set a later time; with -1 it is ignored."),
    SHARE_ORDERING(
            "share.ordering",
            ConfigType.oneOf("none", "key"),
            "none",
            "With `key`, a record is delivered only when the earlier ones with its key are"
                    + " finished."),
    DEAD_LETTER_TOPIC(
            "errors.deadletterqueue.topic.name",
            new ConfigType<>("text", "", GroupConfig::deadLetterTopic),
            "",
            "The topic for records that a share group rejects, or that reach its delivery limit. If"
                    + " empty, they are archived."),
    DEAD_LETTER_COPY(ShareGroupKeys.DEAD_LETTER_COPY.name(), ShareGroupKeys.DEAD_LETTER_COPY);

    /** A member must be able to lose two heartbeats. */
    static final int HEARTBEATS_PER_SESSION_MIN = 3;

    /** Kafka's default interval, which clients are tested with. */
    static final int HEARTBEAT_AS_TIMEOUT_MILLIS = 5_000;

    private static final int LOCK_MAX_MILLIS_0_3 = 60_000;

    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // a key is a constant
    private final ConfigKey<?> setting;

    @SuppressWarnings("ImmutableEnumChecker") // so are these
    private final @Nullable Bounded bounds;

    GroupConfig(String key, ConfigKey<?> setting) {
        this.key = key;
        this.setting = setting;
        this.bounds = null;
    }

    /** A config that has a default and limits among the node's settings. */
    GroupConfig(Bounded bounds) {
        this.key = bounds.value().name().substring("group.".length());
        this.setting = bounds.value();
        this.bounds = bounds;
    }

    /** A config without a node setting. */
    GroupConfig(String key, ConfigType<?> type, String defaultText, String doc) {
        this(key, ConfigKey.of(key, type, defaultText, doc));
    }

    private static String offsetReset(String text) {
        OffsetReset _ = OffsetReset.parse(text);
        return text;
    }

    private static String deadLetterTopic(String text) {
        if (text.startsWith("__")) {
            throw new IllegalArgumentException("starts with __, which is for internal topics");
        }
        if (!text.isEmpty() && TopicName.problem(text).isPresent()) {
            throw new IllegalArgumentException("is not a valid topic name");
        }
        return text;
    }

    public String key() {
        return key;
    }

    /** Declares the type and the default: the node setting that this overrides, if it has one. */
    public ConfigKey<?> setting() {
        return setting;
    }

    Optional<Bounded> bounds() {
        return Optional.ofNullable(bounds);
    }

    /** The lowest {@code metadata.version} at which every node applies it. */
    public int appliedFrom() {
        if (this == SHARE_FAIR_DELIVERY || this == SHARE_DELIVERY_DELAY || this == SHARE_ORDERING) {
            return Capability.JOB_SCHEDULING.level();
        }
        if (key.startsWith("streams.")) {
            return Capability.STREAMS_GROUPS.level();
        }
        return key.startsWith("consumer.")
                ? Capability.GROUP_CONFIGS.level()
                : Capability.SHARE_GROUPS.level();
    }

    public static Optional<GroupConfig> of(String key) {
        return Arrays.stream(values()).filter(config -> config.key.equals(key)).findFirst();
    }

    /**
     * The config of that name.
     *
     * @throws RejectedException UNKNOWN_CONFIG
     */
    public static GroupConfig require(String key) {
        return of(key).orElseThrow(() -> unknown(key));
    }

    private static RejectedException unknown(String key) {
        String known =
                Arrays.stream(values()).map(GroupConfig::key).collect(Collectors.joining(", "));
        return new RejectedException(
                        ErrorCode.UNKNOWN_CONFIG,
                        "kq has no group config '" + key + "'. It has " + known + ".")
                .with("name", key);
    }

    /**
     * The value as it is stored.
     *
     * @throws RejectedException INVALID_CONFIG
     */
    public String normalize(String text) {
        try {
            return setting.type().parser().apply(text.strip()).toString();
        } catch (IllegalArgumentException e) {
            throw invalid(key + "=" + text + " " + e.getMessage() + ".");
        }
    }

    /** The value for a group with these stored configs. */
    String text(Map<String, String> configs, Settings node) {
        String own = configs.get(key);
        return own != null
                ? own
                : node.find(setting).map(Object::toString).orElse(setting.defaultText());
    }

    /** The same for a config that is a number. */
    public int number(Map<String, String> configs, Settings node) {
        return Integer.parseInt(text(configs, node));
    }

    /**
     * Checks a {@linkplain #normalize normalized} value against the node's limits.
     *
     * @throws RejectedException INVALID_CONFIG
     */
    public void requireAllowed(String value, Settings node) {
        if (bounds != null) {
            if (Integer.parseInt(value) < node.get(bounds.min())) {
                throw beyond(value, "less", bounds.min(), node);
            }
            requireAtMost(value, bounds.max(), node);
        } else if (this == SHARE_BACKOFF || this == SHARE_BACKOFF_MAX) {
            requireAtMost(value, ShareGroupKeys.MAX_BACKOFF, node);
        } else if (this == DEAD_LETTER_TOPIC && !value.isEmpty()) {
            String prefix = ShareGroupKeys.deadLetterPrefix(node);
            if (!value.startsWith(prefix)) {
                throw invalid(
                        key
                                + "="
                                + value
                                + " does not start with "
                                + ShareGroupKeys.DEAD_LETTER_PREFIX.name()
                                + "="
                                + prefix);
            }
        }
    }

    /** Rejects a lock that a node of 0.3.0, whose default maximum is lower, would shorten. */
    public void requireApplied(String value, Settings node, int metadataVersion) {
        Settings.Setting max = node.all().get(ShareGroupKeys.LOCK_DURATION.max());
        if (this == SHARE_LOCK_DURATION
                && Integer.parseInt(value) > LOCK_MAX_MILLIS_0_3
                && (max == null || max.origin() == Settings.Origin.DEFAULT)) {
            Capability.LONG_LOCKS.require(metadataVersion, key + "=" + value);
        }
    }

    private void requireAtMost(String value, ConfigKey<Integer> max, Settings node) {
        if (Integer.parseInt(value) > node.get(max)) {
            throw beyond(value, "more", max, node);
        }
    }

    private RejectedException beyond(String value, String side, ConfigKey<?> limit, Settings node) {
        return invalid(
                key
                        + "="
                        + value
                        + " is "
                        + side
                        + " than the node setting "
                        + ShareGroupKeys.shown(limit, node)
                        + ".");
    }

    /** The heartbeat interval in effect, which a short session timeout limits. */
    public static int heartbeatMillis(Map<String, String> configs, Settings node) {
        return Math.min(
                HEARTBEAT_INTERVAL.number(configs, node),
                SESSION_TIMEOUT.number(configs, node) / HEARTBEATS_PER_SESSION_MIN);
    }

    /** The same for a client that may use it as a timeout, for which the default is too short. */
    public static int heartbeatMillisAsTimeout(Map<String, String> configs, Settings node) {
        Settings.Setting setting = node.all().get(HEARTBEAT_INTERVAL.setting);
        if (configs.containsKey(HEARTBEAT_INTERVAL.key)
                || (setting != null && setting.origin() != Settings.Origin.DEFAULT)) {
            return heartbeatMillis(configs, node);
        }
        return Math.min(
                HEARTBEAT_AS_TIMEOUT_MILLIS,
                SESSION_TIMEOUT.number(configs, node) / HEARTBEATS_PER_SESSION_MIN);
    }

    /**
     * Rejects a group's own heartbeat interval if it would not take effect.
     *
     * @throws RejectedException INVALID_CONFIG
     */
    public static void requireConsistent(Map<String, String> configs, Settings node) {
        HEARTBEAT_INTERVAL.requireWithin(SESSION_TIMEOUT, configs, node);
        STREAMS_HEARTBEAT_INTERVAL.requireWithin(STREAMS_SESSION_TIMEOUT, configs, node);
    }

    private void requireWithin(GroupConfig session, Map<String, String> configs, Settings node) {
        int interval = number(configs, node);
        if (configs.containsKey(key)
                && interval > session.number(configs, node) / HEARTBEATS_PER_SESSION_MIN) {
            throw invalid(
                    key
                            + "="
                            + interval
                            + " is more than a third of "
                            + session.key
                            + "="
                            + session.number(configs, node)
                            + ".");
        }
    }

    private RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_CONFIG, message).with("name", key);
    }
}
