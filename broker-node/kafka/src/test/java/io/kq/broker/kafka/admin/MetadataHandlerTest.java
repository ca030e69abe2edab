package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.admin.ScriptedNode;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData;
import io.kq.kafka.shaded.common.message.DescribeClusterRequestData;
import io.kq.kafka.shaded.common.message.DescribeClusterResponseData;
import io.kq.kafka.shaded.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsRequestData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseBroker;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponsePartition;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.acl.AclOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Metadata, DescribeTopicPartitions and DescribeCluster while brokers are down, and behind ACLs.
 */
class MetadataHandlerTest {

    private final ScriptedApis apis = new ScriptedApis();
    private final HandMadeMetadata metadata = apis.node.metadata;

    private MetadataResponseData metadata(MetadataRequestData request, int version) {
        return apis.driver(TestPolicy.ROOT, request)
                .call(request, version, MetadataResponseData.class);
    }

    @Test
    void fencedBrokerIsAnOfflineReplicaAndItsPartitionHasNoLeader() {
        metadata.topic("t", Map.of(), 0, 0);
        metadata.down(2);
        metadata.lead("t", 0, 0, List.of(0, 2));
        metadata.lead("t", 1, -1, List.of(2), List.of(2));

        MetadataResponseData response = metadata(Requests.metadata("t"), 13);

        assertThat(response.brokers())
                .extracting(MetadataResponseBroker::nodeId)
                .containsExactly(0, 1);
        assertThat(response.topics().find("t").partitions())
                .extracting(
                        p -> Errors.forCode(p.errorCode()),
                        p -> p.leaderId(),
                        p -> p.leaderEpoch(),
                        p -> p.replicaNodes(),
                        p -> p.offlineReplicas())
                .containsExactly(
                        tuple(Errors.NONE, 0, 1, List.of(0, 2), List.of(2)),
                        tuple(Errors.LEADER_NOT_AVAILABLE, -1, 1, List.of(2), List.of(2)));
        MetadataResponsePartition old =
                metadata(Requests.metadata(), 0).topics().find("t").partitions().get(0);
        assertThat(old.errorCode()).isEqualTo(Errors.REPLICA_NOT_AVAILABLE.code());
        assertThat(old.replicaNodes()).containsExactly(0);
    }

    private CompletableFuture<Void> loseController(int nodeId) {
        CompletableFuture<Void> settled = new CompletableFuture<>();
        apis.failover =
                dependsOn ->
                        dependsOn.test(nodeId) ? settled : CompletableFuture.completedFuture(null);
        return settled;
    }

    private static int leader(MetadataResponseData response, String topic) {
        return response.topics().find(topic).partitions().get(0).leaderId();
    }

    @Test
    void responseWaitsForTheSuccessorOfALostControllerThatLeadsARequestedPartition() {
        metadata.topic("t", Map.of(), 1);
        metadata.topic("other", Map.of(), 0);
        CompletableFuture<Void> settled = loseController(1);
        MetadataRequestData request = Requests.metadata("t");

        CompletableFuture<Reply> held = apis.driver(TestPolicy.ROOT, request).start(request, 13);
        // These run after it, on the same event loop.
        assertThat(leader(metadata(Requests.metadata("other"), 13), "other")).isEqualTo(0);
        assertThat(apis.call("nobody", request, MetadataResponseData.class).topics().find("t"))
                .returns(Errors.TOPIC_AUTHORIZATION_FAILED.code(), topic -> topic.errorCode());
        assertThat(held).isNotDone();
        metadata.lead("t", 0, 0, List.of(1, 0));
        settled.complete(null);

        assertThat(leader(HandlerDriver.response(held.join(), 13, MetadataResponseData.class), "t"))
                .isEqualTo(0);
    }

    @Test
    void cancelledRequestDoesNotWaitForTheFailover() {
        metadata.topic("t", Map.of(), 1);
        var _ = loseController(1);
        MetadataRequestData request = Requests.metadata("t");
        HandlerDriver driver = apis.driver(TestPolicy.ROOT, request);

        driver.disconnect("cancels its requests");

        assertThat(leader(driver.call(request, 13, MetadataResponseData.class), "t")).isEqualTo(1);
    }

