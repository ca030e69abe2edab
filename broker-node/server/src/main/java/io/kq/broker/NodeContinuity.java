package io.kq.broker;

import io.kq.broker.birth.DirectoryHold;
import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.continuity.ContinuityGuard;
import io.kq.broker.continuity.MarksFile;
import io.kq.broker.continuity.RaftProgress;
import io.kq.broker.continuity.VolumeWitness;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.quorum.QuorumMember;
import io.kq.broker.rpc.node.ContinuityService;
import io.kq.broker.rpc.node.GrpcMarkExchange;
import io.kq.runtime.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The step between knowing who this node is and starting Raft: is its volume an older copy? */
record NodeContinuity(ContinuityGuard guard, int nodeId) {

    private static final Logger LOG = LoggerFactory.getLogger(NodeContinuity.class);

    /**
     * Blocks until this node may start Raft: for ever, if the other voters never come.
     *
     * @throws io.kq.broker.config.StartRefusedException its history differs from the running
     *     voters', or is older than its data directory has seen it
     */
    static NodeContinuity await(
            NodeConfig config,
            NodeBootstrap bootstrap,
            NodeEnvironment environment,
            StopSequence stop) {
        // The log store has not locked the directories yet, and the wait may be long.
        DirectoryHold hold = DirectoryHold.take(config.dataDirectories());
        try (hold) {
            MarksFile marks =
                    new MarksFile(config.metadataDirectory(), bootstrap.identity().clusterId());
            Optional<VolumeWitness> witness = checkedWitness(config, bootstrap.identity(), marks);
            GrpcMarkExchange network =
                    new GrpcMarkExchange(bootstrap.sockets(), config.quorum().electionTimeout());
            ContinuityGuard guard =
                    new ContinuityGuard(
                            new ContinuityGuard.Config(
                                    config.quorum().peers(),
                                    config.settings().get(NodeKeys.METADATA_ALLOW_ROLLBACK),
                                    environment.random().nextLong()),
                            bootstrap::identity,
                            marks,
                            witness,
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

    /**
     * Empty if the Raft logs are in the data directory, with which they would be restored. An
     * existing copy still counts, because removing {@code metadata.dir} can move older logs there.
     */
    private static Optional<VolumeWitness> checkedWitness(
            NodeConfig config, DirectoryIdentity identity, MarksFile marks) {
        MarksFile copy = MarksFile.copyIn(config.dataDirectory(), identity.clusterId());
        if (config.metadataDirectory().equals(config.dataDirectory()) && !copy.exists()) {
            return Optional.empty();
        }
        VolumeWitness witness = new VolumeWitness(copy);
        if (ContinuityGuard.isOnlyVoter(identity)
                && witness.hasSeenMoreThan(marks.read(identity.raftName()))) {
            String evidence =
                    "the data directory has seen a later state of " + config.metadataDirectory();
            if (!config.settings().get(NodeKeys.METADATA_ALLOW_ROLLBACK)) {
                throw NodeRollback.refusal(evidence);
            }
            LOG.warn(
                    "METADATA_ROLLED_BACK: starting because metadata.allow.rollback=true, although"
                            + " {}. Remove the setting after this start",
                    evidence);
        }
        return Optional.of(witness);
    }

    /** Has the marks follow this node's Raft groups, whenever it is a voter. */
    void watch(QuorumMember member) {
        guard.watch(
                () -> member.quorum().map(raft -> RaftProgress.of(raft, nodeId)).orElse(List.of()));
    }
}
