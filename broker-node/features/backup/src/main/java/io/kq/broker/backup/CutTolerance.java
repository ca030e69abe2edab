package io.kq.broker.backup;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when an incomplete restore point is better than none. A brief fault only delays the next
 * point, and a lasting one must not stop the points of all other topics. One thread.
 */
final class CutTolerance {
    /** Longer than an election or a restart. */
    private static final Duration OFFLINE_GRACE = Duration.ofMinutes(2);

    /** A topic that is trimmed twice within this time is trimmed by routine. */
    private static final Duration ROUTINE = Duration.ofHours(1);

    private final Map<TopicIdPartition, Long> offlineSinceNanos = new HashMap<>();
    private final Map<String, Long> trimmedAtNanos = new HashMap<>();
    private boolean rejectedLast;

    /** Given all partitions that are unavailable now, returns those that a cut may leave out. */
    Set<TopicIdPartition> excused(
            Set<TopicIdPartition> unavailable, MetadataImage image, long nowNanos) {
        offlineSinceNanos.keySet().retainAll(unavailable);
        unavailable.forEach(id -> offlineSinceNanos.putIfAbsent(id, nowNanos));
        if (!image.cluster().supports(Capability.PARTIAL_RESTORE_POINTS)) {
            return Set.of();
        }
        return offlineSinceNanos.entrySet().stream()
                .filter(since -> nowNanos - since.getValue() >= OFFLINE_GRACE.toNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Whether to store a point that lacks records of these topics. An operator would choose it, as
     * the last before a mistake, and not get them back.
     */
    boolean accepts(List<String> trimmed, long nowNanos) {
        trimmedAtNanos.values().removeIf(at -> nowNanos - at > ROUTINE.toNanos());
        rejectedLast = !rejectedLast && !trimmedAtNanos.keySet().containsAll(trimmed);
        trimmed.forEach(topic -> trimmedAtNanos.put(topic, nowNanos));
        return !rejectedLast;
    }

    void reset() {
        offlineSinceNanos.clear();
    }
}
