package io.kq.metadata.group;

import io.kq.metadata.streams.StreamsJoin;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.Topology;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Optional;

/** Keeps all members of a group on one protocol and one topology (rule 21). Pure. */
public final class StreamsAdmission {
    private StreamsAdmission() {}

    /**
     * The group's streams state once the member has joined. The first member of an empty group
     * decides it.
     *
     * @param join present for the first request of a streams member
     * @throws RejectedException GROUP_NOT_FOUND, or INVALID_ARGUMENT for another topology
     */
    static Optional<StreamsState> admit(
            String groupId,
            Optional<StreamsState> state,
            int memberCount,
            MemberInfo member,
            Optional<StreamsJoin> join) {
        Optional<Topology> topology = join.map(StreamsJoin::topology);
        if (memberCount == 0) {
            return topology.map(StreamsState::of);
        }
        if (state.isPresent() != member.streams().isPresent()) {
            throw state.isPresent()
                    ? otherProtocol(groupId, "streams")
                    : otherProtocol(groupId, "consumer");
        }
        if (topology.isPresent() && !topology.equals(state.map(StreamsState::topology))) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "Streams group '"
                            + groupId
                            + "' has "
                            + memberCount
                            + " member(s) with another topology or other settings for its internal"
                            + " topics. Stop all instances, and start the new version when the"
                            + " group is empty; it keeps its offsets.");
        }
        return state;
    }

    /** The error for a member of a group whose members use the protocol {@code used}. */
    public static RejectedException otherProtocol(String groupId, String used) {
        return new RejectedException(
                        ErrorCode.GROUP_NOT_FOUND,
                        "Group '"
                                + groupId
                                + "' has members with group.protocol="
                                + used
                                + ". Stop them and wait until the group is empty; it keeps its"
                                + " offsets.")
                .with("group_type", used);
    }
}
