package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static io.kq.broker.kafka.log.Requests.partitions;
import static io.kq.broker.kafka.log.Requests.records;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import io.kq.kafka.shaded.common.requests.AbstractResponse;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.quota.QuotaKind;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ACLs, the audit log and quotas, as the handlers of this package apply them. */
class LogAccessTest {

    @TempDir private static Path directory;

    private static LogNode node;

    @BeforeAll
    static void start() {
        node = LogNode.onDisk(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Calls an API, and returns all errors in its response. */
    private static Set<Errors> errors(ApiKeys api, String user, ApiMessage request) {
        HandlerDriver connection = node.connect(api, user);
        short version = connection.versions().get(connection.versions().size() - 1);
        ApiMessage response =
                connection.call(request, version, api.messageType.newResponse().getClass());
        Set<Errors> errors =
                new HashSet<>(
                        AbstractResponse.parseResponse(
                                        api,
                                        MessageUtil.toByteBufferAccessor(response, version),
                                        version)
                                .errorCounts()
                                .keySet());
        errors.remove(Errors.NONE);
        return errors;
    }

    private static ApiMessage request(ApiKeys api, Requests topic) {
        Map<ApiKeys, ApiMessage> requests =
                Map.of(
                        ApiKeys.PRODUCE, topic.produce(1, batch("a")),
                        ApiKeys.FETCH, topic.fetch(0),
                        ApiKeys.LIST_OFFSETS, topic.listOffsets(-1, -1),
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH, topic.endOfEpoch(0, -1),
                        ApiKeys.DELETE_RECORDS, topic.deleteRecords(0),
                        ApiKeys.DESCRIBE_PRODUCERS, topic.describeProducers());
        return Objects.requireNonNull(requests.get(api));
    }

    @ParameterizedTest
    @CsvSource({
        "PRODUCE, WRITE, READ, TOPIC_AUTHORIZATION_FAILED",
        "FETCH, READ, WRITE, TOPIC_AUTHORIZATION_FAILED",
        "LIST_OFFSETS, DESCRIBE, CREATE, TOPIC_AUTHORIZATION_FAILED",
        "OFFSET_FOR_LEADER_EPOCH, DESCRIBE, CREATE, TOPIC_AUTHORIZATION_FAILED",
        "DELETE_RECORDS, DELETE, WRITE, TOPIC_AUTHORIZATION_FAILED",
        "DESCRIBE_PRODUCERS, READ, DESCRIBE, TOPIC_AUTHORIZATION_FAILED",
    })
    void eachApiNeedsItsOwnPermission(
            ApiKeys api, AclOperation needed, AclOperation insufficient, Errors denial) {
        Requests topic = node.topic(1);
        String allowed = "allowed-" + api.name;
        String denied = "denied-" + api.name;
        node.policy
                .allow(allowed, needed, Resource.topic(topic.topic()))
                .allow(denied, insufficient, Resource.topic(topic.topic()));

        assertThat(errors(api, "ANONYMOUS", request(api, topic))).containsExactly(denial);
        assertThat(errors(api, denied, request(api, topic))).containsExactly(denial);
        assertThat(node.log(topic).logEndOffset()).isZero();
        assertThat(errors(api, allowed, request(api, topic))).isEmpty();
        assertThat(node.policy.auditLines())
                .anyMatch(line -> line.contains("\"denied\"") && line.contains("User:" + denied));
    }

    @Test
    void denialTellsNeitherWhetherATopicExistsNorItsName() {
        Requests topic = node.topic(1);
        HandlerDriver connection = node.connect(ApiKeys.PRODUCE, "mallory");

        var missing =
                partitions(
                                connection.call(
                                        new Requests("missing", new UUID(9, 9))
                                                .produce(1, batch("a")),
                                        12,
                                        ProduceResponseData.class))
                        .get(0);
        var byId =
                partitions(
                                connection.call(
                                        topic.produce(1, batch("a")),
                                        13,
                                        ProduceResponseData.class))
                        .get(0);

        assertThat(missing.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(byId).isEqualTo(missing);
        assertThat(byId.errorMessage()).isNull();
    }

    @Test
    void permissionThatIsRevokedDuringALongPollYieldsNoRecords() {
        Requests topic = node.topic(1);
        node.policy.allow("carol", AclOperation.READ, Resource.topic(topic.topic()));
        HandlerDriver connection = node.connect(ApiKeys.FETCH, "carol");
        CompletableFuture<Reply> reply = connection.start(topic.fetch(0).setMaxWaitMs(120_000), 18);
        CompletableFuture.runAsync(() -> {}, connection.eventLoop()).join();

        node.policy.revoke("carol", AclOperation.READ, Resource.topic(topic.topic()));
        node.write(topic, batch("secret"));

        var result =
                partitions(HandlerDriver.response(reply.join(), 18, FetchResponseData.class))
                        .get(0);
        assertThat(result.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(records(result)).isEmpty();
    }

    @Test
    void deletionIsAudited() {
        Requests topic = node.topic(1);

        assertThat(errors(ApiKeys.DELETE_RECORDS, TestPolicy.ROOT, topic.deleteRecords(0)))
                .isEmpty();

        eventually(
                "the audit entry",
                () ->
                        node.policy.auditLines().stream()
                                .anyMatch(line ->
                                        line.contains(topic.topic() + "-0 before 0")
                                                && line.contains("\"OK\"")));
    }

    @Test
    void consumerInDebtGetsNoRecordsOnAnyConnection() {
        Requests topic = node.topic(1);
        node.write(topic, batch("x".repeat(900_000)));
        node.policy
                .allow("dave", AclOperation.READ, Resource.topic(topic.topic()))
                .quota("dave", QuotaKind.CONSUMER_BYTE_RATE, 1024);

        FetchResponseData first =
                node.connect(ApiKeys.FETCH, "dave")
                        .call(topic.fetch(0), 18, FetchResponseData.class);
        FetchResponseData second =
                node.connect(ApiKeys.FETCH, "dave")
                        .call(topic.fetch(0), 18, FetchResponseData.class);

        assertThat(records(partitions(first).get(0))).hasSize(1);
        assertThat(first.throttleTimeMs()).isPositive();
        assertThat(records(partitions(second).get(0))).isEmpty();
        assertThat(partitions(second).get(0).highWatermark()).isEqualTo(1);
        assertThat(second.throttleTimeMs()).isPositive();
    }

    @Test
    void responseHoldsOnlyAFewSecondsOfTheConsumersQuota() {
        Requests topic = node.topic(1);
        for (int i = 0; i < 20; i++) {
            node.write(topic, batch("x".repeat(9_000)));
        }
        node.policy
                .allow("fay", AclOperation.READ, Resource.topic(topic.topic()))
                .quota("fay", QuotaKind.CONSUMER_BYTE_RATE, 10_000);

        FetchResponseData response =
                node.connect(ApiKeys.FETCH, "fay")
                        .call(
                                topic.fetch(0).setMinBytes(1 << 20).setMaxWaitMs(120_000),
                                18,
                                FetchResponseData.class);

        assertThat(records(partitions(response).get(0))).hasSize(3);
        assertThat(response.throttleTimeMs()).isLessThan(3_000);
    }

    @Test
    void producerInDebtIsThrottledAndCannotEscapeByReconnecting() {
        Requests topic = node.topic(1);
        node.policy
                .allow("erin", AclOperation.WRITE, Resource.topic(topic.topic()))
                .quota("erin", QuotaKind.PRODUCER_BYTE_RATE, 1024);

        Reply first =
                node.connect(ApiKeys.PRODUCE, "erin")
                        .start(topic.produce(1, batch("x".repeat(900_000))), 13)
                        .join();
        CompletableFuture<Reply> second =
                node.connect(ApiKeys.PRODUCE, "erin").start(topic.produce(1, batch("y")), 13);
        node.write(topic, batch("another user"));

        assertThat(first.throttle()).isPositive();
        assertThat(HandlerDriver.response(first, 13, ProduceResponseData.class).throttleTimeMs())
                .isPositive();
        assertThat(second).isNotDone();
        assertThat(node.log(topic).logEndOffset()).isEqualTo(2);
    }
}
