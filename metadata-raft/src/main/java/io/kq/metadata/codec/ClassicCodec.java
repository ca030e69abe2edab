package io.kq.metadata.codec;

import com.google.protobuf.ByteString;
import io.kq.internal.v1.ClassicAssignmentRecord;
import io.kq.internal.v1.ClassicAssignmentsChangedRecord;
import io.kq.internal.v1.ClassicGroupChangedRecord;
import io.kq.internal.v1.ClassicGroupState;
import io.kq.internal.v1.ClassicMemberChangedRecord;
import io.kq.internal.v1.ClassicProtocolRecord;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.shard.ShardRecord.ClassicAssignmentsChanged;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The records of classic groups to protobuf and back. Equal records give equal messages. */
final class ClassicCodec {

    private ClassicCodec() {}

    static ClassicGroupChangedRecord encode(ClassicGroupChanged record) {
        Status status = record.status();
        return ClassicGroupChangedRecord.newBuilder()
                .setState(encode(status.state()))
                .setGeneration(status.generation())
                .setProtocolType(status.protocolType())
                .setProtocolName(status.protocolName())
                .setLeaderId(status.leaderId())
                .setReason(status.reason())
                .setAtMs(record.atMillis())
                .build();
    }

    private static ClassicGroupState encode(State state) {
        return switch (state) {
            case EMPTY -> ClassicGroupState.CLASSIC_GROUP_STATE_EMPTY;
            case PREPARING_REBALANCE -> ClassicGroupState.CLASSIC_GROUP_STATE_PREPARING_REBALANCE;
            case COMPLETING_REBALANCE -> ClassicGroupState.CLASSIC_GROUP_STATE_COMPLETING_REBALANCE;
            case STABLE -> ClassicGroupState.CLASSIC_GROUP_STATE_STABLE;
        };
    }

    static ClassicMemberChangedRecord encode(ClassicMemberChanged record) {
        ClassicMember member = record.member();
        return ClassicMemberChangedRecord.newBuilder()
                .setMemberId(member.id())
                .setInstanceId(member.instanceId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSessionTimeoutMs(member.timeouts().sessionMillis())
                .setRebalanceTimeoutMs(member.timeouts().rebalanceMillis())
                .addAllProtocols(encodeProtocols(member.protocols()))
                .build();
    }

    static List<ClassicProtocolRecord> encodeProtocols(List<Protocol> protocols) {
        return protocols.stream()
                .map(protocol ->
                        ClassicProtocolRecord.newBuilder()
                                .setName(protocol.name())
                                .setMetadata(ByteString.copyFrom(protocol.metadata().asBuffer()))
                                .build())
                .toList();
    }

    static ClassicAssignmentsChangedRecord encode(ClassicAssignmentsChanged record) {
        ClassicAssignmentsChangedRecord.Builder proto =
                ClassicAssignmentsChangedRecord.newBuilder();
        for (Map.Entry<String, OpaqueBytes> one : new TreeMap<>(record.assignments()).entrySet()) {
            proto.addAssignments(
                    ClassicAssignmentRecord.newBuilder()
                            .setMemberId(one.getKey())
                            .setAssignment(ByteString.copyFrom(one.getValue().asBuffer())));
        }
        return proto.build();
    }

    static ClassicGroupChanged decode(String groupId, ClassicGroupChangedRecord proto) {
        Status status =
                new Status(
                        decode(proto.getState()),
                        proto.getGeneration(),
                        proto.getProtocolType(),
                        proto.getProtocolName(),
                        proto.getLeaderId(),
                        proto.getReason());
        return new ClassicGroupChanged(groupId, status, proto.getAtMs());
    }

    private static State decode(ClassicGroupState state) {
        return switch (state) {
            case CLASSIC_GROUP_STATE_EMPTY -> State.EMPTY;
            case CLASSIC_GROUP_STATE_PREPARING_REBALANCE -> State.PREPARING_REBALANCE;
            case CLASSIC_GROUP_STATE_COMPLETING_REBALANCE -> State.COMPLETING_REBALANCE;
            case CLASSIC_GROUP_STATE_STABLE -> State.STABLE;
            case CLASSIC_GROUP_STATE_UNSPECIFIED, UNRECOGNIZED ->
                    throw new UnknownRecordException(
                            "a state of a classic group that this version does not know");
        };
    }

    static ClassicMemberChanged decode(String groupId, ClassicMemberChangedRecord proto) {
        return new ClassicMemberChanged(
                groupId,
                new ClassicMember(
                        proto.getMemberId(),
                        proto.getInstanceId(),
                        proto.getClientId(),
                        proto.getClientHost(),
                        new Timeouts(proto.getSessionTimeoutMs(), proto.getRebalanceTimeoutMs()),
                        decodeProtocols(proto.getProtocolsList())));
    }

    static List<Protocol> decodeProtocols(List<ClassicProtocolRecord> protocols) {
        return protocols.stream()
                .map(one -> new Protocol(one.getName(), bytes(one.getMetadata())))
                .toList();
    }

    static ClassicAssignmentsChanged decode(String groupId, ClassicAssignmentsChangedRecord proto) {
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        for (ClassicAssignmentRecord one : proto.getAssignmentsList()) {
            assignments.put(one.getMemberId(), bytes(one.getAssignment()));
        }
        return new ClassicAssignmentsChanged(groupId, assignments);
    }

    private static OpaqueBytes bytes(ByteString bytes) {
        return OpaqueBytes.of(bytes.toByteArray());
    }
}
