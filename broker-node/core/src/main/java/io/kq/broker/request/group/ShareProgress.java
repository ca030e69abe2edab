package io.kq.broker.request.group;

import io.kq.metadata.group.ShareStart;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Asks partition leaders for a share group's progress. It does not authorize. Any thread may call
 * it, and it never blocks.
 */
@FunctionalInterface
public interface ShareProgress {
    /**
     * A share group's progress in one partition. A value that is not known yet is -1.
     *
     * @param startOffset every record before it is finished
     * @param lag the records from there on that are not finished
     */
    record Position(long startOffset, int leaderEpoch, long lag) {}

    /**
     * Finds the group's position in each partition. If a leader has no state for the state epoch in
     * {@code starts}, which changes with each reset, the position is the offset in {@code starts}.
     *
     * @return the positions, without the partitions whose leader did not respond
     */
    CompletableFuture<Map<TopicIdPartition, Position>> find(
            String groupId, Map<TopicIdPartition, ShareStart> starts);

    /**
     * Like {@link #find}, and adds the finished records after each start offset if the leaders can
     * report them.
     */
    default CompletableFuture<Map<TopicIdPartition, SharePosition>> positions(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return find(groupId, starts)
                .thenApply(found -> {
                    Map<TopicIdPartition, SharePosition> positions = new HashMap<>();
                    found.forEach(
                            (id, at) -> positions.put(id, SharePosition.at(at.startOffset())));
                    return positions;
                });
    }
}
