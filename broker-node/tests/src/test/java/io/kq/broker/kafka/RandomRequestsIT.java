package io.kq.broker.kafka;

import static java.util.Arrays.asList;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.kq.broker.kafka.security.SecuredCluster;
import io.kq.broker.kafka.testing.RandomRequests;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.ByteBufferAccessor;
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Every advertised version of every API responds to well-formed requests, whatever their values,
 * without an internal error. This reaches the error paths, on which a response can fail to encode
 * because its version lacks a field. {@code -Dkq.requests=N} sends N requests per version.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("rotation")
class RandomRequestsIT {

    private static final int REQUESTS = Integer.getInteger("kq.requests", 10);
    private static final String EXISTING = "t";

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.kq");
    private final Queue<String> loggedErrors = new ConcurrentLinkedQueue<>();
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    if (event.getLevel().isGreaterOrEqual(Level.ERROR)) {
                        loggedErrors.add(
                                event + ThrowableProxyUtil.asString(event.getThrowableProxy()));
                    }
                }
            };

    private SecuredCluster cluster;
    private Uuid topicId;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster =
                new SecuredCluster(
                        directory,
                        1,
                        "group.initial.rebalance.delay.ms=0",
                        "group.min.session.timeout.ms=1");
        try (Admin admin = cluster.rootAdmin()) {
            var created = admin.createTopics(List.of(new NewTopic(EXISTING, 2, (short) 1)));
            topicId = Uuid.fromString(created.topicId(EXISTING).get().toString());
        }
        appender.start();
        logger.addAppender(appender);
    }

    @AfterAll
    void stop() {
        logger.detachAppender(appender);
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> everyVersionRespondsToTheSuperUser() {
        return everyVersion(SecuredCluster.ROOT);
    }

    @TestFactory
    Stream<DynamicTest> everyVersionRespondsToAUserWithoutAcls() {
        return everyVersion("nobody");
    }

    private Stream<DynamicTest> everyVersion(String user) {
        try (RawKafkaClient client = cluster.connect(user)) {
            return client
                    .call(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class)
                    .apiKeys()
                    .stream()
                    .map(api -> ApiKeys.forId(api.apiKey()))
                    .sorted(Comparator.comparing(api -> api == ApiKeys.DELETE_TOPICS))
                    .flatMap(api ->
                            cluster.everyVersion(
                                    user, api, (each, version) -> check(each, api, version)));
        }
    }

    private void check(RawKafkaClient client, ApiKeys api, short version) {
        loggedErrors.clear();
        // A failed login closes the connection.
        boolean isLogin = api == ApiKeys.SASL_HANDSHAKE || api == ApiKeys.SASL_AUTHENTICATE;
        SplittableRandom random = new SplittableRandom(api.id * 100L + version);
        RandomRequests requests =
                new RandomRequests(random, (field, type) -> choices(random, field, type));
        List<ApiMessage> accepted =
                Stream.generate(() -> requests.request(api, version))
                        .limit(100L * REQUESTS)
                        .filter(request -> isAcceptedByKafkasParser(request, version))
                        .limit(isLogin ? 1 : REQUESTS)
                        .toList();
        assertThat(accepted).isNotEmpty();
        for (ApiMessage request : accepted) {
            int correlationId = client.send(request, version);
            String response = receive(client, correlationId, request, version);
            assertThat(loggedErrors).as("%s", request).isEmpty();
            assertThat(response).as("%s", request).doesNotContainPattern("[eE]rrorCode=-1\\b");
        }
    }

    private String receive(
            RawKafkaClient client, int correlationId, ApiMessage request, short version) {
        ApiMessage empty = ApiKeys.forId(request.apiKey()).messageType.newResponse();
        try {
            return client.receive(correlationId, version, empty.getClass()).toString();
        } catch (RuntimeException e) {
            throw new AssertionError("No response to " + request + " " + loggedErrors, e);
        }
    }

    private static boolean isAcceptedByKafkasParser(ApiMessage request, short version) {
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(request, version);
        try {
            AbstractRequest.parseRequest(ApiKeys.forId(request.apiKey()), version, bytes);
            return true;
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    /** Mostly what exists or is valid, so that requests get past the first check. */
    private List<?> choices(SplittableRandom random, String field, String type) {
        boolean odd = random.nextInt(6) == 0;
        return switch (type) {
            case "ARRAY" -> odd ? asList(new Object[0], null) : List.of();
            case "STRING" -> odd ? asList("", null, "a b/ü\n", "x".repeat(300)) : strings(field);
            case "UUID" -> List.of(odd ? Uuid.ZERO_UUID : topicId, odd ? Uuid.ONE_UUID : topicId);
            case "INT8" ->
                    (odd ? Stream.of(-1, 0, 127) : Stream.of(0, 1, 2, 2, 3, 4))
                            .map(Number::byteValue)
                            .toList();
            case "INT16" ->
                    integers(field, odd, Short.MAX_VALUE).stream().map(Number::shortValue).toList();
            case "INT32" ->
                    integers(field, odd, Integer.MAX_VALUE).stream().map(Number::intValue).toList();
            case "INT64" ->
                    integers(field, odd, Long.MAX_VALUE).stream().map(Number::longValue).toList();
            case "FLOAT64" -> odd ? List.of(-1.0, 0.0, 1e300, Double.NaN) : List.of(1e12);
            case "RECORDS" -> odd ? asList(MemoryRecords.EMPTY, null) : List.of(batch());
            default -> List.of();
        };
    }

    private static List<? extends Number> integers(String field, boolean odd, long max) {
        if (field.equals("acks")) {
            return List.of(-1, 1, 2);
        }
        if (field.endsWith("_ms")) {
            return odd ? List.of(-1, 0) : List.of(5);
        }
        if (odd) {
            return List.of(-max - 1, -7L, -2L, 99L, max);
        }
        return switch (field) {
            case "timestamp" -> List.of(-6, -5, -4, -3, -2, -1, 0);
            case "max_bytes", "partition_max_bytes", "iterations" -> List.of(4096);
            case "session_id" -> List.of(0);
            default -> List.of(-1, 0, 0, 1);
        };
    }

    private static List<?> strings(String field) {
        return switch (field) {
            case "name" -> List.of(EXISTING, EXISTING, "other", "retention.ms", "cleanup.policy");
            case "value" -> List.of("86400000", "delete", "-1");
            case "resource_name" -> List.of(EXISTING, "0", "kafka-cluster");
            case "topic_name" -> List.of(EXISTING, "__cluster_metadata");
            case "member_id" -> List.of("", "m");
            case "protocol_type" -> List.of("consumer", "connect");
            case "server_assignor" -> asList("range", "uniform", null);
            case "transactional_id", "group_instance_id" -> asList(null, null, null, "i");
            case "principal", "principal_filter" -> List.of("User:alice");
            case "host", "host_filter" -> List.of("*");
            case "entity_type" -> List.of("user", "client-id", "ip");
            case "key" -> List.of(EXISTING, "producer_byte_rate");
            case "feature" -> List.of("kq.metadata.version", "group.version");
            default -> List.of(EXISTING, EXISTING, "other");
        };
    }

    private static MemoryRecords batch() {
        return MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[10]));
    }
}
