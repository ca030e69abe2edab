package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Resource;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.ListConfigResourcesRequestData;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import io.kq.kafka.shaded.common.requests.AbstractResponse;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclOperation;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each admin API is denied without its permission, and allowed with that permission alone. */
class AdminAuthorizationTest {

    private static final Resource TOPIC = Resource.topic("t");
    private static final Resource CLUSTER = Resource.CLUSTER;
    private static final Set<Errors> DENIALS =
            Set.of(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.CLUSTER_AUTHORIZATION_FAILED);

    private record Case(
            ApiMessage request, AclOperation operation, Resource resource, boolean audited) {}

    private static List<Case> cases() {
        return List.of(
                new Case(Requests.metadata("t"), AclOperation.DESCRIBE, TOPIC, false),
                new Case(Requests.topicPartitions("t"), AclOperation.DESCRIBE, TOPIC, false),
                new Case(
                        Requests.create(Requests.topic("t", 1, 1)),
                        AclOperation.CREATE,
                        TOPIC,
                        true),
                new Case(Requests.delete(6, "t"), AclOperation.DELETE, TOPIC, true),
                new Case(Requests.grow("t", 2), AclOperation.ALTER, TOPIC, true),
                new Case(
                        Requests.describeConfigs(ConfigCodes.TOPIC, "t"),
                        AclOperation.DESCRIBE_CONFIGS,
                        TOPIC,
                        false),
                new Case(
                        Requests.describeConfigs(ConfigCodes.BROKER, "0"),
                        AclOperation.DESCRIBE_CONFIGS,
                        CLUSTER,
                        false),
                new Case(
                        Requests.replaceConfigs(ConfigCodes.TOPIC, "t", Map.of()),
                        AclOperation.ALTER_CONFIGS,
                        TOPIC,
                        true),
                new Case(
                        Requests.replaceConfigs(ConfigCodes.BROKER, "0", Map.of("node.id", "0")),
                        AclOperation.ALTER_CONFIGS,
                        CLUSTER,
                        true),
                new Case(
                        Requests.setConfig(ConfigCodes.TOPIC, "t", "retention.ms", "1"),
                        AclOperation.ALTER_CONFIGS,
                        TOPIC,
                        true),
                new Case(
                        Requests.setConfig(ConfigCodes.BROKER, "", "log.retention.ms", "1"),
                        AclOperation.ALTER_CONFIGS,
                        CLUSTER,
                        true),
                new Case(
                        new ListConfigResourcesRequestData(),
                        AclOperation.DESCRIBE_CONFIGS,
                        CLUSTER,
                        false),
                new Case(new DescribeLogDirsRequestData(), AclOperation.DESCRIBE, CLUSTER, false),
                new Case(Requests.quorum(), AclOperation.DESCRIBE, CLUSTER, false),
                new Case(Requests.elect("t", 0), AclOperation.ALTER, CLUSTER, true),
                new Case(
                        new ElectLeadersRequestData().setTopicPartitions(null),
                        AclOperation.ALTER,
                        CLUSTER,
                        true),
                new Case(Requests.reassign("t", List.of(1), 0), AclOperation.ALTER, CLUSTER, true),
                new Case(
                        new ListPartitionReassignmentsRequestData(),
                        AclOperation.DESCRIBE,
                        CLUSTER,
                        false),
                new Case(
                        Requests.feature(UpdateFeaturesHandler.FEATURE, 1),
                        AclOperation.ALTER,
                        CLUSTER,
                        false));
    }

    @Test
    void everyApiButDescribeClusterHasACase() {
        assertThat(new ScriptedApis().handlers())
                .extracting(handler -> handler.api().key())
                .filteredOn(
                        key -> cases().stream().noneMatch(one -> one.request().apiKey() == key.id))
                .containsExactly(ApiKeys.DESCRIBE_CLUSTER);
    }

    @TestFactory
    Stream<DynamicTest> needsExactlyItsPermission() {
        return cases().stream()
                .map(one ->
                        DynamicTest.dynamicTest(
                                ApiKeys.forId(one.request().apiKey()).name
                                        + " on "
                                        + one.resource(),
                                () -> check(one)));
    }

    private static void check(Case one) {
        ScriptedApis apis = new ScriptedApis();
        apis.node.metadata.topic("t", Map.of(), 0);
        apis.node.responder(call ->
                call.response()
                        .completeExceptionally(
                                new RejectedException(
                                        ErrorCode.LIMIT_EXCEEDED, "reached the controller")));
        apis.policy.allow("ann", one.operation(), one.resource());
        for (AclOperation other : one.resource().type().operations()) {
            if (other != one.operation() && !other.implied().contains(one.operation())) {
                apis.policy.allow("bob", other, one.resource());
            }
        }
        Errors denial =
                one.resource().equals(TOPIC)
                        ? Errors.TOPIC_AUTHORIZATION_FAILED
                        : Errors.CLUSTER_AUTHORIZATION_FAILED;

        assertThat(errors(apis, "ANONYMOUS", one.request())).containsExactly(denial);
        assertThat(errors(apis, "bob", one.request()))
                .as("with every other permission")
                .containsExactly(denial);
        assertThat(apis.node.calls).isEmpty();
        assertThat(apis.policy.auditLines()).anyMatch(line -> line.contains("User:bob"));

        assertThat(errors(apis, "ann", one.request())).doesNotContainAnyElementsOf(DENIALS);
        assertThat(apis.policy.auditLines())
                .filteredOn(line -> line.contains("User:ann"))
                .hasSize(one.audited() ? 1 : 0);
    }

    private static Set<Errors> errors(ScriptedApis apis, String user, ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        short version = Collections.max(apis.driver(user, request).versions());
        ApiMessage response = apis.call(user, request, key.messageType.newResponse().getClass());
        Set<Errors> errors =
                new HashSet<>(
                        AbstractResponse.parseResponse(
                                        key,
                                        MessageUtil.toByteBufferAccessor(response, version),
                                        version)
                                .errorCounts()
                                .keySet());
        errors.remove(Errors.NONE);
        return errors;
    }
}
