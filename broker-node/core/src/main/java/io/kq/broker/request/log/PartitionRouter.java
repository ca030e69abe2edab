package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadRoute;
import io.kq.broker.partition.ReadRouting;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Authorizes the partitions of one request and finds their leaders. Each topic is authorized only
 * once. One thread may use a router at a time, and no method blocks.
 */
final class PartitionRouter {

    private static final String SUGGESTION = "suggestion";

    private final LogResources resources;
    private final RequestContext context;
    private final Operation operation;

    /** The denial, if any, of each topic that was authorized so far. */
    private final Map<String, Optional<RejectedException>> decisions = new HashMap<>();

    PartitionRouter(LogResources resources, RequestContext context, Operation operation) {
        this.resources = resources;
        this.context = context;
        this.operation = operation;
    }

    /**
     * Authorizes the partition and returns its leader, which is local or remote.
     *
     * @throws RejectedException the caller is denied, or there is no such partition or leader
     */
    PartitionRoute route(PartitionRef ref) {
        return locate(resources, context, authorizeAndResolveName(ref), ref);
    }

    /**
     * Authorizes the partition and returns the replica that serves a consumer's read.
     *
     * @param routing receives the topic's name once it is authorized
     * @throws RejectedException as {@link #route}
     */
    ReadRoute routeRead(PartitionRef ref, Function<String, ReadRoute> routing) {
        String topic = authorizeAndResolveName(ref);
        limitSuggestions(context, resources.metadata().image(), topic);
        try {
            return routing.apply(topic);
        } catch (RejectedException rejection) {
            throw presented(context, rejection);
        }
    }

    /** Authorizes a consumer's read, and routes it with {@link ReadRouting}. */
    ReadRoute routeRead(PartitionRef ref, ReadOptions options) {
        ReadRouting routing = resources.registry().readRouting();
        return routeRead(
                ref, topic -> routing.route(topic, ref.partition(), ref.topicId(), options));
    }

    /** Authorizes the partition's topic and returns its name. */
    private String authorizeAndResolveName(PartitionRef ref) {
        MetadataImage image = resources.metadata().image();
        String topic = ref.nameIn(image);
        if (topic == null) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND, "there is no topic with the id " + ref.topicId());
        }
        authorize(topic);
        if (operation == Operation.PRODUCE) {
            context.origin().activity().produces(topic);
        } else if (operation == Operation.FETCH) {
            context.origin().activity().consumes(topic);
        }
        return topic;
    }

    /**
     * Rejects an unknown topic early if the request may get no further name suggestions, because
     * routing would run an expensive search for a similar name.
     *
     * @throws RejectedException TOPIC_NOT_FOUND
     */
    static void limitSuggestions(RequestContext context, MetadataImage image, String topic) {
        if (!image.topics().containsKey(topic) && !context.takeSuggestion()) {
            throw new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "the topic does not exist");
        }
    }

    /**
     * Returns the leader on this node, for a request that is never forwarded.
     *
     * @param currentEpoch the leader epoch that the caller knows, or a negative value to skip that
     *     check
     * @throws RejectedException as {@link #route}; NOT_LEADER, FENCED_LEADER_EPOCH,
     *     UNKNOWN_LEADER_EPOCH
     */
    PartitionLeader leader(PartitionRef ref, int currentEpoch) {
        PartitionRoute route = route(ref);
        if (route instanceof PartitionLeader leader) {
            leader.reads().checkCurrentEpoch(currentEpoch);
            return leader;
        }
        throw ((RemoteLeader) route).notLeader();
    }

    /**
     * Starts {@code action} if this node leads the partition, and otherwise returns the remote
     * leader. A rejection is returned as a failed local result, and is not thrown.
     */
    <T> Routed<T> run(PartitionRef ref, Function<PartitionLeader, CompletableFuture<T>> action) {
        try {
            PartitionRoute route = route(ref);
            return route instanceof PartitionLeader leader
                    ? Routed.local(action.apply(leader))
                    : Routed.remote((RemoteLeader) route);
        } catch (RejectedException rejection) {
            return Routed.local(CompletableFuture.failedFuture(rejection));
        }
    }

    /**
     * Checks that the caller may apply the operation to the topic.
     *
     * @throws RejectedException the denial
     */
    void authorize(String topic) {
        if (context.isUnrestricted()) {
            return;
        }
        Optional<RejectedException> denial =
                decisions.computeIfAbsent(
                        topic, name -> context.check(operation, Resource.topic(name)));
        if (denial.isPresent()) {
            throw denial.get();
        }
    }

    /** Routes a partition whose topic is authorized. */
    static PartitionRoute locate(
            LogResources resources, RequestContext context, String topic, PartitionRef ref) {
        limitSuggestions(context, resources.metadata().image(), topic);
        try {
            return resources.registry().route(topic, ref.partition(), ref.topicId());
        } catch (RejectedException rejection) {
            throw presented(context, rejection);
        }
    }

    /**
     * Converts a routing error into what the caller may see. It drops a suggested topic name that
     * the caller may not describe.
     */
    static RejectedException presented(RequestContext context, RejectedException rejection) {
        // The forwarding node knew the partition, so this node's metadata lags.
        if (context.isForwarded() && rejection.code().isUnknownPartition()) {
            return new RejectedException(
                    ErrorCode.NOT_READY,
                    "the leader's metadata is not up to date yet: " + rejection.getMessage());
        }
        String suggestion = rejection.metadata().get(SUGGESTION);
        return suggestion == null || context.mayDescribe(Resource.topic(suggestion))
                ? rejection
                : rejection.without(SUGGESTION);
    }
}
