package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.TopicPositions;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.coordinator.RestoredTopic;
import io.kq.metadata.decision.KeptTopicDecisions;
import io.kq.metadata.decision.KeptTopicOperation;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.image.KeptTopics;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.GroupPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes and restores topics that remain in the object store after their deletion. A deletion
 * saves the groups' positions in the topic (committed offsets, and share groups' progress), and a
 * restore writes them back. Both run at the active controller, so the positions are never part of a
 * client's request. Any thread may call it, and it never blocks.
 */
final class KeptTopicSteps {
    private static final Logger LOG = LoggerFactory.getLogger(KeptTopicSteps.class);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(8);

    /** Looks up the partitions' offsets at their leaders. */
    private final LeaderOffsets ends;

    private final Optional<Duration> keepDeleted;
    private final Supplier<UUID> newIds;
    private final CompletableFuture<TopicPositions> positions = new CompletableFuture<>();

    /**
     * @param keepDeleted the setting {@code remote.deleted.topic.retention}
     */
    KeptTopicSteps(LeaderOffsets ends, Optional<Duration> keepDeleted, Supplier<UUID> newIds) {
        this.ends = ends;
        this.keepDeleted = keepDeleted;
        this.newIds = newIds;
    }

    void use(TopicPositions groups) {
        positions.complete(groups);
    }

    /** Deletes a topic. A coordinator or leader that does not respond only delays the deletion. */
    CompletableFuture<UUID> delete(
            MetadataQuorum voter, RequestContext context, UUID requestId, DeleteTopic deletion) {
        MetadataImage image = voter.image();
        TopicImage topic = image.topic(deletion.name()).orElse(null);
        if (topic == null
                || deletion.validateOnly()
                || !image.cluster().supports(Capability.DELETED_TOPIC_POSITIONS)
                || KeptTopicDecisions.keepTime(topic, keepDeleted, image).isZero()) {
            return voter.submit(Optional.of(requestId), deletion);
        }
        RequestContext internal =
                context.asInternal("topic deletion")
                        .withTimeout(context.timeLeft(READ_TIMEOUT.multipliedBy(2)).dividedBy(2));
        List<TopicIdPartition> partitions =
                IntStream.range(0, topic.partitions().size())
                        .mapToObj(index -> new TopicIdPartition(topic.id(), index))
                        .toList();
        return positions
                .thenCompose(groups -> groups.read(internal, topic.id()))
                .thenCombine(
                        ends.of(partitions, image),
                        (read, logEnds) ->
                                new KeptTopicOperation.Delete(deletion, topic.id(), read, logEnds))
                .thenCompose(operation -> voter.submit(Optional.of(requestId), operation))
                .thenApply(id -> {
                    logLosses(id, voter.image());
                    return id;
                });
    }

    /** Logs what a restore would lack, because Kafka's response has no field for a warning. */
    private static void logLosses(UUID id, MetadataImage image) {
        KeptTopic kept = image.tiers().kept().topics().get(id);
        if (kept != null) {
            KeptTopicWarnings.of(kept)
                    .forEach(warning ->
                            LOG.warn(
                                    "Failed to keep all of a deleted topic topic={}" + " reason={}",
                                    kept.name(),
                                    warning));
        }
    }

    CompletableFuture<UUID> restore(
            MetadataQuorum voter, RequestContext context, UUID requestId, RestoreTopic restore) {
        Optional<UUID> request = Optional.of(requestId);
        return voter.submit(request, new KeptTopicOperation.CheckRestore(restore))
                .thenCompose(keptId -> {
                    KeptTopics all = voter.image().tiers().kept();
                    // If this is a retry of a request that succeeded, both metadata
                    // operations return that request's reply.
                    KeptTopic kept = all.topics().get(keptId);
                    UUID newId = newIds.get();
                    CompletableFuture<Void> written =
                            kept == null || restore.skipPositions()
                                    ? completedFuture(null)
                                    : write(
                                            context,
                                            new RestoredTopic(
                                                    restore.newName(),
                                                    newId,
                                                    kept.partitionCount(),
                                                    kept.leaderEpoch()),
                                            groupsOf(kept, all));
                    return written.thenCompose(done ->
                            voter.submit(
                                    request,
                                    new KeptTopicOperation.Restore(restore.of(keptId), newId)));
                });
    }

    private CompletableFuture<Void> write(
            RequestContext context, RestoredTopic topic, List<GroupPositions> groups) {
        RequestContext internal =
                context.asInternal("topic restore")
                        .withTimeout(context.timeLeft(MetadataChanges.TIMEOUT));
        return positions.thenCompose(shards -> shards.write(internal, topic, groups));
    }

    private static List<GroupPositions> groupsOf(KeptTopic topic, KeptTopics all) {
        IntFunction<TierPointer> tiers =
                index ->
                        all.pointers()
                                .getOrDefault(
                                        new TopicIdPartition(topic.id(), index),
                                        TierPointer.initial(0, 0));
        return topic.details().positions().groups().stream()
                .map(group -> group.within(tiers))
                .toList();
    }
}
