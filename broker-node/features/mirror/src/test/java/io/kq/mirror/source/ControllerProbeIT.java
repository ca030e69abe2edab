package io.kq.mirror.source;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.mirror.work.Cancellation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each kind of broker shows of its controller. */
class ControllerProbeIT {
    private static final int BROKER_ID = 7;
    private static final long NOW = 1_800_000_000_000L;

    private static ApiVersionsResponseData versions(String kind) {
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        Stream.of(ApiKeys.API_VERSIONS, ApiKeys.DESCRIBE_CONFIGS)
                .forEach(key -> versions.apiKeys().add(ApiVersionsResponse.toApiVersion(key)));
        if (kind.equals("zookeeper")) {
            versions.apiKeys().add(new ApiVersion().setApiKey((short) 4).setMaxVersion((short) 4));
        } else if (!kind.equals("other")) {
            versions.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.DESCRIBE_QUORUM));
            versions.supportedFeatures().add(feature("metadata.version"));
        }
        if (kind.equals("kq")) {
            versions.supportedFeatures().add(feature("kq.metadata.version"));
        }
        return versions;
    }

    private static SupportedFeatureKey feature(String name) {
        return new SupportedFeatureKey()
                .setName(name)
                .setMinVersion((short) 1)
                .setMaxVersion((short) 9);
    }

    private static DescribeQuorumResponseData quorum(PartitionData partition) {
        return new DescribeQuorumResponseData()
                .setTopics(List.of(new TopicData().setPartitions(List.of(partition))));
    }

    private static ControllerContact probe(String kind, Optional<ApiMessage> response)
            throws IOException {
        try (FakeBroker fake =
                new FakeBroker((header, request) ->
                        header.apiKey() == ApiKeys.API_VERSIONS
                                ? Optional.of(versions(kind))
                                : response)) {
            SourceCluster.Broker broker =
                    new SourceCluster.Broker(BROKER_ID, "127.0.0.1", fake.port());
            SourceCluster.Route route = new SourceCluster.Route(broker, 0, "");
            List<SourceCluster.Topic> topics =
                    List.of(
                            new SourceCluster.Topic(
                                    "orders", "", false, 1, 0, Map.of(0, route), true));
            SourceFile file =
                    new SourceFile(
                            Path.of("old.properties"),
                            Map.of("bootstrap.servers", broker.toString()));
            try (SourceConnection connection = new SourceConnection(file, new Cancellation())) {
                Duration timeout = Duration.ofSeconds(response.isEmpty() ? 4 : 60);
                return requireNonNull(connection.controllerContacts(topics, timeout).get(broker));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "kraft, NONE, CONFIRMED",
        "kraft, CLUSTER_AUTHORIZATION_FAILED, CONFIRMED",
        "kraft, REQUEST_TIMED_OUT, CUT_OFF",
        "kq, NONE, CONFIRMED",
        "kq, CLUSTER_AUTHORIZATION_FAILED, UNKNOWN",
        "kq, NOT_CONTROLLER, CUT_OFF",
        "zookeeper, NONE, CONFIRMED",
        "zookeeper, TOPIC_AUTHORIZATION_FAILED, UNKNOWN",
        "zookeeper, UNKNOWN_SERVER_ERROR, CUT_OFF",
        "other, NONE, UNKNOWN"
    })
    void onlyAResponseFromTheControllerConfirms(
            String kind, Errors error, ControllerContact expected) throws IOException {
        ApiMessage response =
                kind.equals("zookeeper")
                        ? new DescribeConfigsResponseData()
                                .setResults(
                                        List.of(
                                                new DescribeConfigsResult()
                                                        .setErrorCode(error.code())))
                        : quorum(new PartitionData()).setErrorCode(error.code());

        assertThat(probe(kind, Optional.of(response))).isEqualTo(expected);
    }

    @Test
    void aBrokerThatHoldsTheRequestIsCutOff() throws IOException {
        assertThat(probe("kraft", Optional.empty())).isEqualTo(ControllerContact.CUT_OFF);
    }

    @ParameterizedTest
    @CsvSource({"400, 400, CONFIRMED", "60000, 400, CUT_OFF", "400, 60000, CUT_OFF"})
    void theControllerNeedsAMajorityAndTheBrokerItsLog(
            long voterAgeMillis, long brokerAgeMillis, ControllerContact expected)
            throws IOException {
        PartitionData partition =
                new PartitionData()
                        .setCurrentVoters(
                                List.of(
                                        replica(0, 0),
                                        replica(1, voterAgeMillis),
                                        replica(2, 60_000)))
                        .setObservers(List.of(replica(BROKER_ID, brokerAgeMillis)));

        assertThat(probe("kraft", Optional.of(quorum(partition)))).isEqualTo(expected);
    }

    private static ReplicaState replica(int id, long ageMillis) {
        return new ReplicaState()
                .setReplicaId(id)
                .setLastFetchTimestamp(NOW - ageMillis)
                .setLastCaughtUpTimestamp(NOW - ageMillis);
    }
}
