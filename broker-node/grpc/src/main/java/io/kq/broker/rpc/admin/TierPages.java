package io.kq.broker.rpc.admin;

import io.kq.broker.rpc.PageToken;
import io.kq.broker.tiering.TierStatus;
import io.kq.broker.tiering.TieredStorage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import io.kq.v1.DescribeTiersRequest;
import io.kq.v1.DescribeTiersResponse;
import io.kq.v1.LocalTier;
import io.kq.v1.PartitionTier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The page of partitions that a DescribeTiers request selects.
 *
 * @param end exclusive
 */
record TierPages(MetadataImage image, TopicImage topic, int first, int end) {

    static TierPages of(DescribeTiersRequest request, MetadataImage image) {
        TopicImage topic =
                image.topic(request.getTopic())
                        .orElseThrow(
                                () ->
                                        new RejectedException(
                                                ErrorCode.TOPIC_NOT_FOUND,
                                                "Topic '"
                                                        + request.getTopic()
                                                        + "' does not exist."));
        if (request.getFirstPartition() < 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "first_partition is "
                            + request.getFirstPartition()
                            + ", but must be at least 0.");
        }
        int count = image.hasTier(topic) ? topic.partitions().size() : 0;
        int first = Math.min(count, request.getFirstPartition());
        int end = Math.min(count, first + PageToken.size(request.getPartitionCount()));
        return new TierPages(image, topic, first, end);
    }

    List<Integer> leaders() {
        return IntStream.range(first, end)
                .mapToObj(this::leader)
                .filter(id -> id >= 0)
                .distinct()
                .toList();
    }

    private int leader(int partition) {
        return topic.partitions().get(partition).leader();
    }

    /** What this node knows of the partitions that it leads. */
    Map<Integer, LocalTier> own(Optional<TieredStorage> storage) {
        Map<Integer, LocalTier> own = new HashMap<>();
        if (storage.isEmpty() || first == end) {
            return own;
        }
        for (TierStatus tier : storage.get().led().get()) {
            if (tier.id().topicId().equals(topic.id())) {
                own.put(
                        tier.id().partition(),
                        LocalTier.newBuilder()
                                .setStartOffset(storage.get().localStart().applyAsLong(tier.id()))
                                .setSizeBytes(tier.localBytes())
                                .setLagRecords(tier.lagRecords())
                                .setLagBytes(tier.lagBytes())
                                .setLagMs(tier.lagAge().toMillis())
                                .setUploadError(tier.lastError().orElse(""))
                                .build());
            }
        }
        return own;
    }

    DescribeTiersResponse response(
            Map<Integer, LocalTier> own, List<DescribeTiersResponse> others) {
        Map<Integer, LocalTier> local = new HashMap<>(own);
        others.stream()
                .flatMap(page -> page.getPartitionsList().stream())
                .filter(PartitionTier::hasLocal)
                .forEach(tier -> local.put(tier.getPartition(), tier.getLocal()));
        DescribeTiersResponse.Builder response = DescribeTiersResponse.newBuilder();
        for (int partition = first; partition < end; partition++) {
            Optional<TierPointer> pointer =
                    image.tiers()
                            .pointer(new TopicIdPartition(topic.id(), partition))
                            .filter(uploaded -> uploaded.sequence() > 0);
            PartitionTier.Builder tier =
                    PartitionTier.newBuilder()
                            .setPartition(partition)
                            .setRemoteEndOffset(pointer.map(TierPointer::endOffset).orElse(-1L))
                            .setRemoteBytes(pointer.map(TierPointer::sizeBytes).orElse(0L));
            Optional.ofNullable(local.get(partition)).ifPresent(tier::setLocal);
            response.addPartitions(tier);
        }
        boolean more = first < end && end < topic.partitions().size();
        return response.setNextPartition(more ? end : 0).build();
    }
}
