package io.kq.metadata.coordinator;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardRecord;
import java.util.List;

/**
 * A change to the membership of one consumer group. All such operations on a group in one batch are
 * merged into one change with one target assignment (rule 3), so two hundred members that join at
 * once cost one assignment. Implementations change nothing but the given {@link GroupChange}.
 *
 * @param <R> the response, which is sent once the batch is applied
 */
public interface GroupOperation<R> {

    String groupId();

    /**
     * Adds this operation to the group's pending change.
     *
     * @throws io.kq.protocol.RejectedException if the operation is rejected; it has then added
     *     nothing
     */
    void addTo(GroupChange change);

    /**
     * Checks the group's type. The operation sees a group of another type as an empty one.
     *
     * @throws io.kq.protocol.RejectedException the operation does not apply to this group
     */
    default void requireCompatible(Group group) {}

    /** Whether it may add a member or a subscription to {@code group}, and so take more memory. */
    default boolean mayGrow(ConsumerGroup group) {
        return false;
    }

    /** Additional records to write with the membership change. */
    default List<ShardRecord> additionalRecords(GroupImage known) {
        return List.of();
    }

    /** Builds the response from the group after the merged change. */
    R reply(ConsumerGroup after);
}
