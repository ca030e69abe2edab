package io.kq.broker.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.birth.NodeIdentity;
import io.kq.broker.birth.VoterDirectory.Self;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.move.NodeProbe.Announcement;
import io.kq.broker.move.NodeProbe.Sighting;
import io.kq.metadata.controller.ReplicaProbe;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.VoterSet;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Voters 0, 1 and 2 are recorded in 10.0.0.x; 10.0.1.x are the new addresses. Nothing is dialled.
 */
class MoveCheckTest {

    private static final String CLUSTER = "cluster";
    private static final List<Voter> RECORDED = List.of(voter(0, 0), voter(1, 0), voter(2, 0));

    private final Map<HostPort, Self> network = new HashMap<>();
    private final List<HostPort> probed = new ArrayList<>();

    @TempDir private Path directory;
    private NodeIdentity identity;
    private StaleEndpoints stale;

    @BeforeEach
    void writeDisk() {
        useDiskOf(0);
    }

    private void useDiskOf(int nodeId) {
        DirectoryIdentity disk =
                DirectoryIdentity.fresh(nodeId, new UUID(1, nodeId)).in(CLUSTER, RECORDED, 1);
        identity = new NodeIdentity(new IdentityFile(directory), disk);
        stale = StaleEndpoints.open(directory, CLUSTER);
    }

    private static HostPort node(int id, int net) {
        return new HostPort("10.0." + net + "." + id, 9094);
    }

    private static Voter voter(int id, int net) {
        return new Voter(id, new UUID(1, id), node(id, net).withPort(9093), node(id, net));
    }

    private static Voter unlocated(int id, int net) {
        return voter(id, net).at(node(id, net).withPort(0), node(id, net));
    }

    private void runs(Voter voter, String clusterId) {
        network.put(
                voter.nodeAddress(),
                new Self(
                        voter.nodeId(),
                        Optional.of(voter.directoryId()),
                        clusterId,
                        RECORDED,
                        1,
                        Optional.of(voter.raftAddress())));
    }

    private CompletableFuture<Sighting> probe(HostPort address) {
        probed.add(address);
        Self there = network.get(address);
        return there == null
                ? CompletableFuture.failedFuture(new IOException("refused"))
                : CompletableFuture.completedFuture(new Sighting(there, new UUID(9, 9)));
    }

    /** Starts this node in {@code ownNet}, with voter i in {@code peerNets[i]}. */
    private void start(int ownNet, int... peerNets) {
        List<Peer> peers = new ArrayList<>();
        for (int id = 0; id < peerNets.length; id++) {
            peers.add(new Peer(id, node(id, peerNets[id])));
        }
        HostPort own = node(identity.now().nodeId(), ownNet);
        new MoveCheck(
                        new MovePolicy(own.withPort(9093), own, own, peers),
                        (address, caller) -> probe(address))
                .run(identity, stale);
    }

    private void assertRefused(String reason, String text, Runnable start) {
        assertThatThrownBy(start::run)
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(reason))
                .hasMessageContaining(text);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void wholeMoveDropsTheOldAddressesWithoutAskingThere() {
        RECORDED.forEach(original -> runs(original, CLUSTER));
        start(1, 1, 1, 1);
        assertThat(new IdentityFile(directory).written().orElseThrow().voters())
                .containsExactly(voter(0, 1), unlocated(1, 1), unlocated(2, 1));
        assertThat(probed).containsExactly(node(1, 1), node(2, 1));
        assertThat(StaleEndpoints.open(directory, CLUSTER).isPending(2)).isTrue();
        assertThat(StaleEndpoints.open(directory, "restored").isPending(2)).isFalse();
    }

    @Test
    void voterListFromBeforeTheMoveDoesNotBringTheOldAddressesBack() {
        start(1, 1, 1, 1);
        assertThat(identity.now().withVoters(RECORDED, 2).voters())
                .containsExactly(voter(0, 1), unlocated(1, 1), unlocated(2, 1));
    }

    @Test
    void mistypedAddressCanBeCorrectedAtTheNextStart() {
        start(1, 1, 1, 7);
        start(1, 1, 1, 1);
        assertThat(identity.now().voters()).contains(unlocated(2, 1));
    }

