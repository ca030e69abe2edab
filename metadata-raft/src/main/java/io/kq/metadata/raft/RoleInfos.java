package io.kq.metadata.raft;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.DivisionInfo;

/** Reads a group's role without its lock, which Ratis holds during fsyncs. */
final class RoleInfos {

    private RoleInfos() {}

    /**
     * Returns the role, with one retry. Ratis fetches the leader's state, then asserts that its
     * term is the current one. That fails if the leader steps down in between. By then the state is
     * gone, so a second read succeeds.
     */
    static RoleInfoProto of(DivisionInfo info) {
        try {
            return info.getRoleInfoProto();
        } catch (IllegalStateException steppedDown) {
            return info.getRoleInfoProto();
        }
    }
}
