package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.ListGroupsRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.ProbeClusterRequest;
import io.kq.v1.ProbeServiceGrpc;
import io.kq.v1.ProbeStep;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TopicServiceGrpc.TopicServiceBlockingStub;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers, of which node 0 is the only voter, and four shards. Node 2 does not forward. */
@Tag("slow")
class ProbeIT {

    private static final List<InJvmNode> nodes = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) {
        int voterPort = FreePorts.row(3);
        for (int id = 0; id < 3; id++) {
            int port = id == 0 ? voterPort : FreePorts.row(3);
            nodes.add(
                    InJvmNode.start(
                            directory.resolve("node-" + id),
                            "node.id=" + id,
                            "listeners=127.0.0.1:" + port,
                            "metadata.listener=127.0.0.1:" + (port + 1),
                            "node.listener=127.0.0.1:" + (port + 2),
                            "admin.listener=127.0.0.1:0",
                            "metadata.peers=0@127.0.0.1:" + (voterPort + 2),
                            "coordination.shards=4",
                            "broker.session.timeout=10s",
                            "forward.enabled=" + (id != 2)));
        }
    }

    @AfterAll
    static void stop() {
        Collections.reverse(nodes);
        nodes.forEach(InJvmNode::closeWithoutDraining);
    }

    private static List<ProbeStep> probe(int nodeId) {
        return ProbeServiceGrpc.newBlockingStub(nodes.get(nodeId).channel())
                .probeCluster(ProbeClusterRequest.getDefaultInstance())
                .getStepsList();
    }

    private static TopicServiceBlockingStub topics() {
        return TopicServiceGrpc.newBlockingStub(nodes.get(0).channel());
    }

    private static List<String> topicNames() {
        return topics().listTopics(ListTopicsRequest.getDefaultInstance()).getTopicsList().stream()
                .map(Topic::getName)
                .toList();
    }

    private static void create(String name, Map<String, String> configs) {
        assertThat(
                        topics().createTopic(
                                        CreateTopicRequest.newBuilder()
                                                .setName(name)
                                                .putAllConfigs(configs)
                                                .build())
                                .getCreated())
                .isTrue();
    }

    @Test
    void usesEveryBrokerAndShardAndLeavesNoTopicOrGroup() {
        for (int nodeId : List.of(2, 1, 1)) {
            List<ProbeStep> steps = probe(nodeId);

            assertThat(steps).extracting(ProbeStep::getError).containsOnly("");
            var transactions =
                    steps.stream().filter(step -> step.getName().equals("transaction")).toList();
            assertThat(transactions).extracting(ProbeStep::getBrokerId).containsOnly(0, 1, 2);
            assertThat(transactions).extracting(ProbeStep::getShard).containsOnly(0, 1, 2, 3);
            assertThat(topicNames()).doesNotContain("__kq_probe_" + nodeId);
        }
        eventually(
                "the groups are gone",
                () ->
                        GroupServiceGrpc.newBlockingStub(nodes.get(0).channel())
                                        .listGroups(ListGroupsRequest.getDefaultInstance())
                                        .getGroupsCount()
                                == 0);
    }

    @Test
    void replacesItsOwnLeftoverButKeepsAUsersTopic() {
        create("__kq_probe_0", Map.of("cleanup.policy", "delete", "retention.ms", "600613"));
        assertThat(probe(0)).extracting(ProbeStep::getError).containsOnly("");

        create("__kq_probe_0", Map.of());

        assertThat(probe(0))
                .singleElement()
                .extracting(ProbeStep::getError)
                .asString()
                .contains("CreateTopic failed", "__kq_probe_0");
        assertThat(topicNames()).contains("__kq_probe_0");
    }
}
