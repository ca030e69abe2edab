package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a validated and authorized request to the coordinator on another node. Each method makes
 * one attempt, and its future fails with a {@link RejectedException}. Any thread; never blocks.
 */
public interface RemoteCoordinator {

    /**
     * The destination and timeout of one attempt.
     *
     * @param context the client's request, which supplies the trace headers
     */
    record Target(int nodeId, RequestContext context, Duration timeout) {}

    /** Whether the node's address is known. */
    boolean isAddressable(int nodeId);

    CompletableFuture<Void> resetOffsets(
            Target target,
            String groupId,
            List<PartitionOffset> offsets,
            List<PartitionOffset> expected,
            boolean validateOnly);

    /** The offsets of {@code partitions}, or of all partitions if it is empty. */
    CompletableFuture<List<PartitionOffset>> fetchOffsets(
            Target target, String groupId, List<NamedPartition> partitions, boolean requireStable);

    /** Completes with the partitions that had an offset. */
    CompletableFuture<List<NamedPartition>> deleteOffsets(
            Target target, String groupId, List<NamedPartition> partitions);

    /**
     * Deletes offsets of topics that no member subscribes to, all or none. Completes with the
     * partitions that had an offset.
     */
    CompletableFuture<List<NamedPartition>> deleteUnsubscribedOffsets(
            Target target, String groupId, List<NamedPartition> partitions);

    /** Completes with the instance ids that were members. */
    CompletableFuture<List<String>> removeMembers(
            Target target, String groupId, List<String> instanceIds);

    CompletableFuture<DescribedGroup> describe(Target target, String groupId);

    CompletableFuture<Void> delete(Target target, String groupId);

    /** One page of one shard. */
    CompletableFuture<GroupLists.Page> list(Target target, int shard, GroupLists.Query query);

    /**
     * Returns a client for the share groups that the target coordinates. Needs {@code
     * metadata.version} 7.
     */
    ShareGroupCoordinator shareGroups(Target target);
}
