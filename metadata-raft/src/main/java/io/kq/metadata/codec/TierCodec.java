package io.kq.metadata.codec;

import com.google.protobuf.ByteString;
import io.kq.internal.v1.CompactionEndedRecord;
import io.kq.internal.v1.KeptTopicRemovedRecord;
import io.kq.internal.v1.MetadataRecord;
import io.kq.internal.v1.TierPointerRecord;
import io.kq.internal.v1.TierStoreClaimedRecord;
import io.kq.internal.v1.TierTombstoneRecord;
import io.kq.internal.v1.TopicKeptRecord;
import io.kq.internal.v1.TopicRestoredRecord;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import java.util.UUID;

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
                .setOriginTopicId(bytes(pointer.origin()))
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
                record.getSizeBytes(),
                optionalId(record.getOriginTopicId()));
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

    static TierChanged decode(TopicKeptRecord record) {
        return new TierChanged(
                new TierFact.Kept(
                        new KeptTopic(
                                FromProto.uuid(record.getTopicId()),
                                record.getName(),
                                record.getPartitionCount(),
                                record.getReplicationFactor(),
                                record.getLeaderEpoch(),
                                record.getConfigsMap(),
                                record.getFormerlyCompacted(),
                                record.getDeletedAtMs(),
                                record.getKeepMs(),
                                new KeptTopic.Details(
                                        KeptPositions.parse(record.getPositions().toByteArray()),
                                        record.getLostOffsetCount(),
                                        record.getLossUnknown(),
                                        record.getPointMs(),
                                        record.getCopying()))));
    }

    static TierChanged decode(KeptTopicRemovedRecord record) {
        return new TierChanged(
                new TierFact.KeptRemoved(
                        FromProto.uuid(record.getTopicId()), optionalId(record.getSuccessorId())));
    }

    static TierChanged decode(TopicRestoredRecord record) {
        return new TierChanged(
                new TierFact.Restored(
                        FromProto.uuid(record.getTopicId()),
                        record.getLeaderEpoch(),
                        record.getEndOffsetsList()));
    }

    private static Optional<UUID> optionalId(ByteString id) {
        return id.isEmpty() ? Optional.empty() : Optional.of(FromProto.uuid(id));
    }

    private static ByteString bytes(Optional<UUID> id) {
        return id.map(ToProto::bytes).orElse(ByteString.EMPTY);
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
        public MetadataRecord.Builder onKept(TierFact.Kept fact) {
            KeptTopic topic = fact.topic();
            KeptTopic.Details details = topic.details();
            return MetadataRecord.newBuilder()
                    .setTopicKept(
                            TopicKeptRecord.newBuilder()
                                    .setTopicId(ToProto.bytes(topic.id()))
                                    .setName(topic.name())
                                    .setPartitionCount(topic.partitionCount())
                                    .setReplicationFactor(topic.replicationFactor())
                                    .setLeaderEpoch(topic.leaderEpoch())
                                    .putAllConfigs(topic.configs())
                                    .setFormerlyCompacted(topic.formerlyCompacted())
                                    .setDeletedAtMs(topic.deletedAtMillis())
                                    .setKeepMs(topic.keepMillis())
                                    .setPositions(
                                            ByteString.copyFrom(details.positions().toBytes()))
                                    .setLostOffsetCount(details.lostOffsetCount())
                                    .setLossUnknown(details.lossUnknown())
                                    .setPointMs(details.pointMillis())
                                    .setCopying(details.copying()));
        }

        @Override
        public MetadataRecord.Builder onKeptRemoved(TierFact.KeptRemoved fact) {
            return MetadataRecord.newBuilder()
                    .setKeptTopicRemoved(
                            KeptTopicRemovedRecord.newBuilder()
                                    .setTopicId(ToProto.bytes(fact.topicId()))
                                    .setSuccessorId(bytes(fact.successor())));
        }

        @Override
        public MetadataRecord.Builder onRestored(TierFact.Restored fact) {
            return MetadataRecord.newBuilder()
                    .setTopicRestored(
                            TopicRestoredRecord.newBuilder()
                                    .setTopicId(ToProto.bytes(fact.topicId()))
                                    .setLeaderEpoch(fact.leaderEpoch())
                                    .addAllEndOffsets(fact.endOffsets()));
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
