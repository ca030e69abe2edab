package io.kq.client.admin;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the cluster's share groups. {@code KqAdmin} itself lists, deletes and configures them.
 * Thread-safe. Futures complete on the client's I/O thread, which must not be blocked, and fail
 * with {@link io.kq.protocol.RejectedException}: GROUP_NOT_FOUND, also for the id of a consumer
 * group, or GROUP_NOT_EMPTY for a change while the group has members.
 */
public interface ShareGroups {

    /** Returns the group's members, and the backlog of each partition. */
    CompletableFuture<ShareGroupDescription> describe(String group);

    /**
     * Which records the group has finished in each partition. Fails if a leader does not respond.
     * Below {@code metadata.version} 9 the positions have only their start offsets.
     */
    default CompletableFuture<Map<TopicPartition, SharePosition>> positions(String group) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This implementation cannot read positions."));
    }

    /**
     * Atomically resets partitions to these start offsets, and discards their delivery counts.
     * Creates the group if it does not exist.
     */
    CompletableFuture<Void> setOffsets(
            String group, Map<TopicPartition, Long> startOffsets, boolean validateOnly);

    /** Deletes the group's state for these topics. */
    CompletableFuture<Void> deleteOffsets(String group, Set<String> topics);

    /**
     * Makes the records that wait in backoff available now, and returns their approximate number.
     */
    default CompletableFuture<Long> endBackoffs(String group) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This implementation cannot end backoffs."));
    }

    /**
     * Returns the limits that can prevent a scheduled job in the topic from running. Nodes before
     * 0.5.0 reject the call.
     */
    default CompletableFuture<SchedulingLimits> schedulingLimits(String topic) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This implementation knows no scheduling limits."));
    }

    /**
     * One page of the group's dead letters. Fails with FAILED_PRECONDITION if it has no dead-letter
     * topic.
     *
     * @param includeRedriven whether to include those that were sent back or skipped
     * @param countMax a page has at most 1,000
     * @param pageToken empty for the first page
     */
    CompletableFuture<DeadLetter.Page> listDeadLetters(
            String group, boolean includeRedriven, int countMax, String pageToken);

    /**
     * Produces the originals of some dead letters to their source partitions, where every consumer
     * sees them as new records. Call it again while {@link RedriveStep#more} is true. Concurrent
     * calls run one at a time, but a crash can send a record twice. If an error occurs before the
     * call has changed anything, the future fails.
     *
     * @param ends empty at first, and then those of the result, so that a record that fails again
     *     is not redriven again
     * @param countMax how many to redrive or skip; one call covers at most 1,000
     * @param skipFailed whether to skip a dead letter that can never be redriven, such as one
     *     without a copy whose source record is gone. Otherwise the redrive stops there
     */
    CompletableFuture<RedriveStep> redrive(
            String group, Map<Integer, Long> ends, int countMax, boolean skipFailed);

    /**
     * Like {@link #redrive}, for 1 to 1,000 of the {@linkplain #listDeadLetters listed} dead
     * letters. It skips those that are already redriven, so repeat the call while {@link
     * RedriveStep#more} is true. Nodes before 0.4.0 reject it.
     */
    default CompletableFuture<RedriveStep> redriveSelected(
            String group, List<DeadLetter> letters, boolean skipFailed) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This implementation cannot select dead letters."));
    }
}
