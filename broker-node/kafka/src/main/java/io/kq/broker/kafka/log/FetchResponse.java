package io.kq.broker.kafka.log;

import io.kq.broker.fetch.SliceRead;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.SliceRecords;
import io.kq.broker.partition.Isolation;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.AbortedTransaction;
import io.kq.kafka.shaded.common.message.FetchResponseData.FetchableTopicResponse;
import io.kq.kafka.shaded.common.message.FetchResponseData.NodeEndpoint;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds the response to one Fetch request, in the order in which partitions are added. */
final class FetchResponse {

    private static final int STORAGE_ERROR_VERSION = 6;
    private static final int ZSTD_VERSION = 10;
    private static final int LEADER_HINT_VERSION = 16;

    private final short version;
    private final Isolation isolation;
    private final MetadataImage image;
    private final Predicate<TopicImage> storesZstd;
    private final LeaderHints hints;
    private final FetchResponseData response = new FetchResponseData();
    private final List<SliceRecords> slices = new ArrayList<>();

    private @Nullable PartitionRef last;

    /** Of the topic of {@link #last}. */
    private List<PartitionData> partitions = List.of();

    FetchResponse(
            short version,
            Isolation isolation,
            MetadataImage image,
            Predicate<TopicImage> storesZstd,
            String listener) {
        this.version = version;
        this.isolation = isolation;
        this.image = image;
        this.storesZstd = storesZstd;
        this.hints = new LeaderHints(image, listener);
    }

    /** Takes ownership of the read's slice. */
    void add(PartitionRef ref, SliceRead read) {
        PartitionData partition =
                new PartitionData()
                        .setPartitionIndex(ref.partition())
                        .setHighWatermark(read.marks().highWatermark())
                        .setLastStableOffset(read.marks().lastStableOffset())
                        .setLogStartOffset(read.marks().logStartOffset())
                        .setPreferredReadReplica(read.preferredReplica())
                        .setRecords(MemoryRecords.EMPTY);
        partitionsOfTopic(ref).add(partition);
        Errors error = error(ref, read.failure());
        partition.setAbortedTransactions(aborted(read, error));
        if (error == Errors.NONE && read.slice().sizeBytes() > 0) {
            SliceRecords records = new SliceRecords(read.slice());
            slices.add(records);
            partition.setRecords(records);
            return;
        }
        read.slice().close();
        partition.setErrorCode(error.code());
        EpochEnd divergence = read.divergence();
        if (divergence != null) {
            partition
                    .divergingEpoch()
                    .setEpoch(divergence.leaderEpoch())
                    .setEndOffset(divergence.endOffset());
        }
        if (version >= LEADER_HINT_VERSION) {
            hints.of(ref, error)
                    .ifPresent(hint ->
                            partition
                                    .currentLeader()
                                    .setLeaderId(hint.nodeId())
                                    .setLeaderEpoch(hint.leaderEpoch()));
        }
    }

    /** Null where Kafka has no list. It has an empty one for a partition that it does not read. */
    private @Nullable List<AbortedTransaction> aborted(SliceRead read, Errors error) {
        if (error != Errors.NONE) {
            return switch (error) {
                case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, TOPIC_AUTHORIZATION_FAILED ->
                        List.of();
                default -> null;
            };
        }
        if (isolation != Isolation.READ_COMMITTED) {
            return null;
        }
        if (read.slice().abortedTransactions().isEmpty()) {
            return List.of();
        }
        return read.slice().abortedTransactions().stream()
                .map(one ->
                        new AbortedTransaction()
                                .setProducerId(one.producerId())
                                .setFirstOffset(one.firstOffset()))
                .toList();
    }

    private Errors error(PartitionRef ref, @Nullable RejectedException failure) {
        if (failure == null) {
            return version < ZSTD_VERSION && ref.topicIn(image).filter(storesZstd).isPresent()
                    ? Errors.UNSUPPORTED_COMPRESSION_TYPE
                    : Errors.NONE;
        }
        Errors error = Partitions.error(ref, failure);
        return version < STORAGE_ERROR_VERSION ? Partitions.withoutStorageError(error) : error;
    }

    private List<PartitionData> partitionsOfTopic(PartitionRef ref) {
        UUID id = ref.topicId();
        if (last == null
                || !Objects.equals(last.topic(), ref.topic())
                || !Objects.equals(last.topicId(), id)) {
            FetchableTopicResponse topic = new FetchableTopicResponse();
            if (id == null) {
                topic.setTopic(ref.topic());
            } else {
                topic.setTopicId(
                        new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
            }
            response.responses().add(topic);
            partitions = topic.partitions();
        }
        last = ref;
        return partitions;
    }

    Reply finish(int sessionId, Duration throttle) {
        for (LeaderHints.Node node : hints.nodes()) {
            response.nodeEndpoints()
                    .add(
                            new NodeEndpoint()
                                    .setNodeId(node.id())
                                    .setHost(node.host())
                                    .setPort(node.port())
                                    .setRack(node.rack()));
        }
        response.setSessionId(sessionId)
                .setThrottleTimeMs((int) Math.min(Integer.MAX_VALUE, throttle.toMillis()));
        return Reply.of(response, slices).throttled(throttle);
    }
}
