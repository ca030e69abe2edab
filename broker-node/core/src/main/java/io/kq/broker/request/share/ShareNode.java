package io.kq.broker.request.share;

import io.kq.broker.share.MemberReservation;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.UnsentRecords;
import io.kq.broker.share.state.StateCommand;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The calls that nodes make to each other for share groups. The methods do not authorize their
 * caller. Thread-safe; never blocks.
 */
public interface ShareNode {

    /**
     * Applies commands to the stored share state, with {@link StatePartition#apply}. The node must
     * lead this partition of the state topic.
     */
    CompletableFuture<List<StateCommand.Result>> apply(
            int statePartition, List<StateCommand> commands);

    /** Returns the group's backlog in each partition. The node must lead them. */
    CompletableFuture<Map<TopicIdPartition, ShareDescription>> describe(
            String groupId, Map<TopicIdPartition, ShareStart> starts);

    /**
     * Returns the group's position in each partition, and leaves out those that the node cannot
     * read.
     */
    CompletableFuture<Map<TopicIdPartition, SharePosition>> positions(
            String groupId, Map<TopicIdPartition, ShareStart> starts);

    /**
     * Appends dead letters to a partition that the node leads. Completes when the batch is
     * committed.
     */
    CompletableFuture<Void> appendDeadLetters(TopicPartition partition, ByteBuffer batch);

    /**
     * Returns the backlogs as {@link #describe} does, and then ends all backoffs in those
     * partitions.
     */
    CompletableFuture<Map<TopicIdPartition, ShareDescription>> endBackoffs(
            String groupId, Map<TopicIdPartition, ShareStart> starts);

    /**
     * Drops the locks that a previous leader stored for records that it never sent. The node must
     * lead their partition.
     */
    CompletableFuture<Void> returnUnsent(UnsentRecords unsent);

    /**
     * Pauses this node's deliveries to a member, so that broker {@code brokerId} can deliver a
     * record to it in isolation ({@link MemberReservation}).
     *
     * @param principal the principal of the member's session
     * @return whether the member is paused and holds no records on this node
     */
    CompletableFuture<Boolean> reserve(
            String groupId, String memberId, String principal, int brokerId);
}
