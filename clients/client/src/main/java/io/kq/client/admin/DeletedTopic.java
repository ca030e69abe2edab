package io.kq.client.admin;

import java.time.Instant;
import java.util.UUID;

/**
 * A deleted topic whose records are still in the object store.
 *
 * @param purgeAt the time until which it can be restored
 * @param offsetCount includes the offsets of transaction markers and compacted records
 */
public record DeletedTopic(
        String name,
        UUID topicId,
        int partitionCount,
        int replicationFactor,
        Instant deletedAt,
        Instant purgeAt,
        long offsetCount,
        long sizeBytes) {}
