package io.kq.broker.kafka.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.request.Operation;
import io.kq.broker.request.Permission;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.rpc.ScramCodec;
import io.kq.protocol.scram.ScramCredential;
import io.kq.runtime.Eventually;
import io.kq.v1.AlterScramCredentialsRequest;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ExportMetadataRequest;
import io.kq.v1.ListScramCredentialsRequest;
import io.kq.v1.UserServiceGrpc;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.DuplicateResourceException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ACLs, quotas and users with Kafka's admin client. Node 1 has to forward to the controller. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaSecurityAdminIT {

    private SecuredCluster cluster;
    private Admin root;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new SecuredCluster(directory, 2);
        root = cluster.rootAdmin();
    }

    @AfterAll
    void stop() {
        root.close();
        cluster.close();
    }

    private static AclBinding acl(
            String topic, String user, String host, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, host, AclOperation.READ, permission));
    }

    private static AclBindingFilter of(String principal, @Nullable String host) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter(
                        principal, host, AclOperation.ANY, AclPermissionType.ANY));
    }

    /** The admin client may ask the node that has not seen the change yet. */
    private void awaitAcls(AclBindingFilter filter, AclBinding... expected) {
        Eventually.eventually(
                "the ACLs " + List.of(expected),
                () ->
                        Set.copyOf(root.describeAcls(filter).values().get())
                                .equals(Set.of(expected)));
    }

    @Test
    void createsDescribesAndDeletesAcls() throws Exception {
        AclBinding allow = acl("pay", "carol", "*", AclPermissionType.ALLOW);
        AclBinding deny = acl("payroll", "carol", "*", AclPermissionType.DENY);
        root.createAcls(List.of(allow, deny)).all().get();
        awaitAcls(of("User:carol", null), allow, deny);
        awaitAcls(
                new AclBindingFilter(
                        new ResourcePatternFilter(
                                ResourceType.TOPIC, "payments", PatternType.MATCH),
                        AccessControlEntryFilter.ANY),
                allow);

        AclBindingFilter tokens =
                new AclBindingFilter(
                        new ResourcePatternFilter(
                                ResourceType.DELEGATION_TOKEN, null, PatternType.ANY),
                        AccessControlEntryFilter.ANY);
        assertThat(
                        root.deleteAcls(
                                        List.of(
                                                tokens,
                                                of("Group:carol", null),
                                                of("User:carol", "10.0.0.1")))
                                .all()
                                .get())
                .as("filters that match nothing")
                .isEmpty();
        assertThat(root.deleteAcls(List.of(deny.toFilter(), of("User:carol", "*"))).all().get())
                .containsExactlyInAnyOrder(allow, deny);
        awaitAcls(of("User:carol", null));
        assertThat(cluster.audited("kafka/CreateAcls", "payroll", "User:root")).hasSize(1);
    }

    @Test
    void anInvalidAclIsRejectedAndALostDenialStopsTheRest() throws Exception {
        AclBinding valid = acl("a", "dave", "*", AclPermissionType.ALLOW);
        AclBinding hostDeny = acl("a", "dave", "", AclPermissionType.DENY);
        Map<AclBinding, KafkaFuture<Void>> results =
                root.createAcls(List.of(valid, hostDeny)).values();
        assertThatThrownBy(Objects.requireNonNull(results.get(hostDeny))::get)
                .hasMessageContaining("host must not be empty");
        assertThatThrownBy(Objects.requireNonNull(results.get(valid))::get)
                .hasMessageContaining("a deny ACL in the same request");

        AclBinding other = acl("b", "dave", "*", AclPermissionType.ALLOW);
        assertThatThrownBy(
                        root.createAcls(
                                                List.of(
                                                        other,
                                                        acl(
                                                                "c",
                                                                "dave",
                                                                "",
                                                                AclPermissionType.ALLOW)))
                                        .all()
                                ::get)
                .hasCauseInstanceOf(InvalidRequestException.class);
        awaitAcls(of("User:dave", null), other);
    }

    @Test
    void storesEveryTypeOperationPrincipalAndHostThatKafkaDoes() throws Exception {
        List<AclBinding> all = new ArrayList<>();
        for (ResourceType type : ResourceType.values()) {
            for (AclOperation operation : AclOperation.values()) {
                if (type.code() > ResourceType.ANY.code()
                        && operation.code() > AclOperation.ANY.code()) {
                    String name = type == ResourceType.CLUSTER ? "kafka-cluster" : "billing*";
                    for (PatternType pattern : List.of(PatternType.LITERAL, PatternType.PREFIXED)) {
                        all.add(
                                new AclBinding(
                                        new ResourcePattern(type, name, pattern),
                                        new AccessControlEntry(
                                                "Group:ops",
                                                "::1",
                                                operation,
                                                AclPermissionType.ALLOW)));
                    }
                }
            }
        }
        root.createAcls(all).all().get();
        awaitAcls(of("Group:ops", "::1"), all.toArray(AclBinding[]::new));
        assertThat(root.deleteAcls(List.of(of("Group:ops", "*"))).all().get()).isEmpty();
        assertThat(root.deleteAcls(List.of(of("Group:ops", "::1"))).all().get())
                .containsExactlyInAnyOrderElementsOf(all);
    }

    private static ClientQuotaEntity entity(String type, @Nullable String name) {
        return new ClientQuotaEntity(Collections.singletonMap(type, name));
    }

    private KafkaFuture<Void> alter(ClientQuotaEntity entity, String key, @Nullable Double value) {
        return root.alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        entity, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all();
    }

    private void awaitQuotas(ClientQuotaFilter filter, ClientQuotaEntity... expected) {
        Eventually.eventually(
                "the quotas of " + filter,
                () ->
                        root.describeClientQuotas(filter)
                                .entities()
                                .get()
                                .keySet()
                                .equals(Set.of(expected)));
    }

    @Test
    void altersAndFiltersQuotas() throws Exception {
        ClientQuotaEntity erin = entity("user", "erin");
        ClientQuotaEntity anyUser = entity("user", null);
        ClientQuotaEntity app = new ClientQuotaEntity(Map.of("user", "erin", "client-id", "app"));
        for (ClientQuotaEntity entity : List.of(erin, anyUser, app)) {
            alter(entity, "producer_byte_rate", 1e9).get();
        }
        awaitQuotas(ClientQuotaFilter.all(), erin, anyUser, app);
        awaitQuotas(
                ClientQuotaFilter.contains(
                        List.of(ClientQuotaFilterComponent.ofEntity("user", "erin"))),
                erin,
                app);
        awaitQuotas(
                ClientQuotaFilter.containsOnly(
                        List.of(ClientQuotaFilterComponent.ofEntityType("user"))),
                erin,
                anyUser);
        awaitQuotas(
                ClientQuotaFilter.contains(
                        List.of(ClientQuotaFilterComponent.ofDefaultEntity("user"))),
                anyUser);
        awaitQuotas(
                ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("ip"))));
        assertThat(root.describeClientQuotas(ClientQuotaFilter.all()).entities().get().get(erin))
                .isEqualTo(Map.of("producer_byte_rate", 1e9));

        alter(anyUser, "producer_byte_rate", null).get();
        awaitQuotas(ClientQuotaFilter.all(), erin, app);
    }

    @ParameterizedTest
    @CsvSource({
        "user, x, request_rate, 1, Unknown quota",
        "user, x, request_percentage, 0, greater than 0",
        "user, x, producer_byte_rate, 1.5, whole number",
        "user, x, producer_byte_rate, NaN, whole number",
        "user, x, producer_byte_rate, Infinity, whole number",
        "user, x, producer_byte_rate, 0, at least 1",
        "user, '', producer_byte_rate, 1, must not be empty",
        "ip, a.example, connection_creation_rate, 1, not an IP address",
        "ip, 10.0.0.1, connection_creation_rate, 1.5, whole number",
        "ip, 10.0.0.1, producer_byte_rate, 1, IP addresses have only",
        "user, x, connection_creation_rate, 1, IP addresses have only",
        "team, x, producer_byte_rate, 1, must be 'user'"
    })
    void anInvalidQuotaNamesItsCause(
            String type, String name, String key, double value, String cause) {
        assertThatThrownBy(alter(entity(type, name), key, value)::get)
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining(cause);
    }

    private KafkaFuture<Void> upsert(String user, int iterations) {
        return root.alterUserScramCredentials(
                        List.of(
                                new UserScramCredentialUpsertion(
                                        user,
                                        new ScramCredentialInfo(
                                                ScramMechanism.SCRAM_SHA_512, iterations),
                                        "secret")))
                .all();
    }

    @Test
    void altersAndDescribesUsers() throws Exception {
        upsert("frank", 8192).get();
        Eventually.eventually(
                "frank exists",
                () -> {
                    var frank = root.describeUserScramCredentials().all().get().get("frank");
                    return frank != null
                            && frank.credentialInfos()
                                    .equals(
                                            List.of(
                                                    new ScramCredentialInfo(
                                                            ScramMechanism.SCRAM_SHA_512, 8192)));
                });
        assertThatThrownBy(
                        root.describeUserScramCredentials(List.of("nobody")).description("nobody")
                                ::get)
                .hasCauseInstanceOf(ResourceNotFoundException.class);
        assertThatThrownBy(upsert("frank", 4095)::get)
                .hasCauseInstanceOf(UnacceptableCredentialException.class);
        assertThatThrownBy(upsert("ANONYMOUS", 4096)::get)
                .hasCauseInstanceOf(UnacceptableCredentialException.class);
        assertThatThrownBy(upsert("*", 4096)::get)
                .hasCauseInstanceOf(UnacceptableCredentialException.class);

        UserScramCredentialAlteration deletion =
                new UserScramCredentialDeletion("frank", ScramMechanism.SCRAM_SHA_512);
        assertThatThrownBy(root.alterUserScramCredentials(List.of(deletion, deletion)).all()::get)
                .hasCauseInstanceOf(DuplicateResourceException.class);
        root.alterUserScramCredentials(List.of(deletion)).all().get();
        assertThatThrownBy(root.alterUserScramCredentials(List.of(deletion)).all()::get)
                .hasCauseInstanceOf(ResourceNotFoundException.class);
    }

    @Test
    void aForwardedGrpcChangeIsAuditedOnceAndItsKeysNeedAlterToBeExported() {
        ScramCredential credential =
                ScramCredential.ofPassword(
                        io.kq.protocol.scram.ScramMechanism.SCRAM_SHA_256, "secret", 4096);
        var users = UserServiceGrpc.newBlockingStub(cluster.grpcAs(1, SecuredCluster.ROOT));
        var _ =
                users.alterScramCredentials(
                        AlterScramCredentialsRequest.newBuilder()
                                .setUser("grace")
                                .addChanges(
                                        ScramCodec.toProto(
                                                credential.mechanism(), Optional.of(credential)))
                                .build());
        assertThat(
                        users.listScramCredentials(ListScramCredentialsRequest.getDefaultInstance())
                                .toString())
                .contains("grace");
        assertThat(cluster.audited("grace"))
                .singleElement()
                .asString()
                .contains("UserService/AlterScramCredentials", "set SCRAM-SHA-256")
                .doesNotContain("salt", "key");

        List<io.kq.protocol.acl.AclBinding> backupAcls = new ArrayList<>();
        for (Permission needed : Operation.EXPORT_METADATA.permissions()) {
            backupAcls.add(
                    TestPolicy.acl(
                            "backup",
                            needed.operation(),
                            needed.scope() == Permission.Scope.EVERY
                                    ? new Resource(needed.type(), "*")
                                    : Resource.CLUSTER));
        }
        cluster.add(backupAcls);
        assertThatThrownBy(() -> export("backup", true))
                .hasMessageContaining("may not ALTER the cluster");
        assertThat(export(SecuredCluster.ROOT, true)).contains("scram grace SCRAM-SHA-256 4096");
        for (String user : List.of("backup", SecuredCluster.ROOT)) {
            assertThat(BackupText.parse(export(user, false)).rules())
                    .as("a client of version 0.1.0 fails on a credential, and asks for none")
                    .matches(rules -> rules.credentials().isEmpty() && !rules.acls().isEmpty());
        }
    }

    private String export(String user, boolean credentials) {
        return ClusterServiceGrpc.newBlockingStub(cluster.grpcAs(0, user))
                .exportMetadata(
                        ExportMetadataRequest.newBuilder()
                                .setIncludeCredentials(credentials)
                                .build())
                .getBackup();
    }
}
