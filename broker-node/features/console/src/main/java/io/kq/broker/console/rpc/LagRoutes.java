package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.internal.v1.GroupLag;
import io.kq.internal.v1.PartitionLag;
import io.kq.internal.v1.TopicGroups;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupSummary;
import io.kq.v1.ListGroupsResponse;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.TopicPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Consumer lag. A row's numbers come from one request, so that they agree with each other. */
final class LagRoutes {

    /** No index leads from a topic to its groups, so each group costs a call. */
    private static final int GROUPS_MAX = 50;

    private LagRoutes() {}

    static List<Route> all() {
        return List.of(
                get("groups/*/lag", LagRoutes::ofGroup),
                get("topics/*/groups", LagRoutes::ofTopic));
    }

    private static Reply ofGroup(ApiCall call, OwnNode node) {
        GetGroupResponse group = GroupRoutes.group(call, node);
        return new Reply(lag(group, GroupRoutes.partitions(group), node));
    }

    private static Reply ofTopic(ApiCall call, OwnNode node) {
        String topic = TopicRoutes.topic(call, node).getName();
        ListGroupsResponse page =
                GroupRoutes.page(
                        call.with(Map.of("pageSize", Integer.toString(GROUPS_MAX), "search", "")),
                        node);
        TopicGroups.Builder found =
                TopicGroups.newBuilder()
                        .setExaminedCount(page.getGroupsCount())
                        .setNextPageToken(page.getNextPageToken());
        for (GroupSummary summary : page.getGroupsList()) {
            describe(summary, node)
                    .flatMap(group -> lagInTopic(group, topic, node))
                    .ifPresent(found::addGroups);
        }
        return new Reply(found.build());
    }

    /** Empty if it was deleted after the listing, or the caller may list but not describe it. */
    private static Optional<GetGroupResponse> describe(GroupSummary summary, OwnNode node) {
        try {
            return Optional.of(GroupRoutes.group(summary.getGroup(), node));
        } catch (RejectedException rejection) {
            if (rejection.code() == ErrorCode.GROUP_NOT_FOUND
                    || rejection.code() == ErrorCode.PERMISSION_DENIED) {
                return Optional.empty();
            }
            throw rejection;
        }
    }

    private static Optional<GroupLag> lagInTopic(
            GetGroupResponse group, String topic, OwnNode node) {
        List<TopicPartition> partitions =
                GroupRoutes.partitions(group).stream()
                        .filter(partition -> partition.getTopic().equals(topic))
                        .toList();
        return partitions.isEmpty() ? Optional.empty() : Optional.of(lag(group, partitions, node));
    }

    private static GroupLag lag(
            GetGroupResponse group, Collection<TopicPartition> partitions, OwnNode node) {
        Map<TopicPartition, Long> committed = new HashMap<>();
        for (GroupOffset offset : group.getOffsetsList()) {
            committed.put(partition(offset.getTopic(), offset.getPartition()), offset.getOffset());
        }
        Map<TopicPartition, Long> starts = offsets(node, partitions, "earliest");
        Map<TopicPartition, Long> ends = offsets(node, partitions, "latest");
        // After the ends, so that it is lower than they are only because of transaction markers.
        Map<TopicPartition, Long> recordEnds = offsets(node, partitions, "records_end");
        GroupLag.Builder lag = GroupLag.newBuilder().setSummary(group.getSummary());
        for (TopicPartition partition : partitions) {
            PartitionLag.Builder row =
                    lag.addPartitionsBuilder()
                            .setTopic(partition.getTopic())
                            .setPartition(partition.getPartition());
            Optional.ofNullable(committed.get(partition)).ifPresent(row::setCommittedOffset);
            Optional.ofNullable(ends.get(partition)).ifPresent(row::setEndOffset);
            if (row.hasCommittedOffset() && row.hasEndOffset()) {
                long end = row.getEndOffset();
                long next = Math.max(row.getCommittedOffset(), starts.getOrDefault(partition, 0L));
                long recordEnd = Math.min(end, recordEnds.getOrDefault(partition, end));
                row.setLag(Math.max(0, recordEnd - next));
            }
        }
        return lag.build();
    }

    /** Without the partitions whose leader does not answer. */
    private static Map<TopicPartition, Long> offsets(
            OwnNode node, Collection<TopicPartition> partitions, String position) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (OffsetAnswer answer : Offsets.ask(node, partitions, position).getAnswersList()) {
            if (!answer.hasError()) {
                offsets.put(
                        partition(answer.getTopic(), answer.getPartition()), answer.getOffset());
            }
        }
        return offsets;
    }

    private static TopicPartition partition(String topic, int index) {
        return TopicPartition.newBuilder().setTopic(topic).setPartition(index).build();
    }
}
