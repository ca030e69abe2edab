package io.kq.broker.request.log;

import io.kq.broker.partition.TopicSettings;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin.Protocol;
import io.kq.broker.request.Resource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves DeleteRecords, which advances the log start offsets of partitions. Any thread may call it,
 * and it never blocks.
 */
public final class RecordDeletions {

    /**
     * The records to delete from one partition.
     *
     * @param beforeOffset at most the high watermark; -1: the high watermark
     */
    public record Deletion(String topic, int partition, long beforeOffset) {}

    private final LogResources resources;

    RecordDeletions(LogResources resources) {
        this.resources = resources;
    }

    /**
     * Starts and audits the deletions. On the Kafka protocol, as in Kafka, a topic whose cleanup
     * policy lacks {@code delete} is rejected with FAILED_PRECONDITION.
     *
     * @return the new log start offsets, in the same order
     * @throws RejectedException INVALID_ARGUMENT: too many partitions
     */
    public List<Routed<Long>> delete(RequestContext context, List<Deletion> deletions) {
        LogOperations.requireFewPartitions(deletions.size());
        PartitionRouter router = new PartitionRouter(resources, context, Operation.DELETE_RECORDS);
        List<Routed<Long>> results = new ArrayList<>();
        for (Deletion deletion : deletions) {
            PartitionRef ref = PartitionRef.byName(deletion.topic(), deletion.partition());
            results.add(
                    router.run(
                            ref,
                            leader -> {
                                ref.topicIn(resources.metadata().image())
                                        .ifPresent(SchemaGate::protect);
                                if (context.origin().protocol() == Protocol.KAFKA) {
                                    requireDeletePolicy(ref);
                                }
                                return resources
                                        .reads()
                                        .deleteRecords(leader, deletion.beforeOffset());
                            }));
        }
        audit(context, deletions, results);
        return results;
    }

    private void requireDeletePolicy(PartitionRef ref) {
        TopicSettings settings = resources.registry().topicSettings();
        if (!ref.topicIn(resources.metadata().image())
                .map(topic -> settings.includes(TopicConfig.CLEANUP_POLICY, topic, "delete"))
                .orElse(true)) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "the topic's cleanup.policy does not include delete");
        }
    }

    /**
     * Audits the local results. A listener that forwards deletions audits the call itself, because
     * only it sees their results.
     */
    private static void audit(
            RequestContext context, List<Deletion> deletions, List<Routed<Long>> results) {
        List<Resource> topics =
                deletions.stream().map(one -> Resource.topic(one.topic())).distinct().toList();
        Supplier<String> detail =
                () ->
                        deletions.stream()
                                .map(one ->
                                        one.topic()
                                                + "-"
                                                + one.partition()
                                                + " before "
                                                + one.beforeOffset())
                                .collect(Collectors.joining(", "));
        List<CompletableFuture<String>> outcomes =
                results.stream()
                        .map(one ->
                                one.withoutForwarding()
                                        .handle((start, failure) -> Change.result(failure)))
                        .toList();
        CompletableFuture<?> _ =
                context.audited(
                        new Change(Operation.DELETE_RECORDS, topics, detail, false),
                        () -> CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new)),
                        done -> outcomes.stream().map(CompletableFuture::join).toList());
    }
}
