package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsResponseData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopic;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsResponseData;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.ElectLeadersResponseData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that Kafka's Java client never sends. None of them may reach the controller. */
class InvalidAdminRequestsTest {

    private final ScriptedApis apis = new ScriptedApis();

    @AfterEach
    void controllerWasNotCalled() {
        assertThat(apis.node.calls).isEmpty();
    }

    @Test
    void createTopics() {
        CreatableTopic gap = Requests.topic("gap", -1, -1);
        gap.assignments()
                .add(
                        new CreatableReplicaAssignment()
                                .setPartitionIndex(1)
                                .setBrokerIds(List.of(0)));
        CreatableTopic nullConfig = Requests.topic("null", 1, 1);
        nullConfig
                .configs()
                .add(new CreatableTopicConfig().setName("x".repeat(32_767)).setValue(null));
        CreateTopicsRequestData request =
                Requests.create(
                        Requests.topic("twice", 1, 1),
                        Requests.topic("none", 0, 1),
                        Requests.topic("twice", 2, 1),
                        Requests.topic("negative", 1, -2),
                        gap,
                        nullConfig);

        assertThat(apis.call(request, CreateTopicsResponseData.class).topics())
                .extracting(topic -> topic.name(), topic -> Errors.forCode(topic.errorCode()))
                .containsExactly(
                        tuple("twice", Errors.INVALID_REQUEST),
                        tuple("none", Errors.INVALID_PARTITIONS),
                        tuple("negative", Errors.INVALID_REPLICATION_FACTOR),
                        tuple("gap", Errors.INVALID_REPLICA_ASSIGNMENT),
                        tuple("null", Errors.INVALID_CONFIG));
    }

    @Test
    void deleteTopics() {
        Uuid id = AdminRequests.uuid(apis.node.metadata.topic("t", Map.of(), 0));
        List<DeleteTopicState> topics =
                List.of(
                        new DeleteTopicState(),
                        new DeleteTopicState().setName("t").setTopicId(id),
                        new DeleteTopicState().setName("t"),
                        new DeleteTopicState().setName("t"),
                        new DeleteTopicState().setTopicId(new Uuid(7, 7)));

        assertThat(
                        apis.call(
                                        new DeleteTopicsRequestData().setTopics(topics),
                                        DeleteTopicsResponseData.class)
                                .responses())
                .extracting(topic -> Errors.forCode(topic.errorCode()))
                .containsExactly(
                        Errors.INVALID_REQUEST,
                        Errors.INVALID_REQUEST,
                        Errors.INVALID_REQUEST,
                        Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void tooManyChanges() {
        String[] names =
                IntStream.rangeClosed(0, AdminRequests.CHANGES_MAX)
                        .mapToObj(i -> "t" + i)
                        .toArray(String[]::new);
        DeletableTopicResult first =
                apis.call(Requests.delete(6, names), DeleteTopicsResponseData.class)
                        .responses()
                        .find("t0");
        assertThat(first.errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(first.errorMessage()).contains("10001 topics; the maximum is 10000");

        int[] partitions = IntStream.rangeClosed(0, AdminRequests.CHANGES_MAX).toArray();
        assertThat(
                        apis.call(
                                        Requests.reassign("t", List.of(0), partitions),
                                        AlterPartitionReassignmentsResponseData.class)
                                .errorCode())
                .isEqualTo(Errors.POLICY_VIOLATION.code());
    }

    @Test
    void electionOfNoValidPartitionIsNotAnElectionOfAll() {
        assertThat(
                        apis.call(
                                        new ElectLeadersRequestData().setElectionType((byte) 1),
                                        ElectLeadersResponseData.class)
                                .replicaElectionResults())
                .isEmpty();
        assertThat(
                        apis.call(Requests.elect("t", -1), ElectLeadersResponseData.class)
                                .replicaElectionResults()
                                .iterator()
                                .next()
                                .partitionResult())
                .extracting(result -> Errors.forCode(result.errorCode()))
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(
                        apis.call(
                                        Requests.elect("t", 0).setElectionType((byte) 2),
                                        ElectLeadersResponseData.class)
                                .errorCode())
                .isEqualTo(Errors.INVALID_REQUEST.code());
    }

    @Test
    void emptyReplicaListIsNotACancellation() {
        var response =
                apis.call(
                        Requests.reassign("t", List.of(), 0, -1),
                        AlterPartitionReassignmentsResponseData.class);
        assertThat(response.responses().get(0).partitions())
                .extracting(partition -> Errors.forCode(partition.errorCode()))
                .containsExactly(
                        Errors.INVALID_REPLICA_ASSIGNMENT, Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void configs() {
        IncrementalAlterConfigsRequestData unknownOperation =
                Requests.setConfig(ConfigCodes.TOPIC, "t", "retention.ms", "1");
        unknownOperation
                .resources()
                .iterator()
                .next()
                .configs()
                .iterator()
                .next()
                .setConfigOperation((byte) 4);

        assertThat(alter(unknownOperation)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(alter(Requests.setConfig(ConfigCodes.TOPIC, "t", "retention.ms", null)))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(alter(Requests.setConfig(ConfigCodes.BROKER_LOGGER, "0", "x", "1")))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(alter(Requests.setConfig(ConfigCodes.BROKER, "one", "flush", "os")))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(alter(Requests.setConfig(ConfigCodes.BROKER, "0", "node.id", "5")))
                .isEqualTo(Errors.INVALID_CONFIG);
        assertThat(
                        alter(
                                Requests.setConfig(
                                        ConfigCodes.BROKER,
                                        "0",
                                        "follower.replication.throttled.rate",
                                        "1")))
                .isEqualTo(Errors.INVALID_CONFIG);
    }

    private Errors alter(IncrementalAlterConfigsRequestData request) {
        return Errors.forCode(
                apis.call(request, IncrementalAlterConfigsResponseData.class)
                        .responses()
                        .get(0)
                        .errorCode());
    }

    @Test
    void repeatingAResourceDoesNotMultiplyTheResponse() {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        for (String name : List.of("0", "0", "00", "+0", "-000")) {
            request.resources()
                    .addAll(Requests.describeConfigs(ConfigCodes.BROKER, name).resources());
        }
        assertThat(apis.call(request, DescribeConfigsResponseData.class).results())
                .filteredOn(result -> !result.configs().isEmpty())
                .hasSize(1);
    }

    @Test
    void failedLogDirectoryIsAStorageError() {
        assertThat(
                        apis.call(
                                        new DescribeLogDirsRequestData(),
                                        DescribeLogDirsResponseData.class)
                                .results())
                .extracting(
                        result -> result.logDir(),
                        result -> Errors.forCode(result.errorCode()),
                        result -> result.usableBytes())
                .containsExactly(
                        tuple("/good", Errors.NONE, 40L),
                        tuple("/failed", Errors.KAFKA_STORAGE_ERROR, -1L));
    }
}
