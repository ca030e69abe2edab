package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Forwards to another node's operations by calling them. */
final class DirectRemoteCoordinator implements RemoteCoordinator {

    private final Supplier<GroupRequests> node;
    private final RequestContext trusted = RequestContext.internal("forwarded", Clock.system());

    DirectRemoteCoordinator(Supplier<GroupRequests> node) {
        this.node = node;
    }

    @Override
    public boolean isAddressable(int nodeId) {
        return true;
    }

    @Override
    public CompletableFuture<Void> resetOffsets(
            Target target,
            String groupId,
            List<PartitionOffset> offsets,
            List<PartitionOffset> expected,
            boolean validateOnly) {
        return node.get().offsets().reset(trusted, groupId, offsets, expected, validateOnly);
    }

    @Override
    public CompletableFuture<List<PartitionOffset>> fetchOffsets(
            Target target, String groupId, List<NamedPartition> partitions, boolean requireStable) {
        return node.get().offsets().fetch(trusted, groupId, partitions, requireStable);
    }

    @Override
    public CompletableFuture<List<NamedPartition>> deleteOffsets(
            Target target, String groupId, List<NamedPartition> partitions) {
        return node.get().offsets().delete(trusted, groupId, partitions);
    }

    @Override
    public CompletableFuture<DescribedGroup> describe(Target target, String groupId) {
        return node.get().admin().describe(trusted, groupId);
    }

    @Override
    public CompletableFuture<Void> delete(Target target, String groupId) {
        return node.get().admin().delete(trusted, groupId);
    }

    @Override
    public CompletableFuture<GroupLists.Page> list(
            Target target, int shard, GroupLists.Query query) {
        return node.get().lists().page(trusted, Set.of(shard), query);
    }

    @Override
    public CompletableFuture<List<NamedPartition>> deleteUnsubscribedOffsets(
            Target target, String groupId, List<NamedPartition> partitions) {
        return node.get().admin().deleteUnsubscribedOffsets(trusted, groupId, partitions);
    }

    @Override
    public CompletableFuture<List<String>> removeMembers(
            Target target, String groupId, List<String> instanceIds) {
        return node.get().admin().removeMembers(trusted, groupId, instanceIds);
    }

    @Override
    public ShareGroupCoordinator shareGroups(Target target) {
        // There is only one shard.
        return node.get().share().local().apply("any");
    }
}
