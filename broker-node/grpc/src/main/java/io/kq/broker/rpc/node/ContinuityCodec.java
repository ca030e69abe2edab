package io.kq.broker.rpc.node;

import io.kq.broker.continuity.core.History;
import io.kq.broker.continuity.core.History.Mark;
import io.kq.broker.continuity.core.Marks;
import io.kq.broker.continuity.core.VoterStatus;
import io.kq.broker.continuity.core.VoterStatus.Progress;
import io.kq.broker.continuity.core.VoterStatus.Voters;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.RaftGroupProgress;
import io.kq.internal.v1.VoterHistory;
import io.kq.internal.v1.VoterMark;
import io.kq.internal.v1.VoterMarks;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** A voter's status on the wire. */
final class ContinuityCodec {

    private ContinuityCodec() {}

    static VoterMarks toProto(VoterStatus status) {
        VoterMarks.Builder message =
                VoterMarks.newBuilder()
                        .setClusterId(status.clusterId())
                        .setNodeId(status.nodeId())
                        .setOwn(toProto(status.marks().name(), status.marks().own()))
                        .setVotersVersion(status.voters().version())
                        .setVoting(status.voting())
                        .setAllowsRollback(status.allowsRollback());
        status.marks().seen().forEach((name, history) -> message.addSeen(toProto(name, history)));
        status.voters().names().forEach((id, name) -> message.putVoters(id, UuidBytes.of(name)));
        for (Progress group : status.groups()) {
            message.addGroups(
                    RaftGroupProgress.newBuilder()
                            .setLeaderId(group.leaderId())
                            .setCommittedIndex(group.committedIndex()));
        }
        return message.build();
    }

    /**
     * Reads one.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT
     */
    static VoterStatus fromProto(VoterMarks message) {
        Map<UUID, History> seen = new HashMap<>();
        message.getSeenList().forEach(history -> seen.put(name(history), fromProto(history)));
        Map<Integer, UUID> voters = new HashMap<>();
        message.getVotersMap()
                .forEach((id, name) -> voters.put(id, UuidBytes.parse(name, "voters")));
        return new VoterStatus(
                message.getClusterId(),
                message.getNodeId(),
                new Voters(message.getVotersVersion(), voters),
                new Marks(name(message.getOwn()), fromProto(message.getOwn()), seen),
                message.getVoting(),
                message.getAllowsRollback(),
                message.getGroupsList().stream()
                        .map(group -> new Progress(group.getLeaderId(), group.getCommittedIndex()))
                        .toList());
    }

    private static VoterHistory toProto(UUID name, History history) {
        VoterHistory.Builder message =
                VoterHistory.newBuilder().setRaftName(UuidBytes.of(name)).setFloor(history.floor());
        for (Mark mark : history.marks()) {
            message.addMarks(
                    VoterMark.newBuilder().setRun(mark.run()).setSequence(mark.sequence()));
        }
        return message.build();
    }

    private static History fromProto(VoterHistory message) {
        return new History(
                message.getFloor(),
                message.getMarksList().stream()
                        .map(mark -> new Mark(mark.getRun(), mark.getSequence()))
                        .toList());
    }

    private static UUID name(VoterHistory message) {
        return UuidBytes.parse(message.getRaftName(), "raft_name");
    }
}
