package io.kq.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.mirror.work.Cancellation;
import io.kq.protocol.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Broker 0 is the only bootstrap address, and does not know that broker 1 has replaced it. */
class StaleBrokerIT {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<FakeBroker> brokers = new CopyOnWriteArrayList<>();
    private final SourceConnection connection;
    private volatile List<MetadataResponseTopic> stale = List.of(topic("orders", 1, 0, 4));
    private volatile List<MetadataResponseTopic> current = List.of(topic("orders", 1, 1, 5));
    private volatile int hanging = -1;

    StaleBrokerIT() throws IOException {
        for (int id : List.of(0, 1, 2)) {
            brokers.add(
                    new FakeBroker((header, request) ->
                            id == hanging ? Optional.empty() : Optional.of(respond(id, request))));
        }
        Map<String, String> properties =
                Map.of(
                        "bootstrap.servers",
                        "127.0.0.1:" + brokers.get(0).port(),
                        "request.timeout.ms",
                        "600000",
                        "socket.connection.setup.timeout.ms",
                        "600000");
        connection =
                new SourceConnection(
                        new SourceFile(Path.of("old.properties"), properties), new Cancellation());
    }

    @AfterEach
    void stop() throws IOException {
        connection.close();
        for (FakeBroker broker : brokers) {
            broker.close();
        }
    }

    private static MetadataResponseTopic topic(String name, int id, int leader, int epoch) {
        return new MetadataResponseTopic()
                .setName(name)
                .setTopicId(new Uuid(7, id))
                .setPartitions(
                        List.of(
                                new MetadataResponsePartition()
                                        .setLeaderId(leader)
                                        .setLeaderEpoch(epoch)
                                        .setReplicaNodes(List.of(0, 1, 2))));
    }

    private ApiMessage respond(int id, AbstractRequest request) {
        if (request instanceof MetadataRequest asked) {
            MetadataResponseData view = new MetadataResponseData().setClusterId("source");
            for (int listed = id == 0 ? 0 : 1; listed < brokers.size(); listed++) {
                view.brokers()
                        .add(
                                new MetadataResponseBroker()
                                        .setNodeId(listed)
                                        .setHost("127.0.0.1")
                                        .setPort(brokers.get(listed).port()));
            }
            if (asked.isAllTopics()) {
                (id == 0 ? stale : current).forEach(topic -> view.topics().add(topic.duplicate()));
            }
            return view;
        }
        if (request instanceof ListOffsetsRequest) {
            var end = new ListOffsetsPartitionResponse().setOffset(id == 0 ? 100 : 500);
            return new ListOffsetsResponseData()
                    .setTopics(
                            List.of(
                                    new ListOffsetsTopicResponse()
                                            .setName("orders")
                                            .setPartitions(List.of(end))));
        }
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        Stream.of(ApiKeys.METADATA, ApiKeys.LIST_OFFSETS)
                .forEach(key -> versions.apiKeys().add(ApiVersionsResponse.toApiVersion(key)));
        return versions;
    }

    private Map<TopicPartition, Long> ends() {
        return connection.endOffsets(connection.cluster(), List.of(ORDERS));
    }

    @Test
    @Timeout(60)
    void theNewestLeaderTellsTheEndAlsoWhileAnotherBrokerHangs() {
        hanging = 2;
        assertThat(ends()).containsEntry(ORDERS, 500L);
    }

    @Test
    void aLeaderThatNoOtherBrokerConfirmsTellsNoEnd() throws IOException {
        brokers.get(1).close();
        brokers.get(2).close();
        assertThat(ends()).isEmpty();
    }

    @Test
    void aPartitionThatHasLostItsLeaderHasNoEnd() {
        current = List.of(topic("orders", 1, -1, 5));
        assertThat(ends()).isEmpty();
    }

    @Test
    void aNewTopicCountsWithoutAnElection() {
        current = List.of(stale.get(0), topic("new", 2, 1, 0));
        assertThat(connection.cluster().topics()).containsOnlyKeys("orders", "new");
    }

    @Test
    void aTopicThatOnlyAStaleBrokerKnowsIsDeleted() {
        stale = List.of(stale.get(0), topic("deleted", 2, 0, 0));
        assertThat(connection.cluster().topics()).containsOnlyKeys("orders");
    }

    @Test
    void theHigherEpochOfAnEarlierTopicDoesNotWin() {
        current = List.of(topic("orders", 2, 1, 0));
        assertThat(ends()).doesNotContainValue(100L);
    }

    @Test
    void connectionsThatWereClosedAsIdleAreReplaced() throws IOException {
        stale = current;
        assertThat(ends()).containsEntry(ORDERS, 500L);
        for (FakeBroker broker : brokers) {
            broker.closeConnections();
        }
        assertThat(ends()).containsEntry(ORDERS, 500L);
    }

    @Test
    void aFencedBrokerThatLedNothingIsNotAskedForAclsAndConfigs() {
        stale = current;

        assertThat(ends()).containsEntry(ORDERS, 500L);
        assertThat(connection.liveBrokers())
                .extracting(SourceCluster.Broker::id)
                .containsExactly(1, 2);
    }
}
