package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.PurgeTopic;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.balance.BalanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The active controller, when it runs on another node. Each method is a single attempt; {@link
 * ActiveController} retries. The controller does not authorize again. Futures fail only with {@link
 * io.kq.protocol.RejectedException}. Any thread; never blocks.
 */
public interface RemoteController {

    /**
     * One attempt to reach the controller.
     *
     * @param origin the client request, whose trace headers are passed on
     */
    record Attempt(int controllerId, Duration timeout, RequestContext origin) {}

    /**
     * Submits a change whose response carries a metadata version, which is every change except the
     * topic changes below.
     *
     * @param requestId makes a repeated attempt return the first attempt's reply
     */
    <R> CompletableFuture<Applied<R>> submit(
            Attempt attempt, UUID requestId, MetadataOperation<R> operation);

    CompletableFuture<CreatedTopic> createTopic(
            Attempt attempt, UUID requestId, CreateTopic operation);

    /** Returns one result per topic, in the iteration order of {@code byRequestId}. */
    CompletableFuture<Applied<List<Outcome<CreationSummary>>>> createTopics(
            Attempt attempt, Map<UUID, CreateTopic> byRequestId);

    /** Returns the topic including its new partitions. */
    CompletableFuture<TopicImage> addPartitions(
            Attempt attempt, UUID requestId, AddPartitions operation);

    /** Returns the id of the deleted topic. */
    CompletableFuture<UUID> deleteTopic(Attempt attempt, UUID requestId, DeleteTopic operation);

    CompletableFuture<UUID> restoreTopic(Attempt attempt, UUID requestId, RestoreTopic operation);

    CompletableFuture<Integer> purgeTopic(Attempt attempt, UUID requestId, PurgeTopic operation);

    CompletableFuture<TopicImage> describeTopic(Attempt attempt, String name);

    CompletableFuture<QuorumDescription> describeQuorum(Attempt attempt);

    CompletableFuture<BalanceStatus> describeBalance(Attempt attempt, int movesMax);

    CompletableFuture<MetadataUpgrade> upgradeMetadata(Attempt attempt, boolean validateOnly);
}
