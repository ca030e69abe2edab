package io.kq.broker.config;

import static io.kq.broker.config.GroupConfig.DEAD_LETTER_COPY;
import static io.kq.broker.config.GroupConfig.DEAD_LETTER_TOPIC;
import static io.kq.broker.config.GroupConfig.SHARE_BACKOFF;
import static io.kq.broker.config.GroupConfig.SHARE_BACKOFF_MAX;
import static io.kq.broker.config.GroupConfig.SHARE_BACKOFF_MODE;
import static io.kq.broker.config.GroupConfig.SHARE_DELIVERY_COUNT_LIMIT;
import static io.kq.broker.config.GroupConfig.SHARE_HEARTBEAT_INTERVAL;
import static io.kq.broker.config.GroupConfig.SHARE_ISOLATION_LEVEL;
import static io.kq.broker.config.GroupConfig.SHARE_LOCK_DURATION;
import static io.kq.broker.config.GroupConfig.SHARE_OFFSET_RESET;
import static io.kq.broker.config.GroupConfig.SHARE_RECORD_LOCKS;
import static io.kq.broker.config.GroupConfig.SHARE_RENEW_ENABLE;
import static io.kq.broker.config.GroupConfig.SHARE_SESSION_TIMEOUT;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The configs in effect for one share group. Immutable.
 *
 * @param heartbeatIntervalMillis at most a third of the session timeout
 * @param recordLocksMax of one partition
 * @param deadLetters empty if the group archives the records that it gives up on
 */
public record ShareGroupConfig(
        int sessionTimeoutMillis,
        int heartbeatIntervalMillis,
        int lockDurationMillis,
        int deliveryCountLimit,
        int recordLocksMax,
        boolean readCommitted,
        boolean renewEnabled,
        OffsetReset offsetReset,
        Backoff backoff,
        Optional<DeadLetters> deadLetters) {

    /**
     * The wait before a released or expired record is delivered again.
     *
     * @param maxMillis at least {@code initialMillis}
     */
    public record Backoff(Mode mode, long initialMillis, long maxMillis) {
        /** The values of {@code share.release.backoff.mode}. */
        public enum Mode {
            OFF,
            FIXED,
            EXPONENTIAL
        }
    }

    /**
     * Where the records go that a group gives up on.
     *
     * @param copyRecord whether a dead letter has the record's key, value and headers
     * @param autoCreate whether a missing topic is created
     * @param requiredPrefix what this node requires the topic's name to start with
     */
    public record DeadLetters(
            String topic, boolean copyRecord, boolean autoCreate, String requiredPrefix) {}

    /** For a group with these stored configs, on a node with these settings. */
    public static ShareGroupConfig of(Map<String, String> configs, Settings node) {
        int session = bounded(SHARE_SESSION_TIMEOUT, configs, node);
        int heartbeat =
                Math.min(
                        bounded(SHARE_HEARTBEAT_INTERVAL, configs, node),
                        session / GroupConfig.HEARTBEATS_PER_SESSION_MIN);
        return new ShareGroupConfig(
                session,
                Math.max(1, heartbeat),
                bounded(SHARE_LOCK_DURATION, configs, node),
                bounded(SHARE_DELIVERY_COUNT_LIMIT, configs, node),
                bounded(SHARE_RECORD_LOCKS, configs, node),
                SHARE_ISOLATION_LEVEL.text(configs, node).equals("read_committed"),
                Boolean.parseBoolean(SHARE_RENEW_ENABLE.text(configs, node)),
                OffsetReset.parse(SHARE_OFFSET_RESET.text(configs, node)),
                backoff(configs, node),
                deadLetters(configs, node));
    }

    private static int bounded(GroupConfig config, Map<String, String> configs, Settings node) {
        return config.bounds().orElseThrow().clamp(config.number(configs, node), node);
    }

    private static Backoff backoff(Map<String, String> configs, Settings node) {
        int limit = node.get(ShareGroupKeys.MAX_BACKOFF);
        int initial = Math.min(SHARE_BACKOFF.number(configs, node), limit);
        int max = Math.min(SHARE_BACKOFF_MAX.number(configs, node), limit);
        String mode = SHARE_BACKOFF_MODE.text(configs, node).toUpperCase(Locale.ROOT);
        return new Backoff(Backoff.Mode.valueOf(mode), initial, Math.max(initial, max));
    }

    private static Optional<DeadLetters> deadLetters(Map<String, String> configs, Settings node) {
        String topic = DEAD_LETTER_TOPIC.text(configs, node);
        if (topic.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new DeadLetters(
                        topic,
                        Boolean.parseBoolean(DEAD_LETTER_COPY.text(configs, node)),
                        node.get(ShareGroupKeys.DEAD_LETTER_AUTO_CREATE),
                        ShareGroupKeys.deadLetterPrefix(node)));
    }
}
