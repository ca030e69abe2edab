package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.record.Capability;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs requests about a share group at its coordinator. Any thread. */
record ShareGroupRouter(Coordinators coordinators) {

    /**
     * Runs a client's request at the group's coordinator. If that is another node and the request
     * may not be forwarded, it fails with NOT_COORDINATOR.
     */
    <A> CompletableFuture<A> call(
            RequestContext context,
            String groupId,
            Function<ShareGroupCoordinator, CompletableFuture<A>> request) {
        return coordinators.call(
                context,
                shardOf(groupId),
                loop -> request.apply(loop.shareGroups()),
                (remote, target) -> request.apply(remote.shareGroups(target)));
    }

    /** Runs the node's own request, which is forwarded even if clients' requests are not. */
    <A> CompletableFuture<A> callAnywhere(
            RequestContext context,
            String groupId,
            Function<ShareGroupCoordinator, CompletableFuture<A>> request) {
        return coordinators.callAnywhere(
                context,
                shardOf(groupId),
                loop -> request.apply(loop.shareGroups()),
                (remote, target) -> request.apply(remote.shareGroups(target)));
    }

    private int shardOf(String groupId) {
        int shard = coordinators.shardOf(GroupLimits.groupId(groupId));
        Capability.SHARE_GROUPS.require(
                coordinators.image().cluster().metadataVersion(), "A share group");
        return shard;
    }
}
