package io.kq.broker.request.admin;

import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.PurgeTopic;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.balance.BalanceStatus;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A client's request that a node can forward to the active controller. The request id makes a retry
 * return the result of the first attempt.
 *
 * <p>A new metadata operation uses {@link Submit}. Topic changes have their own types for
 * compatibility: in earlier releases, their responses lack the metadata version or contain more
 * than the operation's reply.
 *
 * @param <R> the result
 */
public sealed interface ControllerRequest<R> {

    /** Selects how the request is encoded. */
    default Class<?> kind() {
        return getClass();
    }

    /** A change whose response carries the operation's reply and a metadata version. */
    record Submit<R>(UUID id, MetadataOperation<R> operation)
            implements ControllerRequest<Applied<R>> {
        @Override
        public Class<?> kind() {
            return operation.getClass();
        }
    }

    /** Returns the topic, also if it existed or was only validated. */
    record NewTopic(UUID id, CreateTopic operation) implements ControllerRequest<CreatedTopic> {}

    /** Returns one result per topic, in the iteration order of {@code byRequestId}. */
    record NewTopics(Map<UUID, CreateTopic> byRequestId)
            implements ControllerRequest<Applied<List<Outcome<CreationSummary>>>> {}

    /** Returns the topic including its new partitions. */
    record NewPartitions(UUID id, AddPartitions operation)
            implements ControllerRequest<TopicImage> {}

    /** Returns the id of the deleted topic. */
    record TopicDeletion(UUID id, DeleteTopic operation) implements ControllerRequest<UUID> {}

    /** Returns the id of the new topic. */
    record TopicRestore(UUID id, RestoreTopic operation) implements ControllerRequest<UUID> {}

    /** Returns how many deleted topics were purged. */
    record TopicPurge(UUID id, PurgeTopic operation) implements ControllerRequest<Integer> {}

    /** Returns the topic in the controller's image. */
    record DescribeTopic(String name) implements ControllerRequest<TopicImage> {}

    /** Returns the quorum as its leader sees it. */
    record DescribeQuorum() implements ControllerRequest<QuorumDescription> {}

    /** Returns the balancer's state, with at most {@code movesMax} moves. */
    record DescribeBalance(int movesMax) implements ControllerRequest<BalanceStatus> {}

    /** Raises {@code metadata.version}. A repetition changes nothing, so it needs no id. */
    record Upgrade(boolean validateOnly) implements ControllerRequest<MetadataUpgrade> {}
}
