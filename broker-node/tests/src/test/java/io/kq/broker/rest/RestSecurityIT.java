package io.kq.broker.rest;

import static io.kq.broker.rest.RestClient.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.InJvmNode;
import io.kq.broker.access.AuditLog;
import io.kq.broker.access.TokenIssuer;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.AclCodec;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.ScramCodec;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.FreePorts;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.AlterScramCredentialsRequest;
import io.kq.v1.AlterScramCredentialsResponse;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateAclsResponse;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.UserServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Authentication, ACLs and the audit log of the REST API, on a node with a read-only console. */
@TestInstance(Lifecycle.PER_CLASS)
class RestSecurityIT {

    private final TokenIssuer issuer = TokenIssuer.make();
    private final RestClient anonymous = new RestClient(FreePorts.next());
    private final int adminPort = FreePorts.next();
    private final ch.qos.logback.classic.Logger auditLog =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
    private final List<String> audit = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    audit.add(event.getFormattedMessage().replace('"', '\''));
                }
            };
    private InJvmNode node;
    private int secretId;

    @BeforeAll
    void start(@TempDir Path directory) {
        node =
                InJvmNode.start(
                        directory.resolve("node"),
                        List.of(
                                "coordination.shards=1",
                                "console.readonly=true",
                                "admin.listener=127.0.0.1:" + adminPort,
                                "schema.registry.listener=127.0.0.1:" + anonymous.port(),
                                "authorization.enabled=true",
                                "super.users=User:root",
                                "auth.password.enabled=true",
                                "auth.jwks.file=" + issuer.publish(directory.resolve("jwks.json")),
                                "auth.jwt.issuer=" + TokenIssuer.ISSUER,
                                "auth.jwt.audience=" + TokenIssuer.AUDIENCE));
        appender.start();
        auditLog.setLevel(Level.INFO);
        auditLog.addAppender(appender);
        CreateAclsRequest.Builder acls = CreateAclsRequest.newBuilder();
        for (AclOperation operation :
                List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.ALTER_CONFIGS)) {
            acls.addAcls(
                    AclCodec.toProto(
                            new AclBinding(
                                    ResourceType.SUBJECT,
                                    "team-",
                                    PatternType.PREFIXED,
                                    new Principal("alice"),
                                    operation,
                                    AclPermission.ALLOW)));
        }
        acls.addAcls(
                AclCodec.toProto(
                        new AclBinding(
                                ResourceType.TOPIC,
                                "*",
                                PatternType.LITERAL,
                                new Principal("alice"),
                                AclOperation.READ,
                                AclPermission.ALLOW)));
        CreateAclsResponse unusedAcls =
                AclServiceGrpc.newBlockingStub(channel("root")).createAcls(acls.build());
        AlterScramCredentialsResponse unusedUser =
                UserServiceGrpc.newBlockingStub(channel("root"))
                        .alterScramCredentials(
                                AlterScramCredentialsRequest.newBuilder()
                                        .setUser("alice")
                                        .addChanges(
                                                ScramCodec.toProto(
                                                        ScramMechanism.SCRAM_SHA_256,
                                                        Optional.of(
                                                                ScramCredential.ofPassword(
                                                                        ScramMechanism
                                                                                .SCRAM_SHA_256,
                                                                        "a:secret",
                                                                        4096))))
                                        .build());
        secretId = as("root").register("secret", "JSON", "{'title':'secret'}");
    }

    @AfterAll
    void stop() {
        auditLog.detachAppender(appender);
        auditLog.setLevel(null);
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    private String bearer(String user) {
        return CallHeaders.BEARER
                + issuer.token(user, System.currentTimeMillis() + Duration.ofHours(1).toMillis());
    }

    private Channel channel(String user) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.AUTHORIZATION, bearer(user));
        return ClientInterceptors.intercept(
                node.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private RestClient as(String user) {
        return anonymous.with("Authorization", bearer(user));
    }

    private RestClient withPassword(String pair) {
        return anonymous.with(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    }

    @Test
    void rejectsMissingAndWrongCredentials() {
        for (RestClient client :
                List.of(
                        anonymous,
                        withPassword("alice:wrong"),
                        anonymous.with("Authorization", bearer("root") + "x"))) {
            assertThat(client.get("/subjects").error()).isEqualTo(40101);
        }
        assertThat(audit)
                .anyMatch(line ->
                        line.contains("'event':'unauthenticated'")
                                && line.contains("rest/GET /subjects"));
    }

    @Test
    void aPasswordAndATokenNameTheSamePrincipalAndChangesAreAudited() {
        int id = withPassword("alice:a:secret").register("team-a", "JSON", "{'title':'a'}");
        assertThat(as("alice").get("/schemas/ids/" + id).ok()).contains("title");
        assertThat(audit)
                .anyMatch(line ->
                        line.contains("'principal':'User:alice'")
                                && line.contains("subject:team-a")
                                && line.contains("id=" + id)
                                && line.contains("'result':'OK'"));
    }

    @Test
    void otherSubjectsStayHidden() {
        RestClient alice = as("alice");
        assertThat(alice.get("/subjects").ok() + alice.get("/schemas").ok())
                .doesNotContain("secret");
        assertThat(alice.get("/schemas/ids/" + secretId).error()).isEqualTo(40403);
        JsonObject referring = schema("JSON", "{'$ref':'s'}");
        referring.add(
                "references", JsonParser.parseString("[{name:'s',subject:'secret',version:1}]"));
        assertThat(
                        List.of(
                                alice.get("/subjects/secret/versions/1"),
                                alice.get("/subjects/absent/versions/1"),
                                alice.post("/subjects/secret/versions", schema("JSON", "{}")),
                                alice.post("/subjects/team-b/versions", referring),
                                alice.post("/compatibility/subjects/team-b/versions", referring),
                                alice.delete("/subjects/team-b"),
                                alice.put("/config", "{'compatibility':'NONE'}"),
                                alice.put("/mode/team-b", "{'mode':'IMPORT'}")))
                .allSatisfy(response -> assertThat(response.error()).isEqualTo(40301));
        assertThat(alice.put("/mode/team-c", "{'mode':'READONLY'}").status()).isEqualTo(200);
        assertThat(audit)
                .anyMatch(line ->
                        line.contains("'event':'denied'") && line.contains("subject:secret"));
    }

    @Test
    void readingEveryTopicDoesNotRevealTheRegistrysTopic() {
        FetchOnceRequest.Builder fetch = FetchOnceRequest.newBuilder();
        fetch.addSubscriptionsBuilder().setTopic(RegistryRecord.TOPIC);
        assertThat(
                        LogServiceGrpc.newBlockingStub(channel("alice"))
                                .fetchOnce(fetch.build())
                                .toString())
                .contains("PERMISSION_DENIED")
                .doesNotContain("secret");
    }

    @Test
    void aReadOnlyConsoleMakesItsPortReadOnly() {
        RestClient admin = new RestClient(adminPort).with("Authorization", bearer("root"));
        assertThat(admin.post("/subjects/secret", schema("JSON", "{'title':'secret'}")).status())
                .isEqualTo(200);
        assertThat(admin.post("/subjects/secret/versions", schema("JSON", "{}")).error())
                .isEqualTo(403);
        assertThat(admin.delete("/subjects/secret").error()).isEqualTo(403);
    }

    /** A body that was parsed would be reported as malformed. */
    @Test
    void authorizesBeforeItReadsABody() {
        RestClient alice = as("alice");
        assertThat(
                        List.of(
                                alice.send("POST", "/subjects/secret/versions", "{"),
                                alice.send("POST", "/subjects/secret", "{"),
                                alice.send("POST", "/compatibility/subjects/secret/versions", "{"),
                                alice.send(
                                        "POST", "/compatibility/subjects/secret/versions/1", "{"),
                                alice.send("PUT", "/config", "{"),
                                alice.send("PUT", "/config/secret", "{"),
                                alice.send("PUT", "/mode/secret", "{")))
                .allSatisfy(response -> assertThat(response.error()).isEqualTo(40301));
    }
}
