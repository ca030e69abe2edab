package io.kq.broker.rpc.admin;

import io.kq.broker.tiering.TierStatus;
import io.kq.broker.tiering.TieredStorage;
import io.kq.metadata.image.MetadataImage;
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

/** The response to a DescribeTiers request. */
record TierPages(MetadataImage image, PartitionPage page) {

    static TierPages of(DescribeTiersRequest request, MetadataImage image) {
        PartitionPage page =
                PartitionPage.of(
                        request.getTopic(),
                        request.getFirstPartition(),
                        request.getPartitionCount(),
                        image);
        return new TierPages(
                image, image.hasTier(page.topic()) ? page : new PartitionPage(page.topic(), 0, 0));
    }

    /** What this node knows of the partitions that it leads. */
    Map<Integer, LocalTier> own(Optional<TieredStorage> storage) {
        Map<Integer, LocalTier> own = new HashMap<>();
        if (storage.isEmpty() || page.first() == page.end()) {
            return own;
        }
        for (TierStatus tier : storage.get().led().get()) {
            if (tier.id().topicId().equals(page.topic().id())) {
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
                .flatMap(other -> other.getPartitionsList().stream())
                .filter(PartitionTier::hasLocal)
                .forEach(tier -> local.put(tier.getPartition(), tier.getLocal()));
        DescribeTiersResponse.Builder response = DescribeTiersResponse.newBuilder();
        for (int partition = page.first(); partition < page.end(); partition++) {
            Optional<TierPointer> pointer =
                    image.tiers()
                            .pointer(new TopicIdPartition(page.topic().id(), partition))
                            .filter(uploaded -> uploaded.sequence() > 0);
            PartitionTier.Builder tier =
                    PartitionTier.newBuilder()
                            .setPartition(partition)
                            .setRemoteEndOffset(pointer.map(TierPointer::endOffset).orElse(-1L))
                            .setRemoteBytes(pointer.map(TierPointer::sizeBytes).orElse(0L));
            Optional.ofNullable(local.get(partition)).ifPresent(tier::setLocal);
            response.addPartitions(tier);
        }
        return response.setNextPartition(page.next()).build();
    }
}
