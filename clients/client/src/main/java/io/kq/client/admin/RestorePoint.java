package io.kq.client.admin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A consistent state of the cluster in its continuous backup.
 *
 * @param clusterId this cluster, or one that it was restored from
 * @param completeUntil time-based retention removes none of the point's records before this time;
 *     {@link Instant#MAX} if it never does, and empty if that is unknown
 * @param partial whether the point was incomplete when it was taken
 * @param partialTopics the incomplete topics that the caller may describe
 */
public record RestorePoint(
        Instant takenAt,
        String clusterId,
        Optional<Instant> completeUntil,
        boolean partial,
        List<String> partialTopics) {
    public RestorePoint {
        partialTopics = List.copyOf(partialTopics);
    }
}
