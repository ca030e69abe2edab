package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsResponseData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.acl.AclOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Group and client metrics configs that are rejected before they reach the controller. */
class GroupConfigsTest {

    private static final String SESSION = "consumer.session.timeout.ms";

    private final ScriptedApis apis = new ScriptedApis();

    private AlterConfigsResourceResponse set(
            String user, byte type, String resource, String name, String value) {
        IncrementalAlterConfigsResponseData response =
                apis.call(
                        user,
                        Requests.setConfig(type, resource, name, value),
                        IncrementalAlterConfigsResponseData.class);
        assertThat(apis.node.calls).isEmpty();
        return response.responses().get(0);
    }

    private static void assertError(
            AlterConfigsResourceResponse response, Errors error, String message) {
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(error);
        assertThat(response.errorMessage()).contains(message);
    }

    @ParameterizedTest
    @CsvSource({
        "consumer.session.timeout.ms, soon, not a whole number",
        "consumer.session.timeout.ms, 499, 500 ..",
        "consumer.heartbeat.interval.ms, 15001, a third of consumer.session.timeout.ms=45000",
        "consumer.assignment.interval.ms, -1, 0 .. 15000",
        "consumer.assignment.interval.ms, 15001, 0 .. 15000",
        "streams.num.warmup.replicas, 1, no group config 'streams.num.warmup.replicas'",
        "streams.num.standby.replicas, 11, 0 .. 10",
        "streams.heartbeat.interval.ms, 15001, a third of streams.session.timeout.ms=45000",
        "share.auto.offset.reset, none, is not one of latest",
        "share.auto.offset.reset, by_duration:1h, ISO 8601",
        "share.auto.offset.reset, by_duration:-PT1H, negative",
        "share.auto.offset.reset, by_duration:PT9223372036854775807S, ISO 8601",
        "share.record.lock.duration.ms, 14999, group.share.min.record.lock.duration.ms=15000",
        "share.delivery.count.limit, 11, group.share.max.delivery.count.limit=10",
        "share.release.backoff.ms, 86400001, 1 .. 86400000",
        "share.release.backoff.mode, linear, is not one of off",
        "errors.deadletterqueue.topic.name, orders, errors.deadletterqueue.topic.name.prefix=dlq.",
        "errors.deadletterqueue.topic.name, __consumer_offsets, internal topics",
        "errors.deadletterqueue.topic.name, dlq.a/b, not a valid topic name",
    })
    void rejectsAValueThatWouldNotTakeEffect(String name, String value, String message) {
        assertError(
                set(TestPolicy.ROOT, ConfigCodes.GROUP, "g", name, value),
                Errors.INVALID_CONFIG,
                message);
    }

    @Test
    void rejectsAnEmptyGroupId() {
        assertError(
                set(TestPolicy.ROOT, ConfigCodes.GROUP, "", SESSION, "9000"),
                Errors.INVALID_REQUEST,
                "group id");
    }

    @Test
    void needsTheUpgradedMetadata() {
        apis.node.metadata.metadataVersion(FeatureLevel.METADATA_ACLS);

        assertError(
                set(TestPolicy.ROOT, ConfigCodes.GROUP, "g", SESSION, "9000"),
                Errors.UNSUPPORTED_VERSION,
                "kq cluster upgrade");
    }

    @Test
    void shareGroupConfigsNeedEveryNodeToApplyThem() {
        apis.node.metadata.metadataVersion(FeatureLevel.METADATA_SCALE);

        assertError(
                set(TestPolicy.ROOT, ConfigCodes.GROUP, "g", "share.auto.offset.reset", "earliest"),
                Errors.UNSUPPORTED_VERSION,
                "kq cluster upgrade");
    }

    @Test
    void needsAlterConfigsOnThatGroup() {
        apis.policy.allow("ann", AclOperation.READ, Resource.group("g"));
        apis.policy.allow("ann", AclOperation.ALTER_CONFIGS, Resource.CLUSTER);
        apis.policy.allow("ann", AclOperation.ALTER_CONFIGS, Resource.group("own"));

        assertThat(set("ann", ConfigCodes.GROUP, "g", SESSION, "9000").errorCode())
                .isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
        assertError(
                set("ann", ConfigCodes.GROUP, "own", SESSION, "0"), Errors.INVALID_CONFIG, SESSION);
    }

    @Test
    void rejectsAClusterWideSettingForOneBroker() {
        assertError(
                set(
                        TestPolicy.ROOT,
                        ConfigCodes.BROKER,
                        "0",
                        "unclean.leader.election.enable",
                        "true"),
                Errors.INVALID_CONFIG,
                "cannot be set for one broker");
    }

    @Test
    void rejectsClientMetricsSubscriptions() {
        assertError(
                set(TestPolicy.ROOT, ConfigCodes.CLIENT_METRICS, "all", "interval.ms", "1000"),
                Errors.INVALID_CONFIG,
                "does not collect client metrics");
    }
}
