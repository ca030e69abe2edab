package io.kq.system.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * One connection of Kafka's Java client. Unlike a producer it does not retry, so a rejection is a
 * closed connection or an error code, and never a timeout.
 */
final class Probe implements AutoCloseable {

    static final String ALLOWED = "allowed";
    static final Map<String, String> REJECTED = Map.of("log in", "rejected");
    static final List<String> TOPICS = List.of("orders", "payments", "open");

    private static final String ID = "0";
    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int POLLS_MAX = 1_200;
    private static final int POLL_MILLIS = 50;

    private final Metrics metrics = new Metrics();
    private final Selector selector;

    private Probe(AdminClientConfig config) {
        LogContext context = new LogContext();
        this.selector =
                new Selector(
                        RESPONSE_BYTES_MAX,
                        Selector.NO_IDLE_TIMEOUT_MS,
                        metrics,
                        Time.SYSTEM,
                        "probe",
                        Map.of(),
                        false,
                        ClientUtils.createChannelBuilder(config, Time.SYSTEM, context),
                        context);
    }

    /** What a client with these properties may do, by action. */
    static Map<String, String> permissions(Map<String, Object> properties) throws IOException {
        AdminClientConfig config = new AdminClientConfig(properties);
        try (Probe probe = new Probe(config)) {
            if (!probe.connect(config)) {
                return Collections.unmodifiableMap(REJECTED);
            }
            Map<String, String> results = new TreeMap<>();
            for (Map.Entry<String, AbstractRequest> request : requests().entrySet()) {
                Optional<AbstractResponse> response = probe.call(request.getValue());
                if (response.isEmpty() && results.isEmpty()) {
                    return Collections.unmodifiableMap(REJECTED);
                }
                results.put(request.getKey(), response.map(Probe::result).orElse("disconnected"));
            }
            return Collections.unmodifiableMap(results);
        }
    }

    /** The errors, apart from those that a heartbeat gets only after it was authorized. */
    private static String result(AbstractResponse response) {
        List<Errors> errors = new ArrayList<>(response.errorCounts().keySet());
        errors.removeAll(
                List.of(
                        Errors.NONE,
                        Errors.NOT_COORDINATOR,
                        Errors.COORDINATOR_NOT_AVAILABLE,
                        Errors.COORDINATOR_LOAD_IN_PROGRESS,
                        Errors.UNKNOWN_MEMBER_ID));
        // If both apply, Kafka names the disabled deletion, and kq the missing permission.
        errors.replaceAll(error ->
                error == Errors.TOPIC_DELETION_DISABLED
                        ? Errors.TOPIC_AUTHORIZATION_FAILED
                        : error);
        return errors.isEmpty() ? ALLOWED : errors.toString();
    }

    private static Map<String, AbstractRequest> requests() {
        Map<String, AbstractRequest> requests = new LinkedHashMap<>();
        for (String topic : TOPICS) {
            requests.put(
                    "describe " + topic,
                    new MetadataRequest.Builder(List.of(topic), false).build((short) 9));
            requests.put("write " + topic, produce(topic));
            requests.put("read " + topic, fetch(topic));
        }
        HeartbeatRequestData heartbeat =
                new HeartbeatRequestData().setGroupId("billing").setMemberId("probe");
        requests.put("join billing", new HeartbeatRequest.Builder(heartbeat).build((short) 4));
        CreateTopicsRequestData create = new CreateTopicsRequestData().setValidateOnly(true);
        create.topics()
                .add(
                        new CreateTopicsRequestData.CreatableTopic()
                                .setName("pay-new")
                                .setNumPartitions(1)
                                .setReplicationFactor((short) 1));
        requests.put("create pay-new", new CreateTopicsRequest.Builder(create).build((short) 7));
        DeleteTopicsRequestData delete =
                new DeleteTopicsRequestData().setTopicNames(List.of("absent")).setTimeoutMs(30_000);
        requests.put("delete absent", new DeleteTopicsRequest.Builder(delete).build((short) 5));
        requests.put(
                "list ACLs",
                new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build((short) 3));
        return requests;
    }

    private static AbstractRequest produce(String topic) {
        MemoryRecords records =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        data.topicData()
                .add(
                        new ProduceRequestData.TopicProduceData()
                                .setName(topic)
                                .setPartitionData(
                                        List.of(
                                                new ProduceRequestData.PartitionProduceData()
                                                        .setRecords(records))));
        return new ProduceRequest(data, (short) 9);
    }

    private static AbstractRequest fetch(String topic) {
        FetchRequest.PartitionData from =
                new FetchRequest.PartitionData(Uuid.ZERO_UUID, 0, 0, 100, Optional.empty());
        return FetchRequest.Builder.forConsumer(
                        (short) 12, 0, 0, Map.of(new TopicPartition(topic, 0), from))
                .build((short) 12);
    }

    private boolean connect(AdminClientConfig config) throws IOException {
        selector.connect(
                ID,
                ClientUtils.parseAndValidateAddresses(
                                config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG),
                                config.getString(AdminClientConfig.CLIENT_DNS_LOOKUP_CONFIG))
                        .getFirst(),
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                Selectable.USE_DEFAULT_BUFFER_SIZE);
        return pollUntil(() -> selector.isChannelReady(ID));
    }

    private Optional<AbstractResponse> call(AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "probe", 1);
        selector.send(new NetworkSend(ID, request.toSend(header)));
        if (!pollUntil(() -> !selector.completedReceives().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                AbstractResponse.parseResponse(
                        selector.completedReceives().iterator().next().payload(), header));
    }

    /** Returns false if the connection is closed first. */
    private boolean pollUntil(BooleanSupplier condition) throws IOException {
        for (int i = 0; i < POLLS_MAX; i++) {
            selector.poll(POLL_MILLIS);
            if (selector.disconnected().containsKey(ID)) {
                return false;
            }
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        throw new IOException("the broker neither answers nor closes the connection");
    }

    @Override
    public void close() {
        selector.close();
        metrics.close();
    }
}
