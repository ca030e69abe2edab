package io.kq.broker;

import io.kq.broker.birth.DirectoryHold;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.continuity.ContinuityGuard;
import io.kq.broker.continuity.MarksFile;
import io.kq.broker.continuity.RaftProgress;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.quorum.QuorumMember;
import io.kq.broker.rpc.node.ContinuityService;
import io.kq.broker.rpc.node.GrpcMarkExchange;
import io.kq.runtime.EventLoop;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The step between knowing who this node is and starting Raft: is its volume an older copy? */
record NodeContinuity(ContinuityGuard guard, int nodeId) {

    /**
     * Blocks until this node may start Raft: for ever, if the other voters never come.
     *
     * @throws io.kq.broker.config.StartRefusedException its history differs from the running
     *     voters'
     */
    static NodeContinuity await(
            NodeConfig config,
            NodeBootstrap bootstrap,
            NodeEnvironment environment,
            StopSequence stop) {
        // The log store has not locked the directories yet, and the wait may be long.
        DirectoryHold hold = DirectoryHold.take(config.dataDirectories());
        try (hold) {
            GrpcMarkExchange network =
                    new GrpcMarkExchange(bootstrap.sockets(), config.quorum().electionTimeout());
            ContinuityGuard guard =
                    new ContinuityGuard(
                            new ContinuityGuard.Config(
                                    config.quorum().peers(),
                                    config.settings().get(NodeKeys.METADATA_ALLOW_ROLLBACK),
                                    environment.random().nextLong()),
                            bootstrap::identity,
                            new MarksFile(
                                    config.metadataDirectory(), bootstrap.identity().clusterId()),
                            network,
                            EventLoop.start("kq-continuity", environment.faults()),
                            environment.clock());
            stop.add(Stage.SERVICES, "voter marks", guard);
            stop.add(Stage.SERVICES, "voter mark connections", network);
            bootstrap.server().serveNodesEarly(new ContinuityService(guard));
            stop.await(guard.start());
            return new NodeContinuity(guard, config.nodeId());
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Has the marks follow this node's Raft groups, whenever it is a voter. */
    void watch(QuorumMember member) {
        guard.watch(
                () -> member.quorum().map(raft -> RaftProgress.of(raft, nodeId)).orElse(List.of()));
    }
}
