package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.GroupRequests;
import io.kq.metadata.image.BrokerImage;
import java.util.List;
import java.util.function.BiFunction;

/** Creates the handlers of the group APIs. */
public final class GroupApis {

    private GroupApis() {}

    /**
     * One handler for each API.
     *
     * @param transactionCoordinators finds the coordinator of a transactional id, for
     *     FindCoordinator
     */
    public static List<ApiHandler<?>> handlers(
            GroupRequests groups,
            BiFunction<RequestContext, String, BrokerImage> transactionCoordinators) {
        return List.of(
                new FindCoordinatorHandler(groups.coordinators(), transactionCoordinators),
                new OffsetCommitHandler(groups.offsets(), groups.partitions()),
                new OffsetFetchHandler(groups.offsets(), groups.partitions()),
                new OffsetDeleteHandler(groups.offsets()),
                new JoinGroupHandler(groups.classic()),
                new SyncGroupHandler(groups.classic()),
                new HeartbeatHandler(groups.classic()),
                new LeaveGroupHandler(groups.classic()),
                new ConsumerGroupHeartbeatHandler(groups.membership()),
                new ConsumerGroupDescribeHandler(groups.admin(), groups.partitions()),
                new ShareGroupHeartbeatHandler(groups.share().membership()),
                new ShareGroupDescribeHandler(groups.share().membership(), groups.partitions()),
                new DescribeShareGroupOffsetsHandler(groups.share().offsets()),
                new AlterShareGroupOffsetsHandler(groups.share().offsets(), groups.partitions()),
                new DeleteShareGroupOffsetsHandler(groups.share().offsets(), groups.partitions()),
                new StreamsGroupHeartbeatHandler(groups.streams()),
                new StreamsGroupDescribeHandler(groups.streams()),
                new DescribeGroupsHandler(groups.admin()),
                new ListGroupsHandler(groups.lists()),
                new DeleteGroupsHandler(groups.admin()));
    }
}
