package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.access.TokenIssuer;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.AclCodec;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.v1.AclFilter;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateAclsResponse;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.DeleteAclsRequest;
import io.kq.v1.DeleteAclsResponse;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A node that requires tokens, enforces ACLs and has a super user. */
final class GuardedNode implements AutoCloseable {

    static final String ROOT = "root";

    private final TokenIssuer issuer = TokenIssuer.make();
    private final InJvmNode node;

    GuardedNode(Path directory, String... more) {
        List<String> settings = new ArrayList<>(List.of(more));
        Collections.addAll(
                settings,
                "reflection.enabled=true",
                "coordination.shards=1",
                "authorization.enabled=true",
                "super.users=User:" + ROOT,
                "auth.jwks.file=" + issuer.publish(directory.resolve("jwks.json")),
                "auth.jwt.issuer=" + TokenIssuer.ISSUER,
                "auth.jwt.audience=" + TokenIssuer.AUDIENCE);
        node = InJvmNode.start(directory.resolve("node"), settings);
    }

    /** Of somebody without a name. */
    Channel channel() {
        return node.channel();
    }

    /** Another connection of such a one. The caller closes it. */
    ManagedChannel connect() {
        return node.connect();
    }

    /** Everything that comes over it shows this token. */
    static Channel showing(String token, Channel channel) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.AUTHORIZATION, CallHeaders.BEARER + token);
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Good for an hour. */
    String token(String user) {
        return issuer.token(user, System.currentTimeMillis() + Duration.ofHours(1).toMillis());
    }

    Channel as(String user) {
        return as(user, Duration.ofHours(1));
    }

    /** Of a user whose token ends after that; the node gives it half a minute more. */
    Channel as(String user, Duration left) {
        long end = System.currentTimeMillis() + left.toMillis();
        return showing(issuer.token(user, end), channel());
    }

    void createTopic(String name) {
        CreateTopicResponse _ =
                TopicServiceGrpc.newBlockingStub(as(ROOT))
                        .createTopic(CreateTopicRequest.newBuilder().setName(name).build());
    }

    static AclBinding allows(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                type,
                name,
                PatternType.LITERAL,
                new Principal(user),
                operation,
                AclPermission.ALLOW);
    }

    void add(List<AclBinding> bindings) {
        CreateAclsResponse _ =
                AclServiceGrpc.newBlockingStub(as(ROOT))
                        .createAcls(
                                CreateAclsRequest.newBuilder()
                                        .addAllAcls(
                                                bindings.stream().map(AclCodec::toProto).toList())
                                        .build());
    }

    void removeAll(String user) {
        DeleteAclsResponse _ =
                AclServiceGrpc.newBlockingStub(as(ROOT))
                        .deleteAcls(
                                DeleteAclsRequest.newBuilder()
                                        .addFilters(
                                                AclFilter.newBuilder()
                                                        .setPrincipal(
                                                                new Principal(user).toString()))
                                        .build());
    }

    @Override
    public void close() {
        node.close();
        assertThat(node.faults()).isEmpty();
    }
}
