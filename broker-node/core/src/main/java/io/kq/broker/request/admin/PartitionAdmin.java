package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.config.LiveSettings;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.ElectionResult;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Elects partition leaders and reassigns replicas. Any thread; never blocks. */
public final class PartitionAdmin {

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final LiveSettings settings;

    PartitionAdmin(MetadataSource metadata, MetadataChanges changes, LiveSettings settings) {
        this.metadata = metadata;
        this.changes = changes;
        this.settings = settings;
    }

    /** Runs the leader elections that {@link ElectLeaders} describes. */
    public CompletableFuture<Applied<List<ElectionResult>>> elect(
            RequestContext context, UUID requestId, ElectLeaders operation) {
        context.require(Operation.ALTER_CLUSTER);
        return context.audited(
                change(operation::toString, false),
                () -> changes.submit(context, requestId, operation),
                applied ->
                        applied.reply().stream()
                                .map(result -> Change.result(result.refusal().orElse(null)))
                                .toList());
    }

    /**
     * Starts or cancels all of the reassignments or none, and returns how many partitions changed.
     */
    public CompletableFuture<Applied<Integer>> reassign(
            RequestContext context, UUID requestId, AlterReplicas operation) {
        context.require(Operation.ALTER_CLUSTER);
        TopicPolicy policy = new TopicPolicy(context, settings.now(), metadata.image());
        return context.audited(
                change(operation::toString, operation.validateOnly()),
                () ->
                        operation.reassignments().stream()
                                .flatMap(reassignment -> policy.violation(reassignment).stream())
                                .findFirst()
                                .map(CompletableFuture::<Applied<Integer>>failedFuture)
                                .orElseGet(() -> changes.submit(context, requestId, operation)));
    }

    /**
     * Starts or cancels each reassignment separately. {@link ReplicaStandIns} replaces
     * controller-only nodes in the targets.
     *
     * @param keepReplicationFactor whether to reject a target with another number of replicas
     * @return an outcome for each reassignment, in order
     */
    public CompletableFuture<List<Outcome<TopicPartition>>> reassignEach(
            RequestContext context,
            List<Reassignment> reassignments,
            boolean keepReplicationFactor) {
        context.require(Operation.ALTER_CLUSTER);
        MetadataImage image = metadata.image();
        TopicPolicy policy = new TopicPolicy(context, settings.now(), image);
        return context.audited(
                change(reassignments::toString, false),
                () ->
                        Batches.<Reassignment, TopicPartition>checked(
                                reassignments,
                                reassignment ->
                                        problem(reassignment, keepReplicationFactor, image)
                                                .or(() -> policy.violation(reassignment)),
                                valid ->
                                        Batches.inSequence(
                                                withStandIns(valid, image),
                                                AlterReplicas.REASSIGNMENTS_MAX,
                                                batch -> bisect(context, batch))),
                Outcome::auditResults);
    }

    /**
     * Returns the object that replaces controller-only nodes with brokers in the replica
     * assignments of one Kafka request.
     */
    public ReplicaStandIns standIns() {
        return new ReplicaStandIns(metadata.image());
    }

    private static List<Reassignment> withStandIns(
            List<Reassignment> requested, MetadataImage image) {
        ReplicaStandIns standIns = new ReplicaStandIns(image);
        List<Reassignment> replaced = new ArrayList<>();
        for (Reassignment one : requested) {
            TopicPartition id = one.partition();
            List<Integer> current =
                    image.topic(id.topic())
                            .filter(topic -> id.partition() < topic.partitions().size())
                            .map(topic -> topic.partitions().get(id.partition()).replicas())
                            .orElse(List.of());
            replaced.add(
                    new Reassignment(
                            id, one.target().map(target -> standIns.replace(target, current))));
        }
        return replaced;
    }

    private static Optional<RejectedException> problem(
            Reassignment reassignment, boolean keepReplicationFactor, MetadataImage image) {
        if (reassignment.target().isEmpty()) {
            return Optional.empty();
        }
        TopicPartition id = reassignment.partition();
        int requested = reassignment.target().get().size();
        if (requested == 0) {
            return Optional.of(
                    new RejectedException(
                            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                            "The replica list of " + id + " is empty."));
        }
        return image.topic(id.topic())
                .filter(topic ->
                        keepReplicationFactor && id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()).targetReplicas().size())
                .filter(current -> current != requested)
                .map(current ->
                        new RejectedException(
                                ErrorCode.INVALID_REPLICATION_FACTOR,
                                "The replication factor of "
                                        + id
                                        + " would change from "
                                        + current
                                        + " to "
                                        + requested
                                        + ", which the request does not allow."));
    }

    /**
     * The controller rejects a whole batch for one invalid partition. Halving a rejected batch
     * isolates those partitions, while a valid batch still takes a single commit.
     */
    private CompletableFuture<List<Outcome<TopicPartition>>> bisect(
            RequestContext context, List<Reassignment> batch) {
        return Outcome.capture(() ->
                        changes.submit(
                                context,
                                changes.newRequestId(),
                                new AlterReplicas(batch, false, false)))
                .thenCompose(outcome -> {
                    Optional<RejectedException> error = outcome.error();
                    if (batch.size() > 1
                            && error.filter(PartitionAdmin::isPerPartitionError).isPresent()) {
                        return Batches.inSequence(
                                batch, (batch.size() + 1) / 2, half -> bisect(context, half));
                    }
                    return completedFuture(
                            batch.stream().map(item -> outcome(item, error)).toList());
                });
    }

    private static boolean isPerPartitionError(RejectedException error) {
        return error.definite()
                && !error.code().isRetriable()
                && error.code() != ErrorCode.DEADLINE_EXCEEDED;
    }

    private static Outcome<TopicPartition> outcome(
            Reassignment item, Optional<RejectedException> error) {
        return error.map(Outcome::<TopicPartition>failed)
                .orElseGet(() -> Outcome.of(item.partition()));
    }

    /**
     * The partitions that are being reassigned, sorted. The stream is lazy: a page of it costs only
     * the partitions up to its end.
     *
     * @param from the first partition to look at; empty: the first of all
     * @param wanted which topics to look at, by name
     */
    public Stream<PartitionRef> reassignments(
            RequestContext context, Optional<TopicPartition> from, Predicate<String> wanted) {
        context.require(Operation.DESCRIBE_CLUSTER);
        String firstTopic = from.map(TopicPartition::topic).orElse("");
        int firstIndex = from.map(TopicPartition::partition).orElse(0);
        return metadata.image().topics().tailMap(firstTopic, true).values().stream()
                .filter(topic -> wanted.test(topic.name()))
                .flatMap(topic ->
                        reassigning(topic, topic.name().equals(firstTopic) ? firstIndex : 0));
    }

    private static Stream<PartitionRef> reassigning(TopicImage topic, int firstIndex) {
        return IntStream.range(firstIndex, topic.partitions().size())
                .filter(index -> topic.partitions().get(index).isReassigning())
                .mapToObj(index -> new PartitionRef(topic, index));
    }

    private static Change change(Supplier<String> detail, boolean validateOnly) {
        return new Change(Operation.ALTER_CLUSTER, List.of(Resource.CLUSTER), detail, validateOnly);
    }
}
