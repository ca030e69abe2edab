package io.kq.mirror.source;

import io.kq.mirror.source.SourceCluster.Broker;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * Sends brokers a request that they cannot answer from their cached metadata. KRaft and kq brokers
 * forward DescribeQuorum to the controller, and a ZooKeeper broker reads a topic's configs from
 * ZooKeeper.
 */
record ControllerProbe(Wire wire, Duration timeout) {

    /** A Kafka broker that has lost its controller holds a request for a minute or longer. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Ten fetch intervals, and less than a broker's session. */
    private static final long SILENCE_MILLIS_MAX = 5_000;

    /** {@code topic} is one whose configs the mirror would read. */
    Map<Broker, ControllerContact> run(Collection<Broker> brokers, Optional<String> topic) {
        Map<Broker, ApiVersionsResponseData> versions = new HashMap<>();
        wire.callEach(brokers, new ApiVersionsRequest.Builder(), timeout)
                .forEach((broker, body) -> versions.put(broker, (ApiVersionsResponseData) body));
        Map<Broker, ControllerContact> contacts = new HashMap<>();
        brokers.forEach(broker -> contacts.put(broker, ControllerContact.UNREACHABLE));
        versions.keySet().forEach(broker -> contacts.put(broker, ControllerContact.UNKNOWN));

        // Only ZooKeeper brokers get their leaderships by this request.
        List<Broker> zooKeeper = serving(ApiKeys.LEADER_AND_ISR, versions);
        if (topic.isPresent()) {
            Map<Broker, ApiMessage> configs =
                    wire.callEach(zooKeeper, describeConfigs(topic.get()), timeout);
            zooKeeper.forEach(broker -> contacts.put(broker, ControllerContact.CUT_OFF));
            configs.forEach(
                    (broker, body) -> contacts.put(broker, of((DescribeConfigsResponseData) body)));
        }

        versions.keySet().removeAll(zooKeeper);
        List<Broker> raft = serving(ApiKeys.DESCRIBE_QUORUM, versions);
        Map<Broker, ApiMessage> quorums = wire.callEach(raft, describeQuorum(), timeout);
        versions.keySet().retainAll(raft);
        versions.forEach((broker, apis) ->
                contacts.put(
                        broker,
                        quorums.get(broker) instanceof DescribeQuorumResponseData quorum
                                ? of(quorum, broker.id(), apis)
                                : ControllerContact.CUT_OFF));
        return contacts;
    }

    private static List<Broker> serving(ApiKeys api, Map<Broker, ApiVersionsResponseData> all) {
        return all.entrySet().stream()
                .filter(broker -> broker.getValue().apiKeys().find(api.id) != null)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static DescribeConfigsRequest.Builder describeConfigs(String topic) {
        DescribeConfigsResource resource =
                new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic)
                        .setConfigurationKeys(List.of("cleanup.policy"));
        return new DescribeConfigsRequest.Builder(
                new DescribeConfigsRequestData().setResources(List.of(resource)));
    }

    private static DescribeQuorumRequest.Builder describeQuorum() {
        return new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
    }

    private static ControllerContact of(DescribeConfigsResponseData response) {
        Errors error =
                response.results().stream()
                        .map(result -> Errors.forCode(result.errorCode()))
                        .findFirst()
                        .orElse(Errors.UNKNOWN_SERVER_ERROR);
        return switch (error) {
            case NONE -> ControllerContact.CONFIRMED;
            case TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_OR_PARTITION ->
                    ControllerContact.UNKNOWN;
            default -> ControllerContact.CUT_OFF;
        };
    }

    private static ControllerContact of(
            DescribeQuorumResponseData response, int brokerId, ApiVersionsResponseData apis) {
        Optional<PartitionData> quorum =
                response.topics().stream().flatMap(one -> one.partitions().stream()).findFirst();
        short code =
                response.errorCode() != Errors.NONE.code()
                        ? response.errorCode()
                        : quorum.map(PartitionData::errorCode)
                                .orElse(Errors.UNKNOWN_SERVER_ERROR.code());
        return switch (Errors.forCode(code)) {
            case NONE ->
                    isCurrent(quorum.orElseThrow(), brokerId)
                            ? ControllerContact.CONFIRMED
                            : ControllerContact.CUT_OFF;
            case CLUSTER_AUTHORIZATION_FAILED ->
                    controllerAuthorizes(apis)
                            ? ControllerContact.CONFIRMED
                            : ControllerContact.UNKNOWN;
            case UNSUPPORTED_VERSION -> ControllerContact.UNKNOWN;
            default -> ControllerContact.CUT_OFF;
        };
    }

    /** A KRaft broker forwards a request first. A kq node denies it by itself. */
    private static boolean controllerAuthorizes(ApiVersionsResponseData apis) {
        return apis.supportedFeatures().find("metadata.version") != null
                && apis.supportedFeatures().find("kq.metadata.version") == null;
    }

    /**
     * Whether the controller has a majority, and the broker has its log. Before Kafka 3.7, a
     * controller that is cut off keeps its role. kq's resigns, and reports no times.
     */
    private static boolean isCurrent(PartitionData quorum, int brokerId) {
        List<ReplicaState> voters = quorum.currentVoters();
        long now = voters.stream().mapToLong(ReplicaState::lastFetchTimestamp).max().orElse(-1);
        if (now < 0) {
            return true;
        }
        long since = now - SILENCE_MILLIS_MAX;
        long heard = voters.stream().filter(one -> one.lastFetchTimestamp() >= since).count();
        return heard > voters.size() / 2
                && Stream.concat(voters.stream(), quorum.observers().stream())
                                .filter(one -> one.replicaId() == brokerId)
                                .mapToLong(ReplicaState::lastCaughtUpTimestamp)
                                .max()
                                .orElse(now)
                        >= since;
    }
}
