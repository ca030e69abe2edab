package io.kq.metadata.codec;

import io.kq.metadata.record.PartitionState;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A partition's state to protobuf and back. An image is mostly these, so the lists of broker ids go
 * through protobuf's primitive accessors, and their elements are shared. Any thread.
 */
final class PartitionStateCodec {

    /**
     * The boxed id that was decoded last, by its low bits. The JVM shares only ids below 128; boxes
     * of larger ones would be a quarter of the image. Races are harmless: an Integer is immutable.
     */
    private static final @Nullable Integer[] BOXED_IDS = new Integer[1 << 12];

    private PartitionStateCodec() {}

    static io.kq.internal.v1.PartitionState toProto(PartitionState state) {
        var proto = io.kq.internal.v1.PartitionState.newBuilder();
        copy(state.replicas(), proto::addReplicaIds);
        copy(state.isr(), proto::addIsrIds);
        copy(state.elr(), proto::addElrIds);
        copy(state.adding(), proto::addAddingIds);
        copy(state.removing(), proto::addRemovingIds);
        copy(state.unclean(), proto::addUncleanIds);
        return proto.setLeaderId(state.leader())
                .setLeaderEpoch(state.leaderEpoch())
                .setPartitionEpoch(state.partitionEpoch())
                .setUncleanElectionEpoch(state.uncleanElectionEpoch())
                .setLateCommitEpoch(state.lateCommitEpoch())
                .setLostBeforeOffset(state.lostBeforeOffset())
                .build();
    }

    static PartitionState fromProto(io.kq.internal.v1.PartitionState proto) {
        FromProto.known(proto);
        List<Integer> replicas = ids(proto.getReplicaIdsCount(), proto::getReplicaIds);
        return new PartitionState(
                replicas,
                isFullyInSync(proto) ? replicas : ids(proto.getIsrIdsCount(), proto::getIsrIds),
                ids(proto.getElrIdsCount(), proto::getElrIds),
                proto.getLeaderId(),
                proto.getLeaderEpoch(),
                proto.getPartitionEpoch(),
                ids(proto.getAddingIdsCount(), proto::getAddingIds),
                ids(proto.getRemovingIdsCount(), proto::getRemovingIds),
                ids(proto.getUncleanIdsCount(), proto::getUncleanIds),
                proto.getUncleanElectionEpoch(),
                proto.getLateCommitEpoch(),
                proto.getLostBeforeOffset());
    }

    private static void copy(List<Integer> ids, IntConsumer target) {
        for (int i = 0; i < ids.size(); i++) {
            target.accept(ids.get(i));
        }
    }

    /** Whether the ISR is the list of replicas, in the same order. */
    private static boolean isFullyInSync(io.kq.internal.v1.PartitionState proto) {
        boolean same = proto.getIsrIdsCount() == proto.getReplicaIdsCount();
        for (int i = 0; same && i < proto.getIsrIdsCount(); i++) {
            same = proto.getIsrIds(i) == proto.getReplicaIds(i);
        }
        return same;
    }

    private static List<Integer> ids(int count, IntUnaryOperator idAt) {
        if (count == 0) {
            return List.of();
        }
        Integer[] ids = new Integer[count];
        for (int i = 0; i < count; i++) {
            ids[i] = boxed(idAt.applyAsInt(i));
        }
        return List.of(ids);
    }

    private static Integer boxed(int id) {
        int slot = id & (BOXED_IDS.length - 1);
        Integer boxed = BOXED_IDS[slot];
        if (boxed == null || boxed != id) {
            boxed = id;
            BOXED_IDS[slot] = boxed;
        }
        return boxed;
    }
}
