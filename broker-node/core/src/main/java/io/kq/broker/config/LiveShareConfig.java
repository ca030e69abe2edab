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

import io.kq.broker.share.OffsetReset;
import io.kq.broker.share.ShareGroupConfig;
import io.kq.broker.share.ShareGroupConfig.Backoff;
import io.kq.broker.share.ShareGroupConfig.DeadLetters;
import io.kq.broker.share.codec.DeadLetterAuthor;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The current configs of one share group, parsed again only after a change. Any thread. */
public final class LiveShareConfig implements Supplier<ShareGroupConfig> {

    private record Parsed(Map<String, String> configs, Settings node, ShareGroupConfig config) {}

    private final Supplier<Map<String, String>> stored;
    private final Supplier<Settings> settings;
    private volatile @Nullable Parsed parsed;

    public LiveShareConfig(Supplier<Map<String, String>> stored, Supplier<Settings> settings) {
        this.stored = stored;
        this.settings = settings;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // settings are replaced, never changed
    public ShareGroupConfig get() {
        Map<String, String> configs = stored.get();
        Settings node = settings.get();
        Parsed known = parsed;
        if (known == null || known.node() != node || !known.configs().equals(configs)) {
            known = new Parsed(configs, node, parse(configs, node));
            parsed = known;
        }
        return known.config();
    }

    /** For a group with these stored configs, on a node with these settings. */
    public static ShareGroupConfig parse(Map<String, String> configs, Settings node) {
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
                Boolean.parseBoolean(GroupConfig.SHARE_FAIR_DELIVERY.text(configs, node)),
                OffsetReset.parse(SHARE_OFFSET_RESET.text(configs, node)),
                backoff(configs, node),
                deadLetters(configs, node),
                GroupConfig.SHARE_DELIVERY_DELAY.number(configs, node),
                GroupConfig.SHARE_ORDERING.text(configs, node).equals("key"));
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
                        ShareGroupKeys.deadLetterPrefix(node),
                        DeadLetterAuthor.of(configs)));
    }
}
