package io.kq.broker.request.admin;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.TopicPositions;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.PurgeTopic;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.KeptTopic;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Restores and purges deleted topics. Any thread; never blocks. */
public final class DeletedTopicAdmin {

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final KeptTopicSteps kept;
    private final RestoreAccess access;
    private final boolean deletionEnabled;

    DeletedTopicAdmin(
            MetadataSource metadata,
            MetadataChanges changes,
            KeptTopicSteps kept,
            RestoreAccess access,
            boolean deletionEnabled) {
        this.metadata = metadata;
        this.changes = changes;
        this.kept = kept;
        this.access = access;
        this.deletionEnabled = deletionEnabled;
    }

    /** Sets the access to the groups' offsets. The coordinators are created after this object. */
    public void usePositions(TopicPositions positions) {
        kept.use(positions);
    }

    /** Checks that the caller may restore a topic's records under {@code newName}. */
    public void authorizeRestore(RequestContext context, String name, String newName) {
        access.require(context, name, newName, metadata.image());
    }

    /** Restores a deleted topic, and returns the new topic's id. */
    public CompletableFuture<UUID> restore(
            RequestContext context, UUID requestId, RestoreTopic operation) {
        authorizeRestore(context, operation.name(), operation.newName());
        Resource target = Resource.topic(operation.newName());
        int partitionCount =
                metadata
                        .image()
                        .tiers()
                        .kept()
                        .matching(operation.name(), operation.topicId())
                        .stream()
                        .mapToInt(KeptTopic::partitionCount)
                        .max()
                        .orElse(0);
        return context.audited(
                new Change(Operation.RESTORE_TOPICS, List.of(target), operation::toString, false),
                () ->
                        context.mutations()
                                .charged(
                                        partitionCount,
                                        () -> submit(context, requestId, operation)));
    }

    private CompletableFuture<UUID> submit(
            RequestContext context, UUID requestId, RestoreTopic operation) {
        return changes.call(
                context,
                MetadataChanges.TIMEOUT,
                voter -> kept.restore(voter, context, requestId, operation),
                new ControllerRequest.TopicRestore(requestId, operation),
                id -> image -> image.topic(id).isPresent());
    }

    /** Purges the matching deleted topics, and returns their number. */
    public CompletableFuture<Integer> purge(
            RequestContext context, UUID requestId, PurgeTopic operation) {
        Resource topic = Resource.topic(operation.name());
        context.require(Operation.DELETE_TOPICS, topic);
        if (!deletionEnabled) {
            throw new RejectedException(
                    ErrorCode.TOPIC_DELETION_DISABLED,
                    "Topic '"
                            + operation.name()
                            + "' cannot be purged, because delete.topic.enable is false.");
        }
        return context.audited(
                new Change(Operation.DELETE_TOPICS, List.of(topic), operation::toString, false),
                () -> submit(context, requestId, operation));
    }

    private CompletableFuture<Integer> submit(
            RequestContext context, UUID requestId, PurgeTopic operation) {
        Predicate<MetadataImage> shown =
                image ->
                        image.tiers()
                                .kept()
                                .matching(operation.name(), operation.topicId())
                                .isEmpty();
        return changes.call(
                context,
                MetadataChanges.TIMEOUT,
                voter -> voter.submit(Optional.of(requestId), operation),
                new ControllerRequest.TopicPurge(requestId, operation),
                count -> shown);
    }
}
