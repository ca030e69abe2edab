package io.kq.mirror.source;

import io.kq.protocol.TopicPartition;
import java.util.Map;

/**
 * The positions of a group on the source.
 *
 * @param share whether it is a share group, whose positions are start offsets, or -1 before the
 *     first record
 * @param active whether it has members
 */
public record SourceGroup(
        String id, boolean share, boolean active, Map<TopicPartition, Position> positions) {

    /** An offset with the committer's metadata. */
    public record Position(long offset, String metadata) {}
}
