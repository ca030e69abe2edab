package io.kq.broker.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.kq.kafka.shaded.common.message.SyncGroupResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.junit.jupiter.api.DynamicTest;

/** Calls the group handlers of one node through the wire format, as one user. */
final class GroupWire {

    static final byte[] ASSIGNMENT = {1, 2, 3};

    private final List<ApiHandler<?>> handlers;
    private final RequestContext context;

    /** A test of one version, with a group id of its own. */
    interface VersionTest {
        void run(short version, String groupId);
    }

    GroupWire(GroupRequests groups, RequestContext context) {
        this.handlers =
                GroupApis.handlers(
                        groups,
                        (caller, id) -> {
                            throw new AssertionError("no group test asks for " + id);
                        });
        this.context = context;
    }

    private HandlerDriver driver(short apiKey) {
        return new HandlerDriver(
                handlers.stream()
                        .filter(one -> one.api().key().id == apiKey)
                        .findFirst()
                        .orElseThrow(),
                context);
    }

    Stream<DynamicTest> everyVersion(ApiKeys api, VersionTest test) {
        return driver(api.id).versions().stream()
                .map(version ->
                        DynamicTest.dynamicTest(
                                api.name + " v" + version,
                                () -> test.run(version, api.name + "-" + version)));
    }

    <R extends ApiMessage> R call(ApiMessage request, int version, Class<R> type) {
        return driver(request.apiKey()).call(request, version, type);
    }

    static Errors error(short code) {
        return Errors.forCode(code);
    }

    static byte[] subscription(String topic) {
        ByteBuffer buffer =
                ConsumerProtocol.serializeSubscription(
                        new ConsumerPartitionAssignor.Subscription(List.of(topic)));
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** A classic consumer of topic {@code a}. */
    static JoinGroupRequestData joinRequest(String groupId) {
        JoinGroupRequestData request =
                new JoinGroupRequestData()
                        .setGroupId(groupId)
                        .setSessionTimeoutMs(600_000)
                        .setRebalanceTimeoutMs(600_000)
                        .setProtocolType("consumer");
        request.protocols()
                .add(
                        new JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(subscription("a")));
        return request;
    }

    /** Joins in one step, which version 3 still allows. */
    JoinGroupResponseData join(JoinGroupRequestData request) {
        return call(request, 3, JoinGroupResponseData.class);
    }

    static SyncGroupRequestData syncRequest(String groupId, JoinGroupResponseData joined) {
        return new SyncGroupRequestData()
                .setGroupId(groupId)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(
                        List.of(
                                new SyncGroupRequestAssignment()
                                        .setMemberId(joined.memberId())
                                        .setAssignment(ASSIGNMENT)));
    }

    /** A stable classic group of one member. */
    JoinGroupResponseData stable(String groupId) {
        JoinGroupResponseData joined = join(joinRequest(groupId));
        SyncGroupResponseData synced =
                call(syncRequest(groupId, joined), 0, SyncGroupResponseData.class);
        assertThat(error(synced.errorCode())).isEqualTo(Errors.NONE);
        return joined;
    }

    /** The first heartbeat of KIP-848 member {@code m}, which subscribes to topic {@code a}. */
    static ConsumerGroupHeartbeatRequestData consumerJoin(String groupId) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId("m")
                .setRebalanceTimeoutMs(600_000)
                .setSubscribedTopicNames(List.of("a"))
                .setTopicPartitions(List.of());
    }

    ConsumerGroupHeartbeatResponseData heartbeat(ConsumerGroupHeartbeatRequestData request) {
        return call(request, 1, ConsumerGroupHeartbeatResponseData.class);
    }

    /** A commit for partition 0 from outside the group. It names the topic for every version. */
    static OffsetCommitRequestData commitRequest(String groupId, String topic, long offset) {
        UUID id =
                Map.of("a", InMemoryGroups.A, "b", InMemoryGroups.B)
                        .getOrDefault(topic, new UUID(9, 9));
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(groupId);
        OffsetCommitRequestTopic committed =
                new OffsetCommitRequestTopic().setName(topic).setTopicId(Fields.toKafka(id));
        committed
                .partitions()
                .add(
                        new OffsetCommitRequestPartition()
                                .setCommittedOffset(offset)
                                .setCommittedLeaderEpoch(15)
                                .setCommittedMetadata("note"));
        request.topics().add(committed);
        return request;
    }

    /** The outcome for the first partition. */
    Errors commit(OffsetCommitRequestData request, int version) {
        return error(
                call(request, version, OffsetCommitResponseData.class)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode());
    }

    void commit(String groupId, String topic, long offset) {
        assertThat(commit(commitRequest(groupId, topic, offset), 8)).isEqualTo(Errors.NONE);
    }
}
