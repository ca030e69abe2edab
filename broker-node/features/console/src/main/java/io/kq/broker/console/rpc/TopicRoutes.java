package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.CreatePartitionsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.DescribeHoldsRequest;
import io.kq.v1.DescribeTiersRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GetTopicResponse;
import io.kq.v1.ListDeletedTopicsRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.PurgeTopicRequest;
import io.kq.v1.ReplicaServiceGrpc;
import io.kq.v1.RestoreTopicRequest;
import io.kq.v1.Topic;
import io.kq.v1.TopicPartition;
import io.kq.v1.TopicServiceGrpc;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Topics, what is set for them, and where their partitions begin and end. */
final class TopicRoutes {

    private TopicRoutes() {}

    static List<Route> all() {
        return List.of(
                get("topics", TopicRoutes::list),
                post(
                        "topics",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                TopicServiceGrpc.getCreateTopicMethod(),
                                                Json.parse(
                                                                call.body(),
                                                                CreateTopicRequest.newBuilder())
                                                        .build()))),
                get("topics/*", (call, node) -> new Reply(response(call, node))),
                post(
                        "topics/*/partitions",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                TopicServiceGrpc.getCreatePartitionsMethod(),
                                                Json.parse(
                                                                call.body(),
                                                                CreatePartitionsRequest
                                                                        .newBuilder())
                                                        .setName(name(call))
                                                        .build()))),
                post(
                        "topics/*/delete",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                TopicServiceGrpc.getDeleteTopicMethod(),
                                                Json.parse(
                                                                call.body(),
                                                                DeleteTopicRequest.newBuilder())
                                                        .setName(name(call))
                                                        .build()))),
                get(
                        "topics/*/configs",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                ConfigServiceGrpc.getDescribeConfigsMethod(),
                                                DescribeConfigsRequest.newBuilder()
                                                        .setResource(resource(call))
                                                        .build()))),
                post(
                        "topics/*/configs",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                ConfigServiceGrpc.getAlterConfigsMethod(),
                                                Json.parse(
                                                                call.body(),
                                                                AlterConfigsRequest.newBuilder())
                                                        .setResource(resource(call))
                                                        .build()))),
                get("topics/*/offsets", TopicRoutes::offsets),
                get("topics/*/tiers", TopicRoutes::tiers),
                get("topics/*/holds", TopicRoutes::holds),
                get("deleted-topics", TopicRoutes::listDeleted),
                post("deleted-topics/restore", TopicRoutes::restore),
                post("deleted-topics/purge", TopicRoutes::purge));
    }

    private static Reply listDeleted(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        TopicServiceGrpc.getListDeletedTopicsMethod(),
                        ListDeletedTopicsRequest.newBuilder()
                                .setNameContains(call.parameter("search", ""))
                                .setPageSize(Math.max(1, call.pageSize()))
                                .setPageToken(call.parameter("pageToken", ""))
                                .build()));
    }

    private static Reply restore(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        TopicServiceGrpc.getRestoreTopicMethod(),
                        Json.parse(call.body(), RestoreTopicRequest.newBuilder()).build()));
    }

    private static Reply purge(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        TopicServiceGrpc.getPurgeTopicMethod(),
                        Json.parse(call.body(), PurgeTopicRequest.newBuilder()).build()));
    }

    private static String name(ApiCall call) {
        return call.path().get(1);
    }

    private static ConfigResource resource(ApiCall call) {
        return ConfigResource.newBuilder()
                .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_TOPIC)
                .setName(name(call))
                .build();
    }

    private static GetTopicResponse response(ApiCall call, OwnNode node) {
        return node.ask(
                TopicServiceGrpc.getGetTopicMethod(),
                GetTopicRequest.newBuilder().setName(name(call)).build());
    }

    static Topic topic(ApiCall call, OwnNode node) {
        return response(call, node).getTopic();
    }

    private static Reply tiers(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        ReplicaServiceGrpc.getDescribeTiersMethod(),
                        DescribeTiersRequest.newBuilder()
                                .setTopic(name(call))
                                .setFirstPartition(intParameter(call, "firstPartition"))
                                .setPartitionCount(intParameter(call, "partitionCount"))
                                .build()));
    }

    private static Reply holds(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        ReplicaServiceGrpc.getDescribeHoldsMethod(),
                        DescribeHoldsRequest.newBuilder()
                                .setTopic(name(call))
                                .setFirstPartition(intParameter(call, "firstPartition"))
                                .setPartitionCount(intParameter(call, "partitionCount"))
                                .build()));
    }

    private static int intParameter(ApiCall call, String name) {
        return (int) Math.min(Integer.MAX_VALUE, call.number(name).orElse(0));
    }

    private static Reply offsets(ApiCall call, OwnNode node) {
        return new Reply(
                Offsets.ask(node, partitions(call, node), call.parameter("position", "latest")));
    }

    /**
     * Those that {@code partition}, or {@code firstPartition} and {@code partitionCount}, select.
     */
    static List<TopicPartition> partitions(ApiCall call, OwnNode node) {
        long all = topic(call, node).getPartitionsCount();
        OptionalLong only = call.number("partition");
        if (only.isPresent() && only.getAsLong() >= all) {
            throw ApiCall.invalid(name(call) + " has partitions 0 to " + (all - 1));
        }
        long first = only.orElse(Math.min(all, call.number("firstPartition").orElse(0)));
        long count =
                only.isPresent()
                        ? 1
                        : Math.min(all - first, call.number("partitionCount").orElse(all));
        return IntStream.range((int) first, (int) (first + count))
                .mapToObj(index ->
                        TopicPartition.newBuilder()
                                .setTopic(name(call))
                                .setPartition(index)
                                .build())
                .toList();
    }

    private static Reply list(ApiCall call, OwnNode node) {
        boolean excludePartitions = call.parameter("excludePartitions", "").equals("true");
        return new Reply(
                node.ask(
                        TopicServiceGrpc.getListTopicsMethod(),
                        listing(call).setExcludePartitions(excludePartitions).build()));
    }

    /** The request for the page that the call's parameters select. */
    static ListTopicsRequest.Builder listing(ApiCall call) {
        return ListTopicsRequest.newBuilder()
                .setNameContains(call.parameter("search", ""))
                .setPageSize(Math.max(1, call.pageSize()))
                .setPageToken(call.parameter("pageToken", ""));
    }
}
