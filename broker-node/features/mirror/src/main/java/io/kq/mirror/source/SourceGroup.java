package io.kq.mirror.source;

import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The positions of a group on the source.
 *
 * @param share whether it is a share group, whose positions are start offsets, or -1 before the
 *     first record
 * @param active whether it has members
 */
public record SourceGroup(
        String id, boolean share, boolean active, Map<TopicPartition, Position> positions) {

    /**
     * An offset with the committer's metadata.
     *
     * @param finished the later offsets that a share group has finished, if the source tells them
     */
    public record Position(long offset, String metadata, Optional<OffsetRanges> finished) {
        public Position(long offset, String metadata) {
            this(offset, metadata, Optional.empty());
        }
    }

    /** The same share group at these positions. */
    SourceGroup at(Map<TopicPartition, SharePosition> exact) {
        Map<TopicPartition, Position> all = new HashMap<>(positions);
        exact.forEach((partition, at) ->
                all.put(partition, new Position(at.startOffset(), "", Optional.of(at.finished()))));
        return new SourceGroup(id, share, active, all);
    }
}
