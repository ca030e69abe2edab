package io.kq.broker.request.share;

import io.kq.broker.capacity.Stores;
import io.kq.broker.config.LiveShareConfig;
import io.kq.broker.config.Settings;
import io.kq.broker.config.ShareGroupKeys;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.ShareStarts;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.share.GroupRules;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node's services that share partitions depend on.
 *
 * @param topicCreator creates a topic with the node's identity, unless it exists
 * @param topicConfigurer changes a topic's configs with the node's identity
 * @param controllerIndex asks the active controller for the index of its metadata
 * @param allStarts asks a group's coordinator for the start offsets and state epochs of all its
 *     partitions
 * @param members asks a group's coordinator for the ids of its members
 * @param nodes another node, by its id
 * @param random a source that any thread may use
 */
public record ShareHost(
        int nodeId,
        MetadataSource metadata,
        PartitionRegistry partitions,
        LogOperations logs,
        Function<CreateTopic, CompletableFuture<?>> topicCreator,
        Function<AlterTopicConfigs, CompletableFuture<?>> topicConfigurer,
        Supplier<CompletableFuture<Long>> controllerIndex,
        ShareStarts starts,
        Function<String, CompletableFuture<Map<TopicIdPartition, ShareStart>>> allStarts,
        Function<String, CompletableFuture<Set<String>>> members,
        IntFunction<ShareNode> nodes,
        Supplier<Settings> settings,
        Stores stores,
        Clock clock,
        RandomSource random) {

    EventLoop timers() {
        return partitions.timers();
    }

    GroupRules group(String groupId) {
        return new GroupRules(
                new LiveShareConfig(() -> metadata.image().groupConfigs().of(groupId), settings),
                metadata::image,
                partitions::topicSettings,
                this::holdMillis);
    }

    long holdMillis() {
        return ShareGroupKeys.retentionHoldMillis(settings.get(), metadata.image());
    }

    /**
     * The partition's leader on this node.
     *
     * @throws RejectedException NOT_LEADER, and what routing throws
     */
    PartitionLeader leader(String topic, int partition, @Nullable UUID topicId) {
        PartitionRoute route = partitions.route(topic, partition, topicId);
        if (route instanceof PartitionLeader leader) {
            return leader;
        }
        throw ((RemoteLeader) route).notLeader();
    }

    /**
     * Returns the partition's leader on this node, after checking that the client may read the
     * topic.
     */
    PartitionLeader leader(RequestContext context, TopicIdPartition partition) {
        String topic = topicName(partition);
        requireRead(context, topic);
        return leader(topic, partition.partition(), partition.topicId());
    }

    /**
     * Requires Read on the topic. Requests identify topics by id, so the error reveals the name
     * only to a client that may describe the topic.
     */
    static void requireRead(RequestContext context, String topic) {
        Resource resource = Resource.topic(topic);
        RejectedException denial = context.check(Operation.FETCH, resource).orElse(null);
        if (denial == null) {
            context.origin().activity().consumes(topic);
            return;
        }
        if (context.mayDescribe(resource)) {
            throw denial;
        }
        throw new RejectedException(denial.code(), "The caller may not read the topic.")
                .with("resource_type", "topic");
    }

    /**
     * The name of the partition's topic.
     *
     * @throws RejectedException TOPIC_NOT_FOUND
     */
    String topicName(TopicIdPartition partition) {
        String name = metadata.image().topicNames().get(partition.topicId());
        if (name == null) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "There is no topic with the id " + partition.topicId() + ".");
        }
        return name;
    }
}
