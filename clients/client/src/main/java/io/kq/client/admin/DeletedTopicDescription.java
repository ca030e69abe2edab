package io.kq.client.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A deleted topic, with the details that a cluster reports from {@code metadata.version} 9 on.
 *
 * @param groupCount the number of groups whose offsets a restore brings back
 * @param lostOffsetCount the number of the topic's offsets that are missing from the object store
 * @param pointAt for a copy from a restore point, the point's time
 * @param warnings human-readable warnings about what a restore would not bring back
 */
public record DeletedTopicDescription(
        DeletedTopic topic,
        int groupCount,
        long lostOffsetCount,
        Optional<Instant> pointAt,
        List<String> warnings) {
    public DeletedTopicDescription {
        warnings = List.copyOf(warnings);
    }
}
