package io.kq.metadata.codec;

import io.kq.internal.v1.BalancerPolicyRecord;
import io.kq.internal.v1.BalancerRunRecord;
import io.kq.internal.v1.PartitionMoveRecord;
import io.kq.internal.v1.PartitionsPinnedRecord;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.BalanceCodec;
import java.util.List;

/** The balancer's records to and from protobuf. */
final class BalancerCodec {

    private BalancerCodec() {}

    static BalancerPolicyRecord encode(BalancerPolicy policy) {
        return BalancerPolicyRecord.newBuilder()
                .setAutomatic(policy.automatic())
                .setPaused(policy.paused())
                .addAllExcludedBrokerIds(policy.excluded())
                .build();
    }

    static BalancerRunRecord encode(BalancerRun run) {
        BalancerRunRecord.Builder record =
                BalancerRunRecord.newBuilder()
                        .setActive(run.active())
                        .setRequestedAtMs(run.requestedAtMillis())
                        .setCompletedMoves(run.completedMoves())
                        .setCompletedBytes(run.completedBytes());
        for (PartitionMove move : run.moves()) {
            record.addMovesBuilder()
                    .setTopicId(ToProto.bytes(move.partition().topicId()))
                    .setPartition(move.partition().partition())
                    .addAllBeforeIds(move.before())
                    .addAllAfterIds(move.after())
                    .setReason(BalanceCodec.toProto(move.reason()))
                    .setExplanation(move.explanation())
                    .setPartitionBytes(move.partitionBytes());
        }
        return record.build();
    }

    static PartitionsPinnedRecord encode(PartitionsPinned record) {
        return PartitionsPinnedRecord.newBuilder()
                .setTopicId(ToProto.bytes(record.topicId()))
                .addAllPartitions(record.partitions())
                .setPinned(record.pinned())
                .build();
    }

    static BalancerPolicyChanged policyChanged(BalancerPolicyRecord record) {
        return new BalancerPolicyChanged(
                new BalancerPolicy(
                        record.getAutomatic(),
                        record.getPaused(),
                        record.getExcludedBrokerIdsList()));
    }

    static BalancerRunChanged runChanged(BalancerRunRecord record) {
        return new BalancerRunChanged(
                new BalancerRun(
                        record.getActive(),
                        record.getRequestedAtMs(),
                        record.getMovesList().stream()
                                .map(move -> move(FromProto.known(move)))
                                .toList(),
                        record.getCompletedMoves(),
                        record.getCompletedBytes()));
    }

    static PartitionsPinned partitionsPinned(PartitionsPinnedRecord record) {
        return new PartitionsPinned(
                FromProto.uuid(record.getTopicId()),
                List.copyOf(record.getPartitionsList()),
                record.getPinned());
    }

    private static PartitionMove move(PartitionMoveRecord move) {
        return new PartitionMove(
                new TopicIdPartition(FromProto.uuid(move.getTopicId()), move.getPartition()),
                move.getBeforeIdsList(),
                move.getAfterIdsList(),
                BalanceCodec.fromProto(move.getReason()),
                move.getExplanation(),
                move.getPartitionBytes());
    }
}
