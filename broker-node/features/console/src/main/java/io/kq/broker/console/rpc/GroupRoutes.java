package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.DeleteGroupRequest;
import io.kq.v1.GetGroupRequest;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.GroupSummary;
import io.kq.v1.ListGroupsRequest;
import io.kq.v1.ListGroupsResponse;
import io.kq.v1.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** Consumer groups. */
final class GroupRoutes {

    private GroupRoutes() {}

    static List<Route> all() {
        return List.of(
                get("groups", GroupRoutes::list),
                get("groups/*", (call, node) -> new Reply(group(call, node))),
                get("groups/*/offsets", GroupRoutes::offsets),
                post(
                        "groups/*/offsets",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                GroupServiceGrpc.getCommitOffsetsMethod(),
                                                Json.parse(
                                                                call.body(),
                                                                CommitOffsetsRequest.newBuilder())
                                                        .setGroup(name(call))
                                                        .build()))),
                post(
                        "groups/*/delete",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                GroupServiceGrpc.getDeleteGroupMethod(),
                                                Json.parse(
                                                                call.body(),
                                                                DeleteGroupRequest.newBuilder())
                                                        .setGroup(name(call))
                                                        .build()))));
    }

    private static String name(ApiCall call) {
        return call.path().get(1);
    }

    private static Reply list(ApiCall call, OwnNode node) {
        return new Reply(page(call, node));
    }

    /** The page that the call's parameters select. The service does not search, so this does. */
    static ListGroupsResponse page(ApiCall call, OwnNode node) {
        String search = call.parameter("search", "").toLowerCase(Locale.ROOT);
        ListGroupsRequest.Builder request =
                ListGroupsRequest.newBuilder()
                        .setPageSize(search.isEmpty() ? call.pageSize() : ApiCall.PAGE_SIZE_MAX)
                        .setPageToken(call.parameter("pageToken", ""));
        List<GroupSummary> found = new ArrayList<>();
        while (true) {
            ListGroupsResponse page =
                    node.ask(GroupServiceGrpc.getListGroupsMethod(), request.build());
            page.getGroupsList().stream()
                    .filter(group -> group.getGroup().toLowerCase(Locale.ROOT).contains(search))
                    .forEach(found::add);
            if (search.isEmpty()
                    || page.getNextPageToken().isEmpty()
                    || found.size() >= call.pageSize()) {
                return page.toBuilder().clearGroups().addAllGroups(found).build();
            }
            request.setPageToken(page.getNextPageToken());
        }
    }

    static GetGroupResponse group(ApiCall call, OwnNode node) {
        return group(name(call), node);
    }

    static GetGroupResponse group(String name, OwnNode node) {
        return node.ask(
                GroupServiceGrpc.getGetGroupMethod(),
                GetGroupRequest.newBuilder().setGroup(name).build());
    }

    private static Reply offsets(ApiCall call, OwnNode node) {
        return new Reply(
                Offsets.ask(
                        node, partitions(group(call, node)), call.parameter("position", "latest")));
    }

    /** The partitions that are assigned to a member, or for which the group has committed. */
    static SortedSet<TopicPartition> partitions(GetGroupResponse group) {
        TreeSet<TopicPartition> partitions =
                new TreeSet<>(
                        Comparator.comparing(TopicPartition::getTopic)
                                .thenComparingInt(TopicPartition::getPartition));
        group.getMembersList().forEach(member -> partitions.addAll(member.getAssignedList()));
        group.getOffsetsList()
                .forEach(offset ->
                        partitions.add(
                                TopicPartition.newBuilder()
                                        .setTopic(offset.getTopic())
                                        .setPartition(offset.getPartition())
                                        .build()));
        return partitions;
    }
}