    @Test
    void outdatedPeersAreNoMove() {
        start(0, 0, 7, 7);
        assertThat(identity.now().voters()).isEqualTo(RECORDED);
        useDiskOf(3);
        start(0, 0, 7, 7);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void newNodePortsKeepTheRaftAddresses() {
        List<Voter> moved =
                RECORDED.stream()
                        .map(v -> v.at(v.raftAddress(), v.nodeAddress().withPort(7000)))
                        .toList();
        HostPort own = moved.get(0).nodeAddress();
        List<Peer> peers = moved.stream().map(v -> new Peer(v.nodeId(), v.nodeAddress())).toList();

        new MoveCheck(
                        new MovePolicy(moved.get(0).raftAddress(), own, own, peers),
                        (address, caller) -> probe(address))
                .run(identity, stale);

        assertThat(identity.now().voters()).isEqualTo(moved);
        assertThat(stale.isPending(1)).isFalse();
    }

    @Test
    void brokerThatListsOnlySomeVotersHasOutdatedPeers() {
        useDiskOf(3);
        start(0, 7);
        assertThat(identity.now().voters()).isEqualTo(RECORDED);
    }

    @Test
    void voterThatIsRemovedBeforeItWasSeenIsNotAwaited() {
        start(1, 1, 1, 1);
        HandMadeMetadata metadata = new HandMadeMetadata();
        metadata.down(2);
        MetadataImage image = metadata.image();

        stale.settleAllBut(List.of(0, 1), image);

        assertThat(stale.isPending(1)).isTrue();
        ReplicaProbe probe = stale.guardReplicas(new NoReplicas());
        assertThat(probe.describe(image.broker(2).orElseThrow(), List.of()))
                .isCompletedExceptionally();
        metadata.broker(2, 9094, 200);
        assertThat(probe.describe(metadata.image().broker(2).orElseThrow(), List.of()))
                .isCompletedWithValue(List.of());
    }

    @Test
    void brokerFollowsWhenAllVotersHaveNewAddresses() {
        useDiskOf(3);
        start(0, 1, 1, 1);
        assertThat(identity.now().voters())
                .containsExactly(unlocated(0, 1), unlocated(1, 1), unlocated(2, 1));
    }

    @Test
    void wrongConfigurationIsRefusedBeforeAnythingIsWritten() {
        assertRefused("METADATA_LISTENER_MOVED", "has node 0 at 10.0.0.0", () -> start(1, 0, 0, 0));
        assertRefused("METADATA_LISTENER_MOVED", "no address for voters [2]", () -> start(1, 1, 1));
        runs(voter(0, 0), CLUSTER);
        assertRefused("NODE_ID_IN_USE", "still running", () -> start(1, 1, 1, 0));
        runs(voter(1, 0).at(node(2, 1), node(2, 1)), CLUSTER);
        assertRefused("PEERS_MISMATCH", "node 1 is there", () -> start(1, 1, 1, 1));
        runs(voter(1, 1), "another");
        assertRefused("CLUSTER_MISMATCH", "another", () -> start(1, 1, 1, 1));
    }

    @Test
    void announcedAddressIsUsedOnlyWhenTheVoterIsGoneFromTheRecordedOne() {
        ManualClock clock = new ManualClock();
        ManualEventLoop loop = new ManualEventLoop(clock);
        Announcements announced = new Announcements();
        List<VoterSet.Voter> dialled = new ArrayList<>();
        new VoterLocator(
                        new VoterLocator.Addresses(identity, stale, announced),
                        new HandMadeMetadata(),
                        dialled::addAll,
                        (address, caller) -> probe(address),
                        loop)
                .start();
        Runnable minute =
                () -> {
                    for (int second = 0; second < 60; second++) {
                        loop.runDue();
                        clock.advance(Duration.ofSeconds(1));
                    }
                };
        runs(voter(1, 0), CLUSTER);
        runs(voter(1, 1), CLUSTER);
        Self self = new Self(0, Optional.empty(), CLUSTER, RECORDED, 1, Optional.empty());
        announced.add(new Announcement(CLUSTER, voter(1, 1)), self);
        minute.run();
        assertThat(identity.now().voters()).isEqualTo(RECORDED);
        assertThat(dialled).doesNotContain(voter(1, 1).inRaft());

        network.remove(node(1, 0));
        minute.run();
        assertThat(identity.now().voters()).contains(voter(1, 1));
        assertThat(dialled).contains(voter(1, 1).inRaft());
    }

    /** A broker that responds, and has no replica. */
    private static final class NoReplicas implements ReplicaProbe {
        @Override
        public CompletableFuture<List<Optional<ReplicaReport>>> describe(
                BrokerImage broker, List<TopicIdPartition> replicas) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public void delete(BrokerImage broker, List<Deletion> deletions) {}
    }
}
