package io.kq.broker.share.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.internal.v1.StoredShareState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.ShareStateTopic;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and decodes the values of the records in the share state topic. */
public final class StateCodec {

    private StateCodec() {}

    public static byte[] bytes(StoredState state) {
        return toProto(state).toByteArray();
    }

    /**
     * Reads a value. Its snapshot stays encoded.
     *
     * @throws RejectedException STORAGE_FAULT
     */
    public static StoredState state(byte[] bytes) {
        try {
            return fromProto(StoredShareState.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "A record of " + ShareStateTopic.NAME + " is malformed.");
        }
    }

    public static StoredShareState toProto(StoredState state) {
        StoredShareState.Builder proto = StoredShareState.newBuilder();
        state.pages().forEach((id, page) -> proto.putPages(id, ByteString.copyFrom(page)));
        return proto.setStateEpoch(state.owner().stateEpoch())
                .setLeaderEpoch(state.owner().leaderEpoch())
                .setGeneration(state.owner().generation())
                .setSequence(state.owner().sequence())
                .setSnapshot(ByteString.copyFrom(state.snapshot()))
                .build();
    }

    public static StoredState fromProto(StoredShareState proto) {
        Map<Integer, byte[]> pages = new TreeMap<>();
        proto.getPagesMap().forEach((id, page) -> pages.put(id, page.toByteArray()));
        return new StoredState(
                new StateOwner(
                        proto.getStateEpoch(),
                        proto.getLeaderEpoch(),
                        proto.getGeneration(),
                        proto.getSequence()),
                proto.getSnapshot().toByteArray(),
                pages);
    }
}
