package io.kq.metadata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group that Ratis has registered but not started, as a shard is while it is opened. */
class OpeningGroupIT {

    private static final String CLUSTER = "opening";

    @TempDir Path directory;

    @Test
    void itReportsNoSilentVoters() throws IOException {
        Voter self = voter(0);
        RaftConfig config =
                RaftConfig.of(List.of(self, voter(1)), directory, self.host(), self.port());
        try (RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(RaftNames.peerId(self.nodeId(), self.directoryId()))
                        .setGroup(RaftNames.group(CLUSTER, config))
                        .setStateMachine(new BaseStateMachine())
                        .setProperties(RaftSettings.of(config, RaftRecovery.recover(config)))
                        .build()) {
            RatisGroup group =
                    new RatisGroup(
                            server,
                            new RaftPeers(server),
                            RaftNames.groupId(CLUSTER),
                            ClientId.randomId());

            assertThat(group.silences()).isEmpty();
        }
    }

    /** Once others have joined, a longer wait would keep that voter from standing for election. */
    @Test
    void aSingleVotersGroupGetsTheOrdinaryStepDownWait() throws IOException {
        Voter self = voter(0);
        RaftConfig config = RaftConfig.of(List.of(self), directory, self.host(), self.port());
        RaftProperties properties = RaftSettings.of(config, RaftRecovery.recover(config));
        try (RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(RaftNames.peerId(self.nodeId(), self.directoryId()))
                        .setGroup(RaftNames.group(CLUSTER, config))
                        .setStateMachineRegistry(
                                RaftSettings.withStepDownWait(
                                        _ -> new BaseStateMachine(), properties, config))
                        .setProperties(properties)
                        .build()) {
            assertThat(server.getDivision(RaftNames.groupId(CLUSTER)))
                    .extracting("leaderStepDownWaitTime")
                    .isEqualTo(RaftSettings.millis(config.electionTimeoutMax().multipliedBy(3)));
        }
    }

    private static Voter voter(int id) {
        return new Voter(id, new UUID(1, id), "127.0.0.1", FreePorts.next());
    }
}
