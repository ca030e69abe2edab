package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.share.DeadLetterQueue;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster's share groups. {@code KqAdmin} itself lists, deletes and configures them. Any
 * thread. Futures complete on the client's own thread, which must not be blocked, and fail with
 * {@link io.kq.protocol.RejectedException}: GROUP_NOT_FOUND, also for the id of a consumer group,
 * or GROUP_NOT_EMPTY for a change while the group has members.
 */
public interface ShareGroups {

    /** The members, and the backlog of each partition. */
    CompletableFuture<ShareGroupDescription> describe(String group);

    /**
     * Restarts partitions at these offsets, all or none, and discards their delivery counts. It
     * creates a group that does not exist.
     */
    CompletableFuture<Void> setOffsets(
            String group, Map<TopicPartition, Long> startOffsets, boolean validateOnly);

    /** Discards what the group has stored about these topics. */
    CompletableFuture<Void> deleteOffsets(String group, Set<String> topics);

    /**
     * Looks up the group's dead-letter topic. This call and those of its result block.
     *
     * @throws io.kq.protocol.RejectedException FAILED_PRECONDITION if the group has none
     */
    DeadLetterQueue deadLetters(String group);
}
