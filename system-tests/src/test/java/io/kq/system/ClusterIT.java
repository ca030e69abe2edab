package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.v1.AddVoterRequest;
import io.kq.v1.Broker;
import io.kq.v1.BrokerState;
import io.kq.v1.ClusterImage;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.CreateTopicResult;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.Quorum;
import io.kq.v1.RemoveVoterRequest;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.Voter;
import io.kq.v1.VoterChange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three voters in processes of their own, and a fourth node that is no voter. All tests share them.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterIT {

    private static final int VOTERS = 3;

    private static Cluster cluster;
    private static List<NodeProcess> nodes;
    private static List<ManagedChannel> channels;

    @BeforeAll
    static void prepare(@TempDir Path directory) {
        cluster = Cluster.prepare(directory, VOTERS + 1);
        nodes = cluster.nodes();
        channels =
                nodes.stream()
                        .map(node ->
                                NettyChannelBuilder.forTarget(node.address())
                                        .usePlaintext()
                                        .build())
                        .toList();
    }

    @BeforeEach
    void awaitHealthy() {
        cluster.startDeadNodes();
        EmbeddedCli kq = EmbeddedCli.against(cluster);
        eventually("HEALTHY", () -> kq.run(List.of("cluster", "health"), "").exitCode() == 0);
    }

    @AfterAll
    static void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        cluster.close();
    }

    private static ManagedChannel channel(NodeProcess node) {
        ManagedChannel channel = channels.get(node.id());
        channel.resetConnectBackoff();
        return channel;
    }

    private static ClusterImage clusterOf(NodeProcess node) {
        return ClusterServiceGrpc.newBlockingStub(channel(node))
                .withDeadlineAfter(10, SECONDS)
                .getMetadata(GetMetadataRequest.getDefaultInstance())
                .getCluster();
    }

    private static BrokerState stateOf(int brokerId, NodeProcess seenBy) {
        return clusterOf(seenBy).getBrokersList().stream()
                .filter(broker -> broker.getId() == brokerId)
                .map(Broker::getState)
                .findFirst()
                .orElse(BrokerState.BROKER_STATE_UNSPECIFIED);
    }

    private static CreateTopicResponse create(NodeProcess through, String name, UUID requestId) {
        return TopicServiceGrpc.newBlockingStub(channel(through))
                .withDeadlineAfter(60, SECONDS)
                .createTopic(
                        CreateTopicRequest.newBuilder()
                                .setName(name)
                                .setPartitionCount(3)
                                .setRequestId(requestId.toString())
                                .build());
    }

    private static List<CreateTopicResult> createAll(NodeProcess through, String... names) {
        CreateTopicsRequest.Builder request = CreateTopicsRequest.newBuilder();
        for (String name : names) {
            request.addTopics(CreateTopicRequest.newBuilder().setName(name).setPartitionCount(1));
        }
        return TopicServiceGrpc.newBlockingStub(channel(through))
                .withDeadlineAfter(60, SECONDS)
                .createTopics(request.build())
                .getResultsList();
    }

    private static Topic topic(NodeProcess through, String name) {
        return TopicServiceGrpc.newBlockingStub(channel(through))
                .withDeadlineAfter(10, SECONDS)
                .getTopic(GetTopicRequest.newBuilder().setName(name).build())
                .getTopic();
    }

    private NodeProcess controller() {
        int[] leader = {-1};
        eventually(
                "node 0 knows the controller",
                () -> (leader[0] = clusterOf(nodes.get(0)).getQuorum().getLeaderId()) >= 0);
        return nodes.get(leader[0]);
    }

    private NodeProcess other(NodeProcess than) {
        return nodes.get((than.id() + 1) % VOTERS);
    }

    @Test
    void mutationsGoOnWhenTheControllerIsKilled() {
        assertThat(nodes)
                .extracting(node -> clusterOf(node).getClusterId())
                .as("one cluster")
                .allMatch(id -> id.equals(clusterOf(nodes.get(0)).getClusterId()));
        NodeProcess controller = controller();
        NodeProcess survivor = other(controller);
        UUID requestId = UUID.randomUUID();
        CreateTopicResponse before = create(survivor, "before", requestId);
        assertThat(topic(survivor, "before")).isEqualTo(before.getTopic());
        assertForwardsMutations(nodes.get(VOTERS));

        controller.kill();
        CompletableFuture<Void> withoutVote =
                CompletableFuture.runAsync(
                        () -> assertFollowsTheNewController(nodes.get(VOTERS), survivor));

        assertThat(createAll(survivor, "one", "two"))
                .as("tried again until there is a controller")
                .extracting(CreateTopicResult::getCreated)
                .containsExactly(true, true);
        CreateTopicResponse after = create(survivor, "after", UUID.randomUUID());
        assertThat(after.getCreated()).isTrue();
        assertThat(create(survivor, "before", requestId).getTopic().getTopicId())
                .as("the new controller knows the old one's answers")
                .isEqualTo(before.getTopic().getTopicId());
        withoutVote.join();
        eventually(
                "the dead broker is fenced",
                () -> stateOf(controller.id(), survivor) == BrokerState.BROKER_STATE_FENCED);

        controller.start();
        controller.awaitReady();
        eventually(
                "it is back",
                () -> stateOf(controller.id(), survivor) == BrokerState.BROKER_STATE_UP);
        assertThat(topic(controller, "after").getTopicId())
                .isEqualTo(after.getTopic().getTopicId());
    }

    private static void assertForwardsMutations(NodeProcess broker) {
        CreateTopicResponse made = create(broker, "through-the-broker", UUID.randomUUID());
        assertThat(topic(broker, "through-the-broker")).isEqualTo(made.getTopic());
        assertThat(createAll(broker, "first", "second", "first"))
                .extracting(CreateTopicResult::getCreated)
                .containsExactly(true, true, false);
        assertThat(topic(broker, "second").getPartitionsCount()).isEqualTo(1);
    }

    private static void assertFollowsTheNewController(NodeProcess broker, NodeProcess voter) {
        CreateTopicResponse after = create(broker, "later", UUID.randomUUID());
        assertThat(topic(broker, "later").getTopicId()).isEqualTo(after.getTopic().getTopicId());
        eventually(
                "the broker is a member for the new controller too",
                () -> stateOf(broker.id(), voter) == BrokerState.BROKER_STATE_UP);
    }

    private static VoterChange add(NodeProcess through, int id) {
        return ClusterServiceGrpc.newBlockingStub(channel(through))
                .withDeadlineAfter(30, SECONDS)
                .addVoter(AddVoterRequest.newBuilder().setNodeId(id).build())
                .getChange();
    }

    private static VoterChange remove(NodeProcess through, int id) {
        return ClusterServiceGrpc.newBlockingStub(channel(through))
                .withDeadlineAfter(30, SECONDS)
                .removeVoter(RemoveVoterRequest.newBuilder().setNodeId(id).build())
                .getChange();
    }

    private static List<Integer> votersOf(Quorum quorum) {
        return quorum.getVotersList().stream().map(Voter::getId).toList();
    }

    /** Last, because it leaves four voters. */
    @Test
    @Order(Integer.MAX_VALUE)
    void brokerBecomesAVoterAndABrokerAgainAndRestartsAsWhatItIs() {
        NodeProcess broker = nodes.get(VOTERS);
        assertThat(votersOf(add(nodes.get(0), broker.id()).getQuorum()))
                .containsExactly(0, 1, 2, 3);
        assertThat(add(broker, broker.id()).getChanged()).isFalse();
        broker.kill();
        broker.start();
        broker.awaitReady();
        eventually("it votes", () -> clusterOf(broker).getQuorum().getVotersCount() == 4);

        NodeProcess controller = controller();
        VoterChange removed = remove(broker, controller.id());
        assertThat(removed.getChanged()).isTrue();
        assertThat(votersOf(removed.getQuorum())).hasSize(3).doesNotContain(controller.id());
        eventually(
                "it has no log any more",
                () -> Files.notExists(controller.dataDirectory().resolve("raft")));
        assertThat(create(controller, "through-the-removed", UUID.randomUUID()).getCreated())
                .isTrue();
        controller.kill();
        controller.start();
        controller.awaitReady();
        assertThat(add(controller, controller.id()).getChanged()).isTrue();
        create(controller, "again", UUID.randomUUID());
        assertThat(votersOf(clusterOf(controller).getQuorum())).containsExactly(0, 1, 2, 3);
    }

    @Test
    void voterThatIsDownWhileItIsRemovedLearnsItWhenItIsBack() {
        NodeProcess absent = other(controller());
        absent.kill();
        NodeProcess present = other(absent);
        eventually("the leader misses it", () -> !remove(present, absent.id()).getChanged());
        absent.start();
        absent.awaitReady();
        create(absent, "through-it", UUID.randomUUID());
        eventually(
                "its Raft log is deleted",
                () -> Files.notExists(absent.dataDirectory().resolve("raft")));
        assertThat(votersOf(add(present, absent.id()).getQuorum())).containsExactly(0, 1, 2);
    }
}
