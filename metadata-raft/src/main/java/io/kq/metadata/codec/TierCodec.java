package io.kq.metadata.codec;

import io.kq.internal.v1.CompactionEndedRecord;
import io.kq.internal.v1.MetadataRecord;
import io.kq.internal.v1.TierPointerRecord;
import io.kq.internal.v1.TierStoreClaimedRecord;
import io.kq.internal.v1.TierTombstoneRecord;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;

/** The records of tiered storage to and from protobuf. */
public final class TierCodec {

    private TierCodec() {}

    static MetadataRecord encode(TierFact fact) {
        return fact.accept(new Encoder()).build();
    }

    /** A pointer as records and requests to the controller carry it. */
    public static TierPointerRecord encode(TopicIdPartition partition, TierPointer pointer) {
        return TierPointerRecord.newBuilder()
                .setTopicId(ToProto.bytes(partition.topicId()))
                .setPartition(partition.partition())
                .setGeneration(pointer.generation())
                .setSequence(pointer.sequence())
                .setManifest(pointer.manifest())
                .setStartOffset(pointer.startOffset())
                .setEndOffset(pointer.endOffset())
                .setLastEpoch(pointer.lastEpoch())
                .setSizeBytes(pointer.sizeBytes())
                .build();
    }

    /**
     * The pointer in a record.
     *
     * @throws IllegalArgumentException its fields contradict each other
     */
    public static TierPointer pointer(TierPointerRecord record) {
        return new TierPointer(
                record.getGeneration(),
                record.getSequence(),
                record.getManifest(),
                record.getStartOffset(),
                record.getEndOffset(),
                record.getLastEpoch(),
                record.getSizeBytes());
    }

    static TierChanged decode(TierPointerRecord record) {
        TopicIdPartition partition =
                new TopicIdPartition(FromProto.uuid(record.getTopicId()), record.getPartition());
        return new TierChanged(new TierFact.Pointer(partition, pointer(record)));
    }

    static TierChanged decode(TierTombstoneRecord record) {
        TierId tier = new TierId(FromProto.uuid(record.getTopicId()), record.getGeneration());
        return new TierChanged(new TierFact.Tombstone(tier, record.getPresent()));
    }

    static TierChanged decode(TierStoreClaimedRecord record) {
        return new TierChanged(new TierFact.StoreClaimed(FromProto.uuid(record.getClaimId())));
    }

    static TierChanged decode(CompactionEndedRecord record) {
        return new TierChanged(new TierFact.CompactionEnded(FromProto.uuid(record.getTopicId())));
    }

    private static final class Encoder implements TierFact.Visitor<MetadataRecord.Builder> {

        @Override
        public MetadataRecord.Builder onPointer(TierFact.Pointer fact) {
            return MetadataRecord.newBuilder()
                    .setTierPointer(encode(fact.partition(), fact.pointer()));
        }

        @Override
        public MetadataRecord.Builder onTombstone(TierFact.Tombstone fact) {
            return MetadataRecord.newBuilder()
                    .setTierTombstone(
                            TierTombstoneRecord.newBuilder()
                                    .setTopicId(ToProto.bytes(fact.tier().topicId()))
                                    .setGeneration(fact.tier().generation())
                                    .setPresent(fact.present()));
        }

        @Override
        public MetadataRecord.Builder onStoreClaimed(TierFact.StoreClaimed fact) {
            return MetadataRecord.newBuilder()
                    .setTierStoreClaimed(
                            TierStoreClaimedRecord.newBuilder()
                                    .setClaimId(ToProto.bytes(fact.claimId())));
        }

        @Override
        public MetadataRecord.Builder onCompactionEnded(TierFact.CompactionEnded fact) {
            return MetadataRecord.newBuilder()
                    .setCompactionEnded(
                            CompactionEndedRecord.newBuilder()
                                    .setTopicId(ToProto.bytes(fact.topicId())));
        }
    }
}
