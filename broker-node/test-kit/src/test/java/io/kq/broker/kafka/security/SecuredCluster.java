package io.kq.broker.kafka.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.access.AuditLog;
import io.kq.broker.access.TokenIssuer;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.SaslAuthenticateRequestData;
import io.kq.kafka.shaded.common.message.SaslAuthenticateResponseData;
import io.kq.kafka.shaded.common.message.SaslHandshakeRequestData;
import io.kq.kafka.shaded.common.message.SaslHandshakeResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.rpc.AclCodec;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.DynamicTest;
import org.slf4j.LoggerFactory;

/** Nodes that accept tokens and passwords and enforce ACLs. {@link #ROOT} is the super user. */
public final class SecuredCluster implements AutoCloseable {

    public static final String ROOT = "root";

    private final TokenIssuer issuer = TokenIssuer.make();
    private final KafkaCluster cluster;
    private final List<String> audited = new CopyOnWriteArrayList<>();
    private final Logger auditLogger = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    audited.add(event.getFormattedMessage());
                }
            };

    /** Starts the nodes, with these settings in addition. */
    public SecuredCluster(Path directory, int nodeCount, String... settings) {
        Stream<String> security =
                Stream.of(
                        "authorization.enabled=true",
                        "super.users=User:" + ROOT,
                        "auth.password.enabled=true",
                        "auth.jwks.file=" + issuer.publish(directory.resolve("jwks.json")),
                        "auth.jwt.issuer=" + TokenIssuer.ISSUER,
                        "auth.jwt.audience=" + TokenIssuer.AUDIENCE);
        cluster =
                KafkaCluster.start(
                        directory,
                        nodeCount,
                        Stream.concat(security, Stream.of(settings)).toArray(String[]::new));
        appender.start();
        auditLogger.setLevel(Level.INFO);
        auditLogger.addAppender(appender);
    }

    KafkaCluster nodes() {
        return cluster;
    }

    /** The audit lines of all nodes that contain all the parts. */
    List<String> audited(String... parts) {
        return audited.stream()
                .filter(line -> Arrays.stream(parts).allMatch(line::contains))
                .toList();
    }

    String token(String user) {
        return token(user, Duration.ofHours(1));
    }

    /** Nodes accept it for 30 s more than {@code lifetime}. */
    String token(String user, Duration lifetime) {
        return issuer.token(user, System.currentTimeMillis() + lifetime.toMillis());
    }

    String token(String user, List<String> groups) {
        return issuer.token(
                user, groups, System.currentTimeMillis() + Duration.ofHours(1).toMillis());
    }

    /** A connection to node 0 on which the user has logged in. */
    public RawKafkaClient connect(String user) {
        return connect(0, user);
    }

    RawKafkaClient connect(int nodeId, String user) {
        RawKafkaClient client = cluster.connect(nodeId);
        assertThat(logIn(client, token(user)).errorMessage()).isNull();
        return client;
    }

    /** {@link KafkaCluster#everyVersion} on connections of this user. */
    public Stream<DynamicTest> everyVersion(
            String user, ApiKeys api, KafkaCluster.VersionTest test) {
        return cluster.everyVersion(
                api,
                (client, version) -> {
                    assertThat(logIn(client, token(user)).errorMessage()).isNull();
                    test.run(client, version);
                });
    }

    static SaslAuthenticateResponseData logIn(RawKafkaClient client, String token) {
        assertThat(handshake(client, "OAUTHBEARER", 1).errorCode()).isZero();
        return client.call(
                new SaslAuthenticateRequestData().setAuthBytes(bearer(token)),
                2,
                SaslAuthenticateResponseData.class);
    }

    static SaslHandshakeResponseData handshake(
            RawKafkaClient client, String mechanism, int version) {
        return client.call(
                new SaslHandshakeRequestData().setMechanism(mechanism),
                version,
                SaslHandshakeResponseData.class);
    }

    static byte[] bearer(String token) {
        return ("n,,\u0001auth=Bearer " + token + "\u0001\u0001").getBytes(UTF_8);
    }

    /** The settings of a Kafka client that logs in with PLAIN or SCRAM. */
    static Map<String, String> login(String mechanism, String user, String password) {
        Class<?> module =
                mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                module.getName()
                        + " required username=\""
                        + user
                        + "\" password=\""
                        + password
                        + "\";");
    }

    /** Kafka's admin client, as the super user. */
    public Admin rootAdmin() {
        return cluster.admin(login("PLAIN", "token", token(ROOT)));
    }

    /** A gRPC channel to a node whose calls carry this {@code authorization} header. */
    Channel grpc(int nodeId, String authorization) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.AUTHORIZATION, authorization);
        return ClientInterceptors.intercept(
                cluster.channel(nodeId), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    Channel grpcAs(int nodeId, String user) {
        return grpc(nodeId, CallHeaders.BEARER + token(user));
    }

    /** Creates ACLs. All nodes enforce them when this returns. */
    void add(List<AclBinding> acls) {
        var _ =
                AclServiceGrpc.newBlockingStub(grpcAs(0, ROOT))
                        .createAcls(
                                CreateAclsRequest.newBuilder()
                                        .addAllAcls(acls.stream().map(AclCodec::toProto).toList())
                                        .build());
        cluster.awaitApplied();
    }

    void createTopic(String name) {
        var _ =
                TopicServiceGrpc.newBlockingStub(grpcAs(0, ROOT))
                        .createTopic(CreateTopicRequest.newBuilder().setName(name).build());
        cluster.awaitApplied();
    }

    @Override
    public void close() {
        cluster.close();
        auditLogger.detachAppender(appender);
    }
}