    @Test
    void anotherBrokerStandsInForAControllerThatClientsCannotReach() {
        assertThat(metadata(Requests.metadata(), 13).controllerId())
                .isEqualTo(ScriptedNode.CONTROLLER);
        metadata.down(ScriptedNode.CONTROLLER);
        assertThat(metadata(Requests.metadata(), 13).controllerId()).isZero();
    }

    @Test
    void brokersWithoutTheClientsListenerAreLeftOut() {
        metadata.topic("t", Map.of(), 0);
        ListenerView view = new ListenerView(metadata.image(), "EXTERNAL");
        PartitionImage partition = metadata.image().topic("t").orElseThrow().partitions().get(0);

        assertThat(view.brokers(true)).isEmpty();
        assertThat(view.controllerId(1, 0)).isEqualTo(-1);
        assertThat(ListenerView.leader(partition, view.reachable())).isEqualTo(-1);
        assertThat(ListenerView.offlineReplicas(partition, view.reachable())).containsExactly(0);
    }

    @Test
    void emptyListMeansNoTopicsExceptAtVersionZero() {
        metadata.topic("t", Map.of(), 0);
        assertThat(metadata(Requests.metadata(), 0).topics()).hasSize(1);
        assertThat(metadata(Requests.metadata(), 1).topics()).isEmpty();
        assertThat(metadata(new MetadataRequestData().setTopics(null), 1).topics()).hasSize(1);
    }

    @Test
    void eachTopicAppearsOnceInTheOrderOfTheRequest() {
        metadata.topic("a", Map.of(), 0);
        MetadataRequestData request =
                Requests.metadata("z", "a", "not valid", "z").setAllowAutoTopicCreation(false);

        assertThat(metadata(request, 13).topics())
                .extracting(topic -> topic.name(), topic -> Errors.forCode(topic.errorCode()))
                .containsExactly(
                        tuple("z", Errors.UNKNOWN_TOPIC_OR_PARTITION),
                        tuple("a", Errors.NONE),
                        tuple("not valid", Errors.INVALID_TOPIC_EXCEPTION));
        assertThat(apis.node.calls).isEmpty();
    }

    @Test
    void existingTopicsAreListedEvenAfterTooManyUnknownOnes() {
        metadata.topic("a", Map.of(), 0);
        String[] names =
                Stream.concat(
                                IntStream.rangeClosed(0, MetadataHandler.FAILED_TOPICS_MAX)
                                        .mapToObj(i -> "unknown" + i),
                                Stream.of("a"))
                        .toArray(String[]::new);

        MetadataResponseData response =
                metadata(Requests.metadata(names).setAllowAutoTopicCreation(false), 13);

        assertThat(response.topics().size()).isEqualTo(MetadataHandler.FAILED_TOPICS_MAX + 1);
        assertThat(response.topics().find("a").partitions()).hasSize(1);
    }

