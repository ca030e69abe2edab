package io.kq.broker.kafka.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.security.ApiRow.Need;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.acl.AclBinding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Every advertised version of every Kafka API, as an anonymous, a denied and an allowed client. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaAccessIT {

    /** A client needs them to authenticate. {@link KafkaSaslIT} tests them. */
    private static final Set<ApiKeys> BEFORE_AUTHENTICATION =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    /** The APIs whose allowed requests are audited. UpdateFeatures has nothing to raise here. */
    private static final Set<ApiKeys> CHANGES =
            Set.of(
                    ApiKeys.DELETE_RECORDS,
                    ApiKeys.OFFSET_COMMIT,
                    ApiKeys.TXN_OFFSET_COMMIT,
                    ApiKeys.WRITE_TXN_MARKERS,
                    ApiKeys.OFFSET_DELETE,
                    ApiKeys.DELETE_GROUPS,
                    ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                    ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                    ApiKeys.CREATE_TOPICS,
                    ApiKeys.DELETE_TOPICS,
                    ApiKeys.CREATE_PARTITIONS,
                    ApiKeys.ALTER_CONFIGS,
                    ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    ApiKeys.ELECT_LEADERS,
                    ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                    ApiKeys.CREATE_ACLS,
                    ApiKeys.DELETE_ACLS,
                    ApiKeys.ALTER_CLIENT_QUOTAS,
                    ApiKeys.ALTER_USER_SCRAM_CREDENTIALS);

    private static final Set<Errors> DENIALS =
            Set.of(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    Errors.GROUP_AUTHORIZATION_FAILED,
                    Errors.CLUSTER_AUTHORIZATION_FAILED,
                    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    private static final Pattern ERROR_CODE =
            Pattern.compile("\\b(?:e|partitionE)rrorCode=(-?\\d+)");

    private SecuredCluster cluster;
    private List<ApiRow> rows;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = new SecuredCluster(directory, 1);
        Uuid topicId;
        try (Admin root = cluster.rootAdmin()) {
            topicId =
                    Uuid.fromString(
                            root.createTopics(List.of(new NewTopic(ApiRow.TOPIC, 2, (short) 1)))
                                    .topicId(ApiRow.TOPIC)
                                    .get()
                                    .toString());
            root.alterConsumerGroupOffsets(
                            ApiRow.GROUP,
                            Map.of(new TopicPartition(ApiRow.TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            root.fenceProducers(List.of(TransactionRows.ID)).all().get();
        }
        rows =
                Stream.of(
                                LogRows.all(topicId),
                                GroupRows.all(topicId),
                                TransactionRows.all(topicId),
                                TopicRows.all(topicId),
                                ClusterRows.all())
                        .flatMap(List::stream)
                        .toList();
        List<AclBinding> acls = new ArrayList<>();
        for (ApiRow row : rows) {
            for (Need need : row.needs()) {
                acls.add(TestPolicy.acl(allowedUser(row), need.operation(), need.resource()));
                row.needs().stream()
                        .filter(missing -> !missing.equals(need))
                        .forEach(missing ->
                                acls.add(
                                        TestPolicy.acl(
                                                userWithout(row, missing),
                                                need.operation(),
                                                need.resource())));
            }
        }
        cluster.add(acls);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String allowedUser(ApiRow row) {
        return row.api().name + " " + rows.indexOf(row);
    }

    private String userWithout(ApiRow row, Need missing) {
        return allowedUser(row) + " without " + missing.resource();
    }

    @Test
    void everyAdvertisedApiHasARow() {
        Set<ApiKeys> covered = new HashSet<>(BEFORE_AUTHENTICATION);
        rows.forEach(row -> covered.add(row.api()));
        try (RawKafkaClient client = cluster.nodes().connect()) {
            assertThat(
                            client
                                    .call(
                                            new ApiVersionsRequestData(),
                                            0,
                                            ApiVersionsResponseData.class)
                                    .apiKeys()
                                    .stream()
                                    .map(api -> ApiKeys.forId(api.apiKey())))
                    .containsExactlyInAnyOrderElementsOf(covered);
        }
    }

    @TestFactory
    Stream<DynamicTest> everyVersionIsHeldToItsRow() {
        return rows.stream()
                .map(row -> DynamicTest.dynamicTest(allowedUser(row), () -> check(row)));
    }

    private void check(ApiRow row) {
        try (RawKafkaClient allowed = cluster.connect(allowedUser(row))) {
            List<Short> versions =
                    allowed.versions(row.api()).stream()
                            .filter(version -> version >= row.versionMin())
                            .toList();
            assertThat(versions).isNotEmpty();
            for (short version : versions) {
                checkAnonymous(row, version);
                String response = call(allowed, row, version);
                assertThat(errors(response))
                        .as("v%d allowed: %s", version, response)
                        .doesNotContainAnyElementsOf(DENIALS)
                        .doesNotContain(Errors.UNKNOWN_SERVER_ERROR);
                assertThat(response).contains(row.reveals());
            }
            row.needs().forEach(missing -> checkDenied(row, missing, versions));
        }
        assertThat(cluster.audited("\"unauthenticated\"", "\"kafka/" + row.api().name + "\""))
                .isNotEmpty();
        List<String> changes = cluster.audited("\"change\"", "\"User:" + allowedUser(row) + "\"");
        assertThat(!changes.isEmpty())
                .as("whether a change is audited: %s", changes)
                .isEqualTo(CHANGES.contains(row.api()) || TransactionRows.initializes(row));
    }

    private void checkAnonymous(ApiRow row, short version) {
        try (RawKafkaClient anonymous = cluster.nodes().connect()) {
            anonymous.send(row.request().apply(version), version);
            assertThat(anonymous.isClosedByNode()).as("v%d anonymous", version).isTrue();
        }
    }

    private void checkDenied(ApiRow row, Need missing, List<Short> versions) {
        String user = userWithout(row, missing);
        try (RawKafkaClient denied = cluster.connect(user)) {
            for (short version : versions) {
                String response = call(denied, row, version);
                if (row.reveals().isEmpty()) {
                    assertThat(errors(response))
                            .as("v%d %s: %s", version, user, response)
                            .contains(missing.denial());
                } else {
                    assertThat(response).as("v%d %s", version, user).doesNotContain(row.reveals());
                }
                if (!row.request().apply(version).toString().contains(ApiRow.TOPIC)) {
                    assertThat(response).as("v%d %s", version, user).doesNotContain(ApiRow.TOPIC);
                }
            }
        }
        if (row.reveals().isEmpty()) {
            assertThat(
                            cluster.audited(
                                    "\"denied\"",
                                    "\"User:" + user + "\"",
                                    "\"kafka/" + row.api().name + "\""))
                    .as("the denial is audited")
                    .hasSize(1);
        }
    }

    private static String call(RawKafkaClient client, ApiRow row, short version) {
        return client.call(
                        row.request().apply(version),
                        version,
                        row.api().messageType.newResponse().getClass())
                .toString();
    }

    /** The error codes at every level of a response. */
    private static List<Errors> errors(String response) {
        return ERROR_CODE
                .matcher(response)
                .results()
                .map(code -> Errors.forCode(Short.parseShort(code.group(1))))
                .toList();
    }
}
