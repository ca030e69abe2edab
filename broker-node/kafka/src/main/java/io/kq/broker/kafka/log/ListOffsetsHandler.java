package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.partition.Isolation;
import io.kq.broker.request.log.ListedOffset;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.OffsetLookups;
import io.kq.broker.request.log.OffsetSpec;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** ListOffsets. */
final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData> {

    private static final int LEADER_EPOCH_VERSION = 4;
    private static final int OFFSET_NOT_AVAILABLE_VERSION = 5;

    /** What a negative timestamp asks for, and the version that introduced it. */
    private record Special(OffsetSpec spec, int sinceVersion) {}

    private static final Map<Long, Special> SPECIAL_TIMESTAMPS =
            Map.of(
                    -1L, new Special(OffsetSpec.LATEST, 1),
                    -2L, new Special(OffsetSpec.EARLIEST, 1),
                    -3L, new Special(OffsetSpec.MAX_TIMESTAMP, 7),
                    -4L, new Special(OffsetSpec.EARLIEST_LOCAL, 8),
                    -5L, new Special(OffsetSpec.LATEST_TIERED, 9),
                    -6L, new Special(OffsetSpec.PENDING_UPLOAD, 11));

    private final LogOperations operations;

    ListOffsetsHandler(LogOperations operations) {
        this.operations = operations;
    }

    @Override
    public ServedApi<ListOffsetsRequestData> api() {
        return ServedApi.of(
                ApiKeys.LIST_OFFSETS, ListOffsetsRequestData.class, 1, 11, ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ListOffsetsRequestData> request) {
        short version = request.version();
        Isolation isolation = Partitions.isolation(request.body().isolationLevel());
        boolean isV0 = request.sentVersion() == 0;
        Set<PartitionRef> duplicates = isV0 ? Set.of() : duplicates(request.body());
        OffsetLookups lookups = operations.offsets(request.context());
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        List<CompletableFuture<?>> fills = new ArrayList<>();
        int searchCount = 0;
        for (ListOffsetsTopic topic : request.body().topics()) {
            ListOffsetsTopicResponse results = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(results);
            for (ListOffsetsPartition partition : topic.partitions()) {
                ListOffsetsPartitionResponse result =
                        new ListOffsetsPartitionResponse()
                                .setPartitionIndex(partition.partitionIndex());
                results.partitions().add(result);
                PartitionRef ref = PartitionRef.byName(topic.name(), partition.partitionIndex());
                OffsetSpec spec = spec(partition.timestamp(), version);
                if (duplicates.contains(ref)) {
                    result.setErrorCode(Errors.INVALID_REQUEST.code());
                } else if (spec == null) {
                    result.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
                } else {
                    searchCount += spec.isSearch() ? 1 : 0;
                    CompletableFuture<ListedOffset> lookup =
                            isV0 && spec.isSearch()
                                    ? searchOrEnd(lookups, ref, spec)
                                    : lookups.findWithEpoch(
                                            ref,
                                            partition.currentLeaderEpoch(),
                                            spec.within(isolation));
                    fills.add(fill(result, lookup, version));
                }
            }
        }
        LogOperations.requireFewPartitions(searchCount);
        CompletableFuture<Reply> reply = Partitions.replyWhenFilled(request, response, fills);
        lookups.start(reply::isDone);
        return reply;
    }

    /**
     * Version 0 asks where to start so as to miss no record since a time. If there is none yet,
     * that is the end, which is taken before the search so that it skips no new record.
     */
    private static CompletableFuture<ListedOffset> searchOrEnd(
            OffsetLookups lookups, PartitionRef partition, OffsetSpec search) {
        CompletableFuture<ListedOffset> end =
                lookups.findWithEpoch(partition, -1, OffsetSpec.LATEST);
        return lookups.findWithEpoch(partition, -1, search)
                .thenCombine(end, (found, latest) -> found.offset() < 0 ? latest : found);
    }

    private static Set<PartitionRef> duplicates(ListOffsetsRequestData request) {
        Set<PartitionRef> seen = new HashSet<>();
        Set<PartitionRef> duplicates = new HashSet<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                PartitionRef ref = PartitionRef.byName(topic.name(), partition.partitionIndex());
                if (!seen.add(ref)) {
                    duplicates.add(ref);
                }
            }
        }
        return duplicates;
    }

    /** Null if this version gives the timestamp no meaning. */
    private static @Nullable OffsetSpec spec(long timestamp, short version) {
        if (timestamp >= 0) {
            return OffsetSpec.at(timestamp);
        }
        Special special = SPECIAL_TIMESTAMPS.get(timestamp);
        return special == null || version < special.sinceVersion() ? null : special.spec();
    }

    private static CompletableFuture<?> fill(
            ListOffsetsPartitionResponse result,
            CompletableFuture<ListedOffset> lookup,
            short version) {
        return Partitions.fill(
                lookup,
                found ->
                        result.setOffset(found.offset())
                                .setTimestamp(found.timestampMillis())
                                .setLeaderEpoch(
                                        version >= LEADER_EPOCH_VERSION ? found.leaderEpoch() : -1),
                rejection -> {
                    Errors error = ErrorMapping.PARTITION.of(rejection);
                    boolean unknownToClient =
                            error == Errors.OFFSET_NOT_AVAILABLE
                                    && version < OFFSET_NOT_AVAILABLE_VERSION;
                    result.setErrorCode(
                            (unknownToClient ? Errors.LEADER_NOT_AVAILABLE : error).code());
                });
    }
}
