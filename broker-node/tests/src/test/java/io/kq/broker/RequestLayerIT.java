package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kq.broker.access.AuditLog;
import io.kq.broker.feature.NodeRequests;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.request.AccessRecord;
import io.kq.broker.request.ListenerRole;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestPolicy;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.log.AppendResult;
import io.kq.broker.request.log.FetchPartition;
import io.kq.broker.request.log.PartitionRef;
import io.kq.broker.request.log.PendingProduce;
import io.kq.broker.request.log.ProduceCommand;
import io.kq.broker.request.log.SliceConsumer;
import io.kq.broker.request.log.SliceFetch;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Eventually;
import io.kq.runtime.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A node's request layer by itself: no gRPC call and no Kafka request is made. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestLayerIT {

    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";
    private static final PartitionRef PARTITION = PartitionRef.byName(TOPIC, 0);
    private static final NamedPartition COMMITTED = new NamedPartition(TOPIC, 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ScheduledExecutorService loop = Threads.scheduler("test-listener");
    private final List<String> audited = new CopyOnWriteArrayList<>();
    private InJvmNode node;
    private NodeRequests requests;
    private RequestPolicy policy;

    @BeforeAll
    void start(@TempDir Path directory) {
        node =
                InJvmNode.start(
                        directory,
                        "coordination.shards=1",
                        "auth.password.enabled=true",
                        "authorization.enabled=true",
                        "super.users=User:root");
        requests = node.node().requests();
        RequestPolicy own = requests.policy();
        policy =
                new RequestPolicy(
                        own.authorizer(),
                        new AccessRecord(new AuditLog(own.clock(), audited::add)),
                        own.quotas(),
                        own.traffic(),
                        own.clients(),
                        own.clock());
        Eventually.eventually("the group has a coordinator", this::isCoordinated);
    }

    private boolean isCoordinated() {
        return requests.groups()
                .offsets()
                .fetch(as("root"), GROUP, List.of())
                .handle((offsets, failure) ->
                        RejectionCodec.fromThrowable(failure).code() != ErrorCode.NOT_COORDINATOR)
                .join();
    }

    @AfterAll
    void stop() {
        loop.shutdownNow();
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    private RequestContext as(String user) {
        return policy.context(TestPolicy.origin(user), false, ListenerRole.PLAIN);
    }

    private UUID newId() {
        return requests.admin().changes().newRequestId();
    }

    private void createTopic(String user) {
        CreateTopic topic = new CreateTopic(TOPIC, 1, 1, List.of(), Map.of(), false, false);
        requests.admin()
                .creator()
                .create(as(user), new TopicCreator.Request(newId(), topic))
                .join();
        requests.admin().propagation().await(as(user), List.of(TOPIC)).join();
    }

    private PendingProduce produce(String user) {
        RecordBatchBuilder batch = new RecordBatchBuilder(2_000);
        batch.append(System.currentTimeMillis(), null, new byte[1_000]);
        BatchBytes bytes = BatchBytes.of(batch.build(CompressionCodec.NONE));
        ProduceCommand command =
                new ProduceCommand(
                        List.of(new ProduceCommand.Batch(PARTITION, () -> bytes)),
                        Acks.ALL,
                        TIMEOUT,
                        1_000,
                        null);
        return CompletableFuture.supplyAsync(
                        () -> requests.log().pipeline(loop).submit(as(user), command), loop)
                .join();
    }

    private SliceFetch.Result fetch(String user) {
        List<FetchPartition> wanted = List.of(new FetchPartition(PARTITION, 0, 1 << 20, -1, -1));
        PollLimits limits = new PollLimits(1, 1 << 20, TIMEOUT);
        return CompletableFuture.completedFuture(as(user))
                .thenComposeAsync(
                        context ->
                                requests.log()
                                        .fetch(
                                                context,
                                                wanted,
                                                SliceConsumer.ofLeaders(Isolation.READ_UNCOMMITTED),
                                                limits,
                                                loop,
                                                requests.log().readAhead(loop))
                                        .start(),
                        loop)
                .join();
    }

    private void commit(String user) {
        PartitionOffset offset =
                new PartitionOffset(
                        COMMITTED,
                        Optional.empty(),
                        1,
                        PartitionOffset.UNKNOWN,
                        "",
                        PartitionOffset.UNKNOWN);
        requests.groups().offsets().reset(as(user), GROUP, List.of(offset), false).join();
    }

    private void setUpAclsAndQuotas() {
        Resource topic = Resource.topic(TOPIC);
        List<AclBinding> acls =
                List.of(
                        TestPolicy.acl("alice", AclOperation.ALL, topic),
                        TestPolicy.acl("alice", AclOperation.READ, Resource.group(GROUP)));
        requests.security().acls().create(as("root"), newId(), new CreateAcls(acls, false)).join();
        Map<String, Optional<Double>> rates =
                Map.of(
                        "producer_byte_rate",
                        Optional.of(1.0),
                        "consumer_byte_rate",
                        Optional.of(1.0));
        QuotaEntity alice = new QuotaEntity(Optional.of("alice"), Optional.empty());
        requests.security()
                .quotas()
                .alter(as("root"), newId(), new AlterQuotas(alice, rates, false))
                .join();
    }

    @Test
    void aClientCreatesProducesFetchesAndCommitsAndIsDeniedThrottledAndAudited() {
        setUpAclsAndQuotas();
        createTopic("alice");

        PendingProduce produced = produce("alice");
        assertThat(produced.results().join())
                .extracting(AppendResult::baseOffset)
                .containsExactly(0L);
        assertThat(produced.throttle()).isPositive();

        SliceFetch.Result fetched = fetch("alice");
        try (LogSlice slice = fetched.reads().get(0).slice()) {
            assertThat(slice.nextOffset()).isOne();
        }
        assertThat(fetched.throttle()).isPositive();

        commit("alice");
        assertThat(requests.groups().offsets().fetch(as("alice"), GROUP, List.of(COMMITTED)).join())
                .extracting(PartitionOffset::offset)
                .containsExactly(1L);

        assertThatThrownBy(() -> createTopic("eve"))
                .hasMessageContaining("User:eve may not CREATE topic 'orders'");
        assertThat(produce("eve").results().join().get(0).rejection())
                .hasMessageContaining("may not WRITE topic");
        assertThat(fetch("eve").reads().get(0).failure())
                .hasMessageContaining("may not READ topic");
        assertThatThrownBy(() -> commit("eve")).hasMessageContaining("may not READ group");

        assertThat(audited)
                .map(RequestLayerIT::summary)
                .containsExactly(
                        "change User:root ALTER OK",
                        "change User:root ALTER_CONFIGS OK",
                        "change User:alice CREATE OK",
                        "change User:alice READ OK",
                        "denied User:eve CREATE PERMISSION_DENIED",
                        "denied User:eve WRITE PERMISSION_DENIED",
                        "denied User:eve READ PERMISSION_DENIED",
                        "denied User:eve READ PERMISSION_DENIED");
    }

    private static String summary(String line) {
        JsonObject entry = JsonParser.parseString(line).getAsJsonObject();
        return Stream.of("event", "principal", "operation", "result")
                .map(field -> entry.get(field).getAsString())
                .collect(Collectors.joining(" "));
    }
}
