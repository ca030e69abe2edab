package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Map;

/**
 * Bounds the topic configs that are stored as they were written, such as the lists of throttled
 * replicas. Every node keeps them in memory, and the limits on partitions assume short values.
 * Pure.
 */
final class LongConfigValues {

    /** A shorter value is not counted, so that ordinary changes need no scan of the topics. */
    static final int SHORT_CHARS_MAX = 256;

    /**
     * The limit on the total length of long values in the cluster. It is enough to list a few
     * hundred thousand throttled partitions.
     */
    static final int CHARS_MAX = 8 << 20;

    private LongConfigValues() {}

    /**
     * Checks a change of one topic's configs. Only growth is checked, so a cluster that is over the
     * limit can shrink.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    static void check(Map<String, String> before, Map<String, String> after, MetadataImage image) {
        long added = chars(after) - chars(before);
        if (added <= 0) {
            return;
        }
        long total =
                added
                        + image.topics().values().stream()
                                .mapToLong(topic -> chars(topic.configs()))
                                .sum();
        if (total > CHARS_MAX) {
            throw new RejectedException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "The topic config values that are longer than "
                                    + SHORT_CHARS_MAX
                                    + " characters would have "
                                    + total
                                    + " characters in the cluster; the limit is "
                                    + CHARS_MAX
                                    + ". Delete the lists of throttled replicas, which kq does not"
                                    + " use.")
                    .with("limit", Integer.toString(CHARS_MAX));
        }
    }

    private static long chars(Map<String, String> configs) {
        long chars = 0;
        for (String value : configs.values()) {
            chars += value.length() > SHORT_CHARS_MAX ? value.length() : 0;
        }
        return chars;
    }
}
