package io.kq.broker.request.admin;

import io.kq.broker.config.LiveSettings;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Serves requests to delete topics and to add partitions. It authorizes and audits a request,
 * charges its partitions to the caller's mutation quota, and submits it to the controller. Any
 * thread; never blocks.
 */
public final class TopicAdmin {

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final LiveSettings settings;

    /** Makes leaders upload a topic's newest records before its deletion. */
    private final LastUploads lastUploads;

    /** Deletes and restores topics whose data stays in the object store. */
    private final KeptTopicSteps kept;

    private final boolean deletionEnabled;

    TopicAdmin(
            MetadataSource metadata,
            MetadataChanges changes,
            LiveSettings settings,
            LastUploads lastUploads,
            KeptTopicSteps kept,
            boolean deletionEnabled) {
        this.lastUploads = lastUploads;
        this.metadata = metadata;
        this.changes = changes;
        this.settings = settings;
        this.kept = kept;
        this.deletionEnabled = deletionEnabled;
    }

    /** Deletes a topic and returns its id. */
    public CompletableFuture<UUID> delete(
            RequestContext context, UUID requestId, DeleteTopic operation) {
        Resource topic = Resource.topic(operation.name());
        context.require(Operation.DELETE_TOPICS, topic);
        if (!deletionEnabled) {
            throw new RejectedException(
                    ErrorCode.TOPIC_DELETION_DISABLED,
                    "Topic '"
                            + operation.name()
                            + "' cannot be deleted, because delete.topic.enable is false.");
        }
        return context.audited(
                new Change(
                        Operation.DELETE_TOPICS,
                        List.of(topic),
                        operation::toString,
                        operation.validateOnly()),
                () ->
                        context.mutations()
                                .charged(
                                        operation.validateOnly()
                                                ? 0
                                                : partitionCount(operation.name()).orElse(0),
                                        () -> uploadAndSubmit(context, requestId, operation)));
    }

    private CompletableFuture<UUID> uploadAndSubmit(
            RequestContext context, UUID requestId, DeleteTopic operation) {
        return lastUploads
                .before(operation, context)
                .thenCompose(uploaded -> submit(context, requestId, operation));
    }

    private Optional<Integer> partitionCount(String topic) {
        return metadata.image().topic(topic).map(found -> found.partitions().size());
    }

    private CompletableFuture<UUID> submit(
            RequestContext context, UUID requestId, DeleteTopic operation) {
        return changes.call(
                context,
                MetadataChanges.TIMEOUT,
                voter -> kept.delete(voter, context, requestId, operation),
                new ControllerRequest.TopicDeletion(requestId, operation),
                id -> image -> operation.validateOnly() || image.topic(id).isEmpty());
    }

    /**
     * Deletes the topic with this id and returns its name. The controller checks the id again, so a
     * node with stale metadata cannot delete a topic that was recreated under the same name. Note
     * that the message of a denial names the topic.
     */
    public CompletableFuture<String> delete(RequestContext context, UUID requestId, UUID topicId) {
        String name =
                metadata.image()
                        .topic(topicId)
                        .orElseThrow(() -> TopicCatalog.notFound(topicId))
                        .name();
        return delete(context, requestId, new DeleteTopic(name, Optional.of(topicId), false))
                .thenApply(deleted -> name);
    }

    /** Adds partitions and returns the topic including them, even if they were only validated. */
    public CompletableFuture<TopicImage> addPartitions(
            RequestContext context, UUID requestId, AddPartitions operation) {
        Resource topic = Resource.topic(operation.name());
        context.require(Operation.CREATE_PARTITIONS, topic);
        int added =
                operation.validateOnly()
                        ? 0
                        : partitionCount(operation.name())
                                .map(count -> Math.max(count, operation.partitionCount()) - count)
                                .orElse(0);
        return context.audited(
                new Change(
                        Operation.CREATE_PARTITIONS,
                        List.of(topic),
                        operation::toString,
                        operation.validateOnly()),
                () ->
                        context.mutations()
                                .charged(added, () -> submit(context, requestId, operation)));
    }

    private CompletableFuture<TopicImage> submit(
            RequestContext context, UUID requestId, AddPartitions operation) {
        Optional<RejectedException> violation =
                new TopicPolicy(context, settings.now(), metadata.image()).violation(operation);
        if (violation.isPresent()) {
            return CompletableFuture.failedFuture(violation.get());
        }
        return changes.call(
                context,
                MetadataChanges.TIMEOUT,
                voter ->
                        voter.submit(Optional.of(requestId), operation)
                                .thenApply(reply -> withNewPartitions(reply, voter.image())),
                new ControllerRequest.NewPartitions(requestId, operation),
                grown -> image -> operation.validateOnly() || hasPartitionsOf(grown, image));
    }

    private static boolean hasPartitionsOf(TopicImage grown, MetadataImage image) {
        return image.topic(grown.id())
                .map(topic -> topic.partitions().size() >= grown.partitions().size())
                .orElse(true);
    }

    private static TopicImage withNewPartitions(TopicCreation reply, MetadataImage image) {
        TopicImage topic =
                image.topic(reply.topicId())
                        .orElseGet(() ->
                                new TopicImage(
                                        reply.topicId(),
                                        reply.name(),
                                        List.of(),
                                        Map.of(),
                                        false,
                                        0));
        if (reply.created()) {
            return topic;
        }
        List<PartitionImage> partitions = new ArrayList<>(topic.partitions());
        partitions.addAll(TopicCreator.plannedPartitions(reply));
        return topic.withPartitions(partitions);
    }
}
