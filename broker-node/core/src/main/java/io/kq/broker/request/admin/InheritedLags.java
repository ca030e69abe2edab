package io.kq.broker.request.admin;

import io.kq.broker.config.Settings;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.BrokerSynonyms;
import io.kq.protocol.config.TopicConfig;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a topic's minimum compaction lag does not exceed its maximum, if the topic overrides
 * one and inherits the other from a broker setting. The controller does not know those settings, so
 * it checks only topics that override both. The methods are pure functions.
 */
final class InheritedLags {

    private static final TopicConfig MIN = TopicConfig.MIN_COMPACTION_LAG_MS;
    private static final TopicConfig MAX = TopicConfig.MAX_COMPACTION_LAG_MS;

    private InheritedLags() {}

    /**
     * Validates changes to a topic with the overrides {@code before}. Empty if they change no lag.
     */
    static Optional<RejectedException> problem(
            Map<String, String> before, Map<String, Optional<String>> changes, Settings settings) {
        if (!changes.containsKey(MIN.key()) && !changes.containsKey(MAX.key())) {
            return Optional.empty();
        }
        Map<String, String> after = new HashMap<>(before);
        changes.forEach((name, value) -> after.compute(name, (key, old) -> value.orElse(null)));
        return problem(after, settings);
    }

    /** Validates a topic's overrides, whose values may have units. Empty if they are valid. */
    static Optional<RejectedException> problem(Map<String, String> overrides, Settings settings) {
        boolean setsMin = overrides.containsKey(MIN.key());
        if (setsMin == overrides.containsKey(MAX.key())) {
            return Optional.empty();
        }
        TopicConfig own = setsMin ? MIN : MAX;
        TopicConfig other = setsMin ? MAX : MIN;
        long value;
        try {
            value = own.number(overrides);
        } catch (RejectedException invalid) {
            return Optional.of(invalid);
        }
        long inherited =
                Long.parseLong(
                        TopicDefaultKeys.values(settings)
                                .getOrDefault(other, other.defaultValue()));
        if (setsMin ? value <= inherited : value >= inherited) {
            return Optional.empty();
        }
        String message =
                String.format(
                        Locale.ROOT,
                        "%s=%d is %s than the broker setting %s=%d; set %s on the topic too.",
                        own.key(),
                        value,
                        setsMin ? "more" : "less",
                        BrokerSynonyms.NAMES.get(other),
                        inherited,
                        other.key());
        return Optional.of(
                new RejectedException(ErrorCode.INVALID_CONFIG, message).with("name", own.key()));
    }
}
