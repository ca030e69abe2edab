package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.AclCodec;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.DescribeQuorumRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TopicServiceGrpc.TopicServiceBlockingStub;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a whole cluster restarts, a client's first final answer is the same as before. */
@SuppressWarnings("NullAway.Init") // Each test starts a cluster with its own settings.
class StartingNodeIT {

    private static final String RETRY = "retry";
    private static final Set<Status.Code> RETRIABLE =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED);
    private static final List<Integer> NODES = List.of(0, 1, 2);

    private final int registryPort = FreePorts.row(NODES.size());
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir private Path directory;
    private KafkaCluster cluster;
    private ManagedChannel channel;

    /** Where other nodes forward requests to. */
    private ManagedChannel nodePort;

    @AfterEach
    void stop() {
        channel.shutdownNow();
        nodePort.shutdownNow();
        cluster.close();
    }

    @Test
    void topicsAndSchemasDoNotVanishAndAclsKeepProtecting() throws IOException {
        start("authorization.enabled=true", "allow.everyone.if.no.acl.found=true");
        TopicServiceBlockingStub topics = TopicServiceGrpc.newBlockingStub(channel);
        createTopic(channel, "open");
        createTopic(channel, "closed");
        grant(channel, "closed");
        assertThat(finalAnswer(this::registerSchema)).startsWith("200");

        List<String> answers =
                duringRestart(
                        List.of(
                                () -> describe(channel, "open"),
                                () -> describe(nodePort, "open"),
                                () -> grpc(() -> list(topics) + " listed"),
                                () -> grpc(() -> metadataTopics("open") + " in the metadata"),
                                () -> grpc(() -> delete(topics, "closed")),
                                () -> rest(request("/subjects"))));

        assertThat(answers)
                .containsExactly(
                        "open",
                        "open",
                        "1 listed",
                        "1 in the metadata",
                        "PERMISSION_DENIED",
                        "200 [\"s\"]");
    }

    @Test
    void usersKeepTheirPasswordsAndPermissions() throws IOException {
        Path users = Files.writeString(directory.resolve("users"), "root=secret\nann=secret\n");
        start(
                "auth.password.enabled=true",
                "auth.bootstrap.users.file=" + users,
                "authorization.enabled=true",
                "super.users=User:root");
        createTopic(as("root"), "orders");
        grant(as("root"), "orders");
        HttpRequest.Builder subjects = request("/subjects").header("Authorization", basic("ann"));

        List<String> answers =
                duringRestart(
                        List.of(
                                () -> describe(as("ann"), "orders"),
                                () -> grpc(() -> voterCount(as("root"))),
                                () -> describe(as("nobody"), "orders"),
                                () -> rest(subjects)));

        assertThat(answers).containsExactly("orders", "3 voters", "UNAUTHENTICATED", "200 []");
    }

    private void start(String... settings) {
        cluster =
                KafkaCluster.start(
                        directory,
                        NODES.size(),
                        NODES.size(),
                        id -> {
                            List<String> all = new ArrayList<>(List.of(settings));
                            all.add("schema.registry.listener=127.0.0.1:" + (registryPort + id));
                            return all;
                        });
        channel = cluster.node(0).connect();
        nodePort =
                NettyChannelBuilder.forAddress("127.0.0.1", cluster.port(0) + 2)
                        .usePlaintext()
                        .build();
    }

    /** A slow election leaves the nodes without their metadata for a while. */
    private List<String> duringRestart(List<Supplier<String>> calls) throws IOException {
        cluster.stopWithoutDraining(NODES);
        deleteSnapshots();
        List<CompletableFuture<String>> answers =
                calls.stream().map(call -> async(() -> finalAnswer(call))).toList();
        List<CompletableFuture<InJvmNode>> starts =
                NODES.stream().map(id -> async(() -> startSlowly(id))).toList();
        starts.forEach(CompletableFuture::join);
        return answers.stream().map(CompletableFuture::join).toList();
    }

    /** A crash would not have written them. */
    private void deleteSnapshots() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            List<Path> snapshots =
                    files.filter(file -> file.resolveSibling("").endsWith("sm")).toList();
            assertThat(snapshots).isNotEmpty();
            for (Path snapshot : snapshots) {
                Files.delete(snapshot);
            }
        }
    }

    private InJvmNode startSlowly(int id) {
        cluster.startNode(id, List.of("metadata.election.timeout=2s"));
        return cluster.node(id);
    }

    private static <T> CompletableFuture<T> async(Supplier<T> task) {
        return CompletableFuture.supplyAsync(
                        task, run -> Threads.named("test-restart").newThread(run).start())
                .orTimeout(3, TimeUnit.MINUTES);
    }

    private static String finalAnswer(Supplier<String> call) {
        AtomicReference<String> last = new AtomicReference<>();
        eventually(
                "a final answer",
                Duration.ofMinutes(2),
                () -> {
                    last.set(call.get());
                    return !RETRY.equals(last.get());
                });
        return Objects.requireNonNull(last.get());
    }

    private String grpc(Supplier<String> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException failure) {
            channel.resetConnectBackoff();
            nodePort.resetConnectBackoff();
            Status.Code code = failure.getStatus().getCode();
            return RETRIABLE.contains(code) ? RETRY : code.name();
        }
    }

    private String rest(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString())
                .thenApply(StartingNodeIT::answer)
                .exceptionally(portClosed -> RETRY)
                .join();
    }

    private static String answer(HttpResponse<String> response) {
        int status = response.statusCode();
        boolean leaderless = response.body().matches(".*\"error_code\":5000[23].*");
        boolean retriable = leaderless || status == 429 || status == 503;
        return retriable ? RETRY : status + " " + response.body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + registryPort + path));
    }

    private String registerSchema() {
        return rest(
                request("/subjects/s/versions")
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("{\"schema\":\"\\\"int\\\"\"}")));
    }

    private String describe(Channel caller, String topic) {
        GetTopicRequest request = GetTopicRequest.newBuilder().setName(topic).build();
        return grpc(() ->
                TopicServiceGrpc.newBlockingStub(caller).getTopic(request).getTopic().getName());
    }

    private int metadataTopics(String topic) {
        return ClusterServiceGrpc.newBlockingStub(channel)
                .getMetadata(GetMetadataRequest.newBuilder().addTopics(topic).build())
                .getCluster()
                .getTopicsCount();
    }

    private static String voterCount(Channel caller) {
        return ClusterServiceGrpc.newBlockingStub(caller)
                        .describeQuorum(DescribeQuorumRequest.getDefaultInstance())
                        .getQuorum()
                        .getVotersCount()
                + " voters";
    }

    private static int list(TopicServiceBlockingStub topics) {
        return topics.listTopics(ListTopicsRequest.newBuilder().addNames("open").build())
                .getTopicsCount();
    }

    private static String delete(TopicServiceBlockingStub topics, String name) {
        var _ = topics.deleteTopic(DeleteTopicRequest.newBuilder().setName(name).build());
        return "deleted";
    }

    private static void createTopic(Channel caller, String name) {
        var _ =
                TopicServiceGrpc.newBlockingStub(caller)
                        .createTopic(CreateTopicRequest.newBuilder().setName(name).build());
    }

    private static void grant(Channel caller, String topic) {
        AclBinding acl = GuardedNode.allows("ann", AclOperation.READ, ResourceType.TOPIC, topic);
        var _ =
                AclServiceGrpc.newBlockingStub(caller)
                        .createAcls(
                                CreateAclsRequest.newBuilder()
                                        .addAcls(AclCodec.toProto(acl))
                                        .build());
    }

    private Channel as(String user) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.AUTHORIZATION, basic(user));
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
    }
}
