package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.StreamObserver;
import io.kq.broker.PublicMethod.Outcome;
import io.kq.broker.rpc.access.AccessReference;
import io.kq.broker.rpc.access.AccessReference.Right;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.CommitOffsetsResponse;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.RegisterSchemaResponse;
import io.kq.v1.SchemaServiceGrpc;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionalProducer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Every method that clients can call, by everybody who could call it. */
@TestInstance(Lifecycle.PER_CLASS)
class AccessIT {

    private static final Set<AclOperation> CONFIGS =
            Set.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);

    private GuardedNode node;

    @BeforeAll
    void start(@TempDir Path directory, @TempDir Path store) {
        node = new GuardedNode(directory, "remote.storage.url=" + store.toUri());
        // So that the list of deleted topics has something to hide.
        var topics = TopicServiceGrpc.newBlockingStub(node.as(GuardedNode.ROOT));
        var unusedCreation =
                topics.createTopic(
                        CreateTopicRequest.newBuilder()
                                .setName(PublicMethod.TOPIC)
                                .putConfigs("remote.storage.enable", "true")
                                .build());
        var unusedDeletion =
                topics.deleteTopic(
                        DeleteTopicRequest.newBuilder().setName(PublicMethod.TOPIC).build());
        node.createTopic(PublicMethod.TOPIC);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** As the node tells any tool: what is not asked for here is not served. */
    private Map<String, PublicMethod> served() {
        CompletableFuture<Set<String>> names = new CompletableFuture<>();
        StreamObserver<ServerReflectionRequest> asked =
                ServerReflectionGrpc.newStub(node.channel())
                        .serverReflectionInfo(
                                new StreamObserver<>() {
                                    @Override
                                    public void onNext(ServerReflectionResponse answer) {
                                        Set<String> services = new TreeSet<>();
                                        answer.getListServicesResponse().getServiceList().stream()
                                                .map(ServiceResponse::getName)
                                                .forEach(services::add);
                                        names.complete(services);
                                    }

                                    @Override
                                    public void onError(Throwable failure) {
                                        names.completeExceptionally(failure);
                                    }

                                    @Override
                                    public void onCompleted() {}
                                });
        asked.onNext(ServerReflectionRequest.newBuilder().setListServices("").build());
        Set<String> services = names.orTimeout(30, TimeUnit.SECONDS).join();
        asked.onCompleted();
        assertThat(services.removeIf(name -> !name.startsWith("kq."))).isTrue();
        Map<String, PublicMethod> methods = new TreeMap<>();
        services.forEach(service -> methods.putAll(PublicMethod.of(service)));
        return methods;
    }

    @Test
    void everyMethodHasOneRowAndIsHeldToIt() {
        Map<String, PublicMethod> served = served();
        Map<String, List<Right>> rights = AccessReference.rights();
        assertThat(served.keySet()).hasSizeGreaterThan(30).isEqualTo(rights.keySet());
        served.forEach(
                (name, method) -> holdToRow(name, method, rights.getOrDefault(name, List.of())));
    }

    private void holdToRow(String name, PublicMethod method, List<Right> rights) {
        if (name.contains(".GroupService")) {
            commitForTheGroup();
        }
        if (name.endsWith("/GetShareGroup")) {
            replaceWithShareGroup();
        }
        if (name.contains("TransactionService")) {
            openTransaction();
        }
        if (name.contains("SchemaService")) {
            registerForTheSubject();
        }
        allow(name, rights);
        Outcome nobodys = method.call(node.channel());
        assertThat(nobodys.refusals())
                .as(name + " without a token")
                .singleElement()
                .satisfies(why -> assertThat(why.code()).isEqualTo(ErrorCode.UNAUTHENTICATED));

        boolean onlyFilters = rights.stream().allMatch(Right::filters);
        Outcome strangers = method.call(node.as("stranger"));
        assertThat(strangers.isDenied()).as(name + " for a stranger").isNotEqualTo(onlyFilters);
        assertThat(onlyFilters && namesSomething(strangers)).as(name + " shows names").isFalse();

        for (String user : List.of(name, GuardedNode.ROOT)) {
            Outcome allowed = method.call(node.as(user));
            assertThat(allowed.isDenied()).as(name + " for " + user + ": " + allowed).isFalse();
            if (rights.stream().anyMatch(Right::filters)) {
                assertThat(namesSomething(allowed)).as(name + " hides: " + allowed).isTrue();
            }
        }
        for (Right missing : rights) {
            if (rights.size() > 1 && !isAlternative(missing, rights)) {
                Outcome lesser = method.call(node.as(without(missing, name)));
                assertThat(lesser.isDenied())
                        .as(name + " without " + missing + ": " + lesser)
                        .isNotEqualTo(missing.filters());
                assertThat(lesser.answer().contains(PublicMethod.TOPIC) && missing.filters())
                        .as(name + " without " + missing)
                        .isFalse();
            }
        }
    }

    private static boolean namesSomething(Outcome outcome) {
        return outcome.answer().contains(PublicMethod.TOPIC)
                || outcome.answer().contains(PublicMethod.GROUP)
                || outcome.answer().contains(PublicMethod.TRANSACTIONAL_ID)
                || outcome.answer().contains(PublicMethod.SUBJECT);
    }

    /**
     * The sample of a request that names a topic, a group's configs or the cluster names a topic.
     */
    private static boolean isAlternative(Right right, List<Right> rights) {
        boolean groupConfigs =
                right.type() == ResourceType.GROUP && CONFIGS.contains(right.operation());
        return (right.type() == ResourceType.CLUSTER || groupConfigs)
                && rights.stream()
                        .anyMatch(other ->
                                other.type() == ResourceType.TOPIC
                                        || other.type() == ResourceType.SUBJECT);
    }

    private static String without(Right missing, String method) {
        return method + " without " + missing.type() + " " + missing.operation();
    }

    /** One user has all the rights, and for each of them one has all the others. */
    private void allow(String method, List<Right> rights) {
        List<AclBinding> bindings = new ArrayList<>();
        for (Right right : rights) {
            bindings.add(binding(method, right));
            for (Right missing : rights) {
                if (!missing.equals(right)) {
                    bindings.add(binding(without(missing, method), right));
                }
            }
        }
        node.add(bindings);
    }

    private static AclBinding binding(String user, Right right) {
        String name =
                switch (right.type()) {
                    case TOPIC -> right.every() ? AclBinding.ANY_NAME : PublicMethod.TOPIC;
                    case GROUP -> right.every() ? AclBinding.ANY_NAME : PublicMethod.GROUP;
                    case TRANSACTIONAL_ID -> PublicMethod.TRANSACTIONAL_ID;
                    case SUBJECT -> right.every() ? AclBinding.ANY_NAME : PublicMethod.SUBJECT;
                    default -> ResourceType.CLUSTER_NAME;
                };
        return GuardedNode.allows(user, right.operation(), right.type(), name);
    }

    private void replaceWithShareGroup() {
        Channel root = node.as(GuardedNode.ROOT);
        var deleted = PublicMethod.of("kq.v1.GroupService").get("kq.v1.GroupService/DeleteGroup");
        eventually(
                "the members of the earlier calls have expired",
                () ->
                        Objects.requireNonNull(deleted).call(root).refusals().stream()
                                .noneMatch(why -> why.code() == ErrorCode.GROUP_NOT_EMPTY));
        AlterShareOffsetsRequest.Builder request =
                AlterShareOffsetsRequest.newBuilder().setGroup(PublicMethod.GROUP);
        request.addOffsetsBuilder().setTopic(PublicMethod.TOPIC);
        var _ = ShareGroupServiceGrpc.newBlockingStub(root).alterShareOffsets(request.build());
    }

    private void openTransaction() {
        Channel root = node.as(GuardedNode.ROOT);
        TransactionalProducer producer =
                TransactionServiceGrpc.newBlockingStub(root)
                        .initTransactions(
                                InitTransactionsRequest.newBuilder()
                                        .setTransactionalId(PublicMethod.TRANSACTIONAL_ID)
                                        .build())
                        .getProducer();
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder()
                .setTopic(PublicMethod.TOPIC)
                .setTransactionalId(PublicMethod.TRANSACTIONAL_ID)
                .getPlainBuilder()
                .setProducerId(producer.getProducerId())
                .setProducerEpoch(producer.getProducerEpoch())
                .addRecordsBuilder();
        assertThat(
                        LogServiceGrpc.newBlockingStub(root)
                                .produceOnce(request.build())
                                .getResults(0)
                                .getError()
                                .getReason())
                .isEmpty();
    }

    private void registerForTheSubject() {
        NewSchema schema =
                NewSchema.of(PublicMethod.SUBJECT, SchemaDefinition.of(SchemaType.AVRO, "\"int\""));
        RegisterSchemaResponse _ =
                SchemaServiceGrpc.newBlockingStub(node.as(GuardedNode.ROOT))
                        .registerSchema(
                                RegisterSchemaRequest.newBuilder()
                                        .setSchema(SchemaCodec.toProto(schema))
                                        .build());
    }

    /** Some of the methods forget it. */
    private void commitForTheGroup() {
        CommitOffsetsResponse _ =
                GroupServiceGrpc.newBlockingStub(node.as(GuardedNode.ROOT))
                        .commitOffsets(
                                CommitOffsetsRequest.newBuilder()
                                        .setGroup(PublicMethod.GROUP)
                                        .addOffsets(
                                                GroupOffset.newBuilder()
                                                        .setTopic(PublicMethod.TOPIC))
                                        .build());
    }

    @Test
    void groupConfigsNeedAclsOnThatGroup() {
        node.add(
                List.of(
                        GuardedNode.allows(
                                "tuner", AclOperation.ALTER_CONFIGS, ResourceType.GROUP, "own")));
        var configs = ConfigServiceGrpc.newBlockingStub(node.as("tuner"));

        assertThat(configs.alterConfigs(sessionTimeoutOf("own")).getVersion()).isPositive();
        assertThat(configs.describeConfigs(configsOf("own")).toString()).contains("7000");
        assertThatThrownBy(() -> configs.alterConfigs(sessionTimeoutOf("other")))
                .hasMessageContaining("PERMISSION_DENIED");
        assertThatThrownBy(() -> configs.describeConfigs(configsOf("other")))
                .hasMessageContaining("PERMISSION_DENIED");
    }

    private static ConfigResource group(String id) {
        return ConfigResource.newBuilder()
                .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_GROUP)
                .setName(id)
                .build();
    }

    private static DescribeConfigsRequest configsOf(String group) {
        return DescribeConfigsRequest.newBuilder().setResource(group(group)).build();
    }

    private static AlterConfigsRequest sessionTimeoutOf(String group) {
        return AlterConfigsRequest.newBuilder()
                .setResource(group(group))
                .addChanges(
                        ConfigChange.newBuilder()
                                .setName("consumer.session.timeout.ms")
                                .setValue("7000"))
                .build();
    }

    @Test
    void nobodyFindsOutByAskingWhichTopicsThereAre() {
        RejectedException there = getTopic("stranger", PublicMethod.TOPIC);
        RejectedException absent = getTopic("stranger", "nowhere-topic");
        assertThat(there.code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        assertThat(there.getMessage().replace(PublicMethod.TOPIC, "nowhere-topic"))
                .isEqualTo(absent.getMessage());
        assertThat(there.metadata().keySet()).isEqualTo(absent.metadata().keySet());
    }

    /** Each look at a token costs the node something; who has one that holds does not wait. */
    @Test
    void whoTriesTokenAfterTokenHasToWaitAndNobodyElse() {
        ManagedChannel trying = node.connect();
        try {
            Channel known = GuardedNode.showing(node.token(GuardedNode.ROOT), trying);
            assertThat(getTopic(known, PublicMethod.TOPIC).code()).isEqualTo(ErrorCode.INTERNAL);
            List<RejectedException> refusals = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                String forged = node.token("root" + i) + "x";
                refusals.add(getTopic(GuardedNode.showing(forged, trying), PublicMethod.TOPIC));
            }
            assertThat(refusals.get(0).code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
            assertThat(refusals)
                    .filteredOn(why -> why.code() == ErrorCode.QUOTA_EXCEEDED)
                    .hasSizeGreaterThan(20)
                    .allSatisfy(why -> assertThat(why.getMessage()).contains("is checked in"));
            assertThat(getTopic(known, PublicMethod.TOPIC).code()).isEqualTo(ErrorCode.INTERNAL);
            assertThat(getTopic("anybody else", PublicMethod.TOPIC).code())
                    .isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        } finally {
            trying.shutdownNow();
        }
    }

    private RejectedException getTopic(String user, String topic) {
        return getTopic(node.as(user), topic);
    }

    /** INTERNAL: it was answered. */
    private static RejectedException getTopic(Channel channel, String topic) {
        try {
            return new RejectedException(
                    ErrorCode.INTERNAL,
                    TopicServiceGrpc.newBlockingStub(channel)
                            .getTopic(GetTopicRequest.newBuilder().setName(topic).build())
                            .toString());
        } catch (StatusRuntimeException refused) {
            return RejectionCodec.fromThrowable(refused);
        }
    }
}
