package io.kq.broker;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.config.BalancerKeys;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.Listener;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.config.TopicKeys;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.login.FirstUsers;
import io.kq.broker.metadata.FeedConnector;
import io.kq.broker.metadata.MetadataFollower;
import io.kq.broker.move.VoterLocator;
import io.kq.broker.net.NodeTls;
import io.kq.broker.quorum.Neighbours;
import io.kq.broker.quorum.QuorumMember;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.node.GrpcFeedConnector;
import io.kq.broker.rpc.node.GrpcNodeProbe;
import io.kq.broker.rpc.node.GrpcPeerProbe;
import io.kq.broker.rpc.node.GrpcVoterDirectory;
import io.kq.metadata.FollowedMetadata;
import io.kq.metadata.MetadataConfig;
import io.kq.metadata.MetadataEnvironment;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataRelay;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.completion.TransactionLink;
import io.kq.metadata.controller.ControllerConfig;
import io.kq.metadata.controller.PeerProbe;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.raft.RaftConfig;
import io.kq.metadata.record.VoterSet;
import io.kq.runtime.EventLoop;
import io.kq.runtime.io.DiskFull;
import io.kq.runtime.io.SystemError;
import io.kq.runtime.work.PendingWork;
import io.kq.runtime.work.WorkKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Where this node has its metadata from: its own voter, or another node's feed, as it changes.
 *
 * @param relay the image, whatever it comes from
 * @param member decides what it comes from
 * @param loop the member's
 * @param raftAddress where other voters reach this node's Raft port, if that has a fixed place
 * @param transactions to be connected once this node can write markers
 * @param peerChannels completed by {@link #follow}, for the controller's probes
 */
record NodeMetadata(
        MetadataRelay relay,
        QuorumMember member,
        Neighbours neighbours,
        EventLoop loop,
        Optional<HostPort> raftAddress,
        TransactionLink transactions,
        CompletableFuture<NodeChannels> peerChannels,
        PendingWork feedWait) {

    /** Starts the voter, or prepares to follow. Blocking. */
    static NodeMetadata start(
            NodeConfig config,
            NodeBootstrap bootstrap,
            NodeEnvironment environment,
            MetadataEnvironment outside,
            StopSequence stop) {
        NodeContinuity continuity = NodeContinuity.await(config, bootstrap, environment, stop);
        EventLoop loop = EventLoop.start("kq-quorum", environment.faults());
        stop.add(Stage.LOOPS, "quorum loop", loop);
        MetadataRelay relay = new MetadataRelay(environment.faults());
        Neighbours neighbours =
                new Neighbours(
                        bootstrap.node(),
                        relay,
                        bootstrap.stale(),
                        config.quorum().peers(),
                        new GrpcVoterDirectory(
                                bootstrap.sockets(), config.quorum().electionTimeout()));
        Optional<HostPort> raftAddress =
                config.listeners().metadata().port() == 0
                        ? Optional.empty()
                        : Optional.of(
                                NodeAddresses.raft(
                                        config, bootstrap.raftListener(), environment.host()));
        CompletableFuture<NodeChannels> channels = new CompletableFuture<>();
        PeerProbe peers = new GrpcPeerProbe(channels);
        QuorumMember member =
                new QuorumMember(
                        new QuorumMember.Place(
                                bootstrap.node(), bootstrap.raftDirectory(), raftAddress),
                        relay,
                        identity -> startVoter(config, bootstrap, identity, outside, peers),
                        neighbours,
                        loop,
                        environment.clock(),
                        environment.random());
        continuity.watch(member);
        try {
            member.begin();
        } catch (IOException e) {
            throw DiskFull.message(e)
                    .map(full -> StartRefusedException.diskFull(config.metadataDirectory(), full))
                    .orElseGet(
                            () -> refusal(bootstrap.raftListener(), bootstrap.raftDirectory(), e));
        }
        new VoterLocator(
                        new VoterLocator.Addresses(
                                bootstrap.node(), bootstrap.stale(), bootstrap.announced()),
                        relay,
                        voters -> member.quorum().ifPresent(quorum -> quorum.locate(voters)),
                        new GrpcNodeProbe(bootstrap.sockets(), config.quorum().electionTimeout()),
                        loop)
                .start();
        return new NodeMetadata(
                relay,
                member,
                neighbours,
                loop,
                raftAddress,
                outside.transactions().link(),
                channels,
                bootstrap.work().track(WorkKind.METADATA_FEED));
    }

    MetadataSource source() {
        return relay;
    }

    /** This node's voter; empty while it is none. */
    Optional<MetadataQuorum> quorum() {
        return member.quorum();
    }

    /** Follows the voters while this node is none. The future completes with the first image. */
    CompletableFuture<Void> follow(
            NodeConfig config,
            NodeChannels channels,
            NodeEnvironment environment,
            StopSequence stop) {
        peerChannels.complete(channels);
        EventLoop feedLoop = EventLoop.start("kq-follow", environment.faults());
        stop.add(Stage.LOOPS, "metadata feed loop", feedLoop);
        FeedConnector connector = new GrpcFeedConnector(config.nodeId(), channels);
        return member.run(() -> new Feed(connector, environment, feedLoop));
    }

    void close() {
        member.stop();
        relay.close();
    }

    /** The feed of one voter or another. */
    private final class Feed implements QuorumMember.Following {

        private final FollowedMetadata followed;
        private final MetadataFollower follower;
        private final Runnable detach;
        private final CompletableFuture<Void> caughtUp;

        Feed(FeedConnector connector, NodeEnvironment environment, EventLoop feedLoop) {
            followed = new FollowedMetadata(relay.image(), environment.faults());
            detach = relay.attach(followed);
            follower =
                    new MetadataFollower(
                            neighbours::voterIds,
                            followed,
                            connector,
                            feedLoop,
                            environment.clock(),
                            environment.faults(),
                            feedWait);
            caughtUp = follower.start();
        }

        @Override
        public CompletableFuture<Void> caughtUp() {
            return caughtUp;
        }

        @Override
        public void close() {
            detach.run();
            follower.stop();
            followed.close();
        }
    }

    private static MetadataQuorum startVoter(
            NodeConfig config,
            NodeBootstrap bootstrap,
            DirectoryIdentity identity,
            MetadataEnvironment outside,
            PeerProbe peers)
            throws IOException {
        RaftConfig raft =
                RaftConfig.of(
                                founders(identity),
                                bootstrap.raftDirectory(),
                                bootstrap.raftListener().host(),
                                bootstrap.raftListener().port())
                        .withElectionTimeout(config.quorum().electionTimeout())
                        .withMemory(
                                raftHeapBytes(bootstrap),
                                config.settings().get(NodeKeys.COORDINATION_SHARDS))
                        .withTls(bootstrap.sockets().ports().node().map(NodeTls::credentials));
        ControllerConfig controller =
                ControllerConfig.DEFAULT
                        .withTopicDefaults(
                                new TopicDefaults(
                                        config.topics().partitionCount(),
                                        config.topics().replicationFactor(),
                                        TopicDefaultKeys.minIsr(config.settings()),
                                        NodeTiering.configs(config.settings())))
                        .withCoordinationShards(config.settings().get(NodeKeys.COORDINATION_SHARDS))
                        .withAssumedCapacity(BoundKeys.capacity(config.settings()))
                        .withUncleanElectionDefault(
                                config.settings().get(TopicKeys.UNCLEAN_LEADER_ELECTION))
                        .withAutomaticBalancing(
                                config.settings().get(BalancerKeys.BOOTSTRAP_AUTOMATIC))
                        .withFirstUsers(FirstUsers.read(config.settings()).credentials())
                        .withElectionTimeout(config.quorum().electionTimeout())
                        .withBrokerSession(config.sessions().sessionTimeout());
        return MetadataQuorum.start(
                new MetadataConfig(
                        identity.clusterId(),
                        config.nodeId(),
                        identity.raftName(),
                        raft,
                        controller,
                        Optional.of(config.settings().get(NodeKeys.OFFSETS_RETENTION))
                                .filter(retention -> !retention.isNegative())),
                addresses(identity),
                outside,
                peers);
    }

    /**
     * One that joined later never has a list: with one it could elect itself beside the quorum. Of
     * the others it is looked at until their log has a configuration.
     */
    private static List<VoterSet.Voter> founders(DirectoryIdentity identity) {
        return identity.raftId().isPresent() ? List.of() : addresses(identity);
    }

    private static List<VoterSet.Voter> addresses(DirectoryIdentity identity) {
        return identity.voters().stream().map(Voter::inRaft).toList();
    }

    private static StartRefusedException refusal(HostPort listener, Path directory, IOException e) {
        if (SystemError.ADDRESS_IN_USE.messageIn(e).isPresent()) {
            return new Listener(NodeBootstrap.RAFT_LISTENER, listener).refusal(e);
        }
        return HaltingFaults.tooOld(e)
                .orElseGet(() ->
                        StartRefusedException.failed(
                                "METADATA_UNREADABLE",
                                "the metadata log " + directory + " cannot be opened: " + e,
                                "see the node's log; do not delete the directory: it stores"
                                        + " this voter's vote"));
    }

    /** A soak sizes the Raft logs for a smaller heap, so that they are purged many times. */
    private static long raftHeapBytes(NodeBootstrap bootstrap) {
        return Long.getLong(
                "kq.test.raft.heap.bytes", bootstrap.stores().sharedHeap().plan().heapBytes());
    }
}