    @Test
    void aRejectedRequestGetsNoMoreFailedTopicsThanAnyOther() {
        List<MetadataRequestTopic> topics =
                IntStream.rangeClosed(0, MetadataHandler.FAILED_TOPICS_MAX)
                        .mapToObj(i -> new MetadataRequestTopic().setName(i == 0 ? null : "t" + i))
                        .toList();

        MetadataResponseData response = metadata(new MetadataRequestData().setTopics(topics), 13);

        assertThat(response.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(response.topics().size()).isEqualTo(MetadataHandler.FAILED_TOPICS_MAX);
    }

    @Test
    void hiddenTopicRevealsNeitherItsNameNorItsIdNorThatItExists() {
        Uuid secret = AdminRequests.uuid(metadata.topic("secret", Map.of(), 0));
        metadata.topic("open", Map.of(), 0);
        apis.policy.allow("ann", AclOperation.READ, Resource.topic("open"));
        short denied = Errors.TOPIC_AUTHORIZATION_FAILED.code();

        MetadataRequestData all =
                new MetadataRequestData().setTopics(null).setIncludeTopicAuthorizedOperations(true);
        assertThat(apis.call("ann", all, MetadataResponseData.class).topics())
                .extracting(topic -> topic.name(), topic -> topic.topicAuthorizedOperations())
                .as("READ and DESCRIBE")
                .containsExactly(tuple("open", 1 << 3 | 1 << 8));
        assertThat(
                        apis.call(
                                        "ann",
                                        Requests.metadata("secret", "missing"),
                                        MetadataResponseData.class)
                                .topics())
                .extracting(topic -> topic.errorCode(), topic -> topic.topicId())
                .containsExactly(tuple(denied, Uuid.ZERO_UUID), tuple(denied, Uuid.ZERO_UUID));
        assertThat(apis.call("ann", Requests.metadata(secret), MetadataResponseData.class).topics())
                .extracting(topic -> topic.errorCode(), topic -> topic.name())
                .containsExactly(tuple(denied, null));
        assertThat(
                        apis.call("ann", Requests.delete(secret), DeleteTopicsResponseData.class)
                                .responses())
                .extracting(
                        topic -> topic.errorCode(),
                        topic -> topic.name(),
                        topic -> topic.errorMessage())
                .containsExactly(tuple(denied, null, null));
        assertThat(
                        apis.call(
                                        "ann",
                                        Requests.topicPartitions(),
                                        DescribeTopicPartitionsResponseData.class)
                                .topics())
                .extracting(topic -> topic.name())
                .containsExactly("open");
    }

    @Test
    void pagesOfAnySizeListEveryPartitionOnce() {
        metadata.topic("a", Map.of(), 0, 0, 0);
        metadata.topic("b", Map.of(), 0);
        metadata.topic("c", Map.of(), 0, 0);
        List<String> all = List.of("a-0", "a-1", "a-2", "b-0", "c-0", "c-1");

        for (int limit = 0; limit <= 7; limit++) {
            assertThat(pages(Requests.topicPartitions(), limit)).isEqualTo(all);
            assertThat(pages(Requests.topicPartitions("c", "ab", "b", "a"), limit)).isEqualTo(all);
        }
    }

    private List<String> pages(DescribeTopicPartitionsRequestData request, int limit) {
        List<String> seen = new ArrayList<>();
        while (true) {
            int before = seen.size();
            var page =
                    apis.call(
                            request.setResponsePartitionLimit(limit),
                            DescribeTopicPartitionsResponseData.class);
            page.topics()
                    .forEach(topic ->
                            topic.partitions()
                                    .forEach(p ->
                                            seen.add(topic.name() + "-" + p.partitionIndex())));
            assertThat(seen.size() - before).isLessThanOrEqualTo(Math.max(1, limit));
            if (page.nextCursor() == null) {
                return seen;
            }
            request.setCursor(
                    new DescribeTopicPartitionsRequestData.Cursor()
                            .setTopicName(page.nextCursor().topicName())
                            .setPartitionIndex(page.nextCursor().partitionIndex()));
        }
    }

    @Test
    void describeClusterListsFencedBrokersOnRequestAndHidesPermissions() {
        metadata.down(2);
        var request =
                new DescribeClusterRequestData()
                        .setIncludeFencedBrokers(true)
                        .setIncludeClusterAuthorizedOperations(true);
        apis.policy.allow("ann", AclOperation.CREATE, Resource.CLUSTER);

        DescribeClusterResponseData response =
                apis.call("ann", request, DescribeClusterResponseData.class);

        assertThat(response.brokers())
                .extracting(DescribeClusterBroker::isFenced)
                .containsExactly(false, false, true);
        assertThat(response.clusterAuthorizedOperations()).isZero();
        assertThat(
                        apis.call(
                                        new DescribeClusterRequestData(),
                                        DescribeClusterResponseData.class)
                                .brokers())
                .hasSize(2);
        assertThat(
                        apis.call(
                                        request.setEndpointType((byte) 3),
                                        DescribeClusterResponseData.class)
                                .errorCode())
                .isEqualTo(Errors.UNSUPPORTED_ENDPOINT_TYPE.code());
    }
}
