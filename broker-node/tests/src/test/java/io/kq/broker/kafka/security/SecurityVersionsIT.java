package io.kq.broker.kafka.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.acl.AclOperation;
import io.kq.kafka.shaded.common.acl.AclPermissionType;
import io.kq.kafka.shaded.common.message.AlterClientQuotasRequestData;
import io.kq.kafka.shaded.common.message.AlterClientQuotasResponseData;
import io.kq.kafka.shaded.common.message.CreateAclsRequestData;
import io.kq.kafka.shaded.common.message.CreateAclsResponseData;
import io.kq.kafka.shaded.common.message.DeleteAclsRequestData;
import io.kq.kafka.shaded.common.message.DeleteAclsResponseData;
import io.kq.kafka.shaded.common.message.DescribeAclsRequestData;
import io.kq.kafka.shaded.common.message.DescribeAclsResponseData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasRequestData;
import io.kq.kafka.shaded.common.message.DescribeClientQuotasResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.resource.PatternType;
import io.kq.kafka.shaded.common.resource.ResourceType;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** ACLs and quotas take effect and read back at every advertised version of their APIs. */
class SecurityVersionsIT {

    private static final byte TOPIC = ResourceType.TOPIC.code();
    private static final byte PREFIXED = PatternType.PREFIXED.code();
    private static final byte READ = AclOperation.READ.code();
    private static final byte DENY = AclPermissionType.DENY.code();
    private static final String ALICE = "User:alice";

    private static SecuredCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new SecuredCluster(directory, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> aclsAreCreatedDescribedAndDeleted() {
        try (RawKafkaClient client = cluster.nodes().connect()) {
            assertThat(client.versions(ApiKeys.CREATE_ACLS))
                    .isEqualTo(client.versions(ApiKeys.DESCRIBE_ACLS))
                    .isEqualTo(client.versions(ApiKeys.DELETE_ACLS));
        }
        return cluster.everyVersion(
                SecuredCluster.ROOT,
                ApiKeys.CREATE_ACLS,
                (client, version) -> {
                    String prefix = "v" + version;
                    createAcl(client, version, prefix);
                    var acl =
                            new DescribeAclsResponseData.AclDescription()
                                    .setPrincipal(ALICE)
                                    .setHost("*")
                                    .setOperation(READ)
                                    .setPermissionType(DENY);
                    assertThat(describeAcls(client, version, prefix))
                            .containsExactly(
                                    new DescribeAclsResponseData.DescribeAclsResource()
                                            .setResourceType(TOPIC)
                                            .setResourceName(prefix)
                                            .setPatternType(PREFIXED)
                                            .setAcls(List.of(acl)));
                    deleteAcl(client, version, prefix);
                    assertThat(describeAcls(client, version, prefix)).isEmpty();
                });
    }

    private static void createAcl(RawKafkaClient client, short version, String prefix) {
        var creation =
                new CreateAclsRequestData.AclCreation()
                        .setResourceType(TOPIC)
                        .setResourceName(prefix)
                        .setResourcePatternType(PREFIXED)
                        .setPrincipal(ALICE)
                        .setHost("*")
                        .setOperation(READ)
                        .setPermissionType(DENY);
        var request = new CreateAclsRequestData().setCreations(List.of(creation));
        assertThat(client.call(request, version, CreateAclsResponseData.class).results())
                .singleElement()
                .matches(result -> result.errorCode() == 0);
    }

    private static List<DescribeAclsResponseData.DescribeAclsResource> describeAcls(
            RawKafkaClient client, short version, String prefix) {
        var request =
                new DescribeAclsRequestData()
                        .setResourceTypeFilter(TOPIC)
                        .setResourceNameFilter(prefix + "-orders")
                        .setPatternTypeFilter(PatternType.MATCH.code())
                        .setPrincipalFilter(null)
                        .setHostFilter(null)
                        .setOperation(AclOperation.ANY.code())
                        .setPermissionType(AclPermissionType.ANY.code());
        var response = client.call(request, version, DescribeAclsResponseData.class);
        assertThat(response.errorCode()).isZero();
        return response.resources();
    }

    private static void deleteAcl(RawKafkaClient client, short version, String prefix) {
        var filter =
                new DeleteAclsRequestData.DeleteAclsFilter()
                        .setResourceTypeFilter(TOPIC)
                        .setResourceNameFilter(prefix)
                        .setPatternTypeFilter(PREFIXED)
                        .setPrincipalFilter(ALICE)
                        .setHostFilter(null)
                        .setOperation(READ)
                        .setPermissionType(DENY);
        var request = new DeleteAclsRequestData().setFilters(List.of(filter));
        var result = client.call(request, version, DeleteAclsResponseData.class).filterResults();
        assertThat(result.get(0).matchingAcls())
                .singleElement()
                .matches(acl -> acl.errorCode() == 0 && acl.resourceName().equals(prefix))
                .matches(acl -> acl.patternType() == PREFIXED && acl.permissionType() == DENY);
    }

    @TestFactory
    Stream<DynamicTest> quotasAreAlteredAndDescribed() {
        try (RawKafkaClient client = cluster.nodes().connect()) {
            assertThat(client.versions(ApiKeys.ALTER_CLIENT_QUOTAS))
                    .isEqualTo(client.versions(ApiKeys.DESCRIBE_CLIENT_QUOTAS));
        }
        return cluster.everyVersion(
                SecuredCluster.ROOT,
                ApiKeys.ALTER_CLIENT_QUOTAS,
                (client, version) -> {
                    String user = "v" + version;
                    var quota =
                            new AlterClientQuotasRequestData.OpData().setKey("producer_byte_rate");
                    alterQuota(client, version, user, quota.setValue(1024));
                    assertThat(describeQuotas(client, version, user))
                            .containsExactly("producer_byte_rate=1024.0");
                    alterQuota(client, version, user, quota.setRemove(true));
                    assertThat(describeQuotas(client, version, user)).isEmpty();
                });
    }

    private static void alterQuota(
            RawKafkaClient client,
            short version,
            String user,
            AlterClientQuotasRequestData.OpData operation) {
        var entity =
                new AlterClientQuotasRequestData.EntityData()
                        .setEntityType("user")
                        .setEntityName(user);
        var entry =
                new AlterClientQuotasRequestData.EntryData()
                        .setEntity(List.of(entity))
                        .setOps(List.of(operation));
        var request = new AlterClientQuotasRequestData().setEntries(List.of(entry));
        assertThat(client.call(request, version, AlterClientQuotasResponseData.class).entries())
                .singleElement()
                .matches(result -> result.errorCode() == 0);
    }

    private static List<String> describeQuotas(RawKafkaClient client, short version, String user) {
        var component =
                new DescribeClientQuotasRequestData.ComponentData()
                        .setEntityType("user")
                        .setMatch(user);
        var request = new DescribeClientQuotasRequestData().setComponents(List.of(component));
        return client
                .call(request, version, DescribeClientQuotasResponseData.class)
                .entries()
                .stream()
                .flatMap(entry -> entry.values().stream())
                .map(value -> value.key() + "=" + value.value())
                .toList();
    }
}
