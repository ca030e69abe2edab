package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.runtime.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The operations on share groups, apart from fetching and acknowledging records. {@link GroupAdmin}
 * and {@link GroupLists} delete and list them like other groups.
 *
 * @param starts tells partition leaders a group's initial offsets
 * @param local returns a group's coordinator on this node, for requests that another node has
 *     authorized. It throws NOT_COORDINATOR if there is none.
 */
public record ShareGroupRequests(
        ShareGroupMembership membership,
        ShareGroupOffsets offsets,
        ShareStarts starts,
        Function<String, ShareGroupCoordinator> local) {

    static ShareGroupRequests of(
            Coordinators coordinators,
            GroupPartitions partitions,
            MemberIds memberIds,
            GroupSettings settings,
            Clock clock) {
        ShareGroupRouter router = new ShareGroupRouter(coordinators);
        ShareStarts starts =
                (groupId, wanted) ->
                        CompletableFuture.completedFuture(
                                        RequestContext.internal("share starts", clock))
                                .thenCompose(context ->
                                        router.callAnywhere(
                                                context,
                                                groupId,
                                                coordinator ->
                                                        coordinator.starts(groupId, wanted)));
        return new ShareGroupRequests(
                new ShareGroupMembership(router, partitions, memberIds, settings),
                new ShareGroupOffsets(router, partitions),
                starts,
                groupId -> coordinators.requireLocal(groupId).shareGroups());
    }
}
