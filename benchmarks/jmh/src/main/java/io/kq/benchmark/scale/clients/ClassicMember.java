package io.kq.benchmark.scale.clients;

import static io.kq.benchmark.scale.clients.KafkaConnection.check;

import io.kq.kafka.shaded.common.message.ConsumerProtocolAssignment;
import io.kq.kafka.shaded.common.message.ConsumerProtocolSubscription;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.HeartbeatResponseData;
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
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A member that uses Kafka's classic group protocol, on a connection of its own. */
record ClassicMember(
        KafkaConnection coordinator, String group, String topic, String id, int generation)
        implements Member {

    /** The last version in which one request is enough to join. */
    private static final int JOIN_VERSION = 3;

    private static final int SYNC_VERSION = 4;
    private static final int HEARTBEAT_VERSION = 4;
    private static final int COMMIT_VERSION = 9;
    private static final short PAYLOAD_VERSION = 0;
    private static final int TIMEOUT_MILLIS = 45_000;

    /** Completes when the member has its assignment. */
    static CompletableFuture<Member> join(KafkaConnection coordinator, String group, String topic) {
        JoinGroupRequestData request =
                new JoinGroupRequestData()
                        .setGroupId(group)
                        .setProtocolType("consumer")
                        .setSessionTimeoutMs(TIMEOUT_MILLIS)
                        .setRebalanceTimeoutMs(TIMEOUT_MILLIS);
        var subscription = new ConsumerProtocolSubscription().setTopics(List.of(topic));
        request.protocols()
                .add(
                        new JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(
                                        MessageUtil.toVersionPrefixedBytes(
                                                PAYLOAD_VERSION, subscription)));
        return coordinator
                .call(request, JOIN_VERSION, new JoinGroupResponseData())
                .thenCompose(joined -> {
                    check(joined.errorCode());
                    String id = joined.memberId();
                    return new ClassicMember(coordinator, group, topic, id, joined.generationId())
                            .sync();
                });
    }

    private CompletableFuture<Member> sync() {
        ConsumerProtocolAssignment partitions = new ConsumerProtocolAssignment();
        partitions
                .assignedPartitions()
                .add(
                        new ConsumerProtocolAssignment.TopicPartition()
                                .setTopic(topic)
                                .setPartitions(List.of(0)));
        SyncGroupRequestAssignment assignment =
                new SyncGroupRequestAssignment()
                        .setMemberId(id)
                        .setAssignment(
                                MessageUtil.toVersionPrefixedBytes(PAYLOAD_VERSION, partitions));
        SyncGroupRequestData request =
                new SyncGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGenerationId(generation)
                        .setAssignments(List.of(assignment));
        return coordinator
                .call(request, SYNC_VERSION, new SyncGroupResponseData())
                .thenAccept(synced -> check(synced.errorCode()))
                .thenApply(synced -> this);
    }

    @Override
    public CompletableFuture<Void> commit(long offset) {
        var partition = new OffsetCommitRequestPartition().setCommittedOffset(offset);
        var offsets =
                new OffsetCommitRequestTopic().setName(topic).setPartitions(List.of(partition));
        OffsetCommitRequestData request =
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGenerationIdOrMemberEpoch(generation)
                        .setTopics(List.of(offsets));
        return coordinator
                .call(request, COMMIT_VERSION, new OffsetCommitResponseData())
                .thenAccept(response ->
                        check(response.topics().get(0).partitions().get(0).errorCode()));
    }

    @Override
    public CompletableFuture<Void> heartbeat() {
        HeartbeatRequestData request =
                new HeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGenerationId(generation);
        return coordinator
                .call(request, HEARTBEAT_VERSION, new HeartbeatResponseData())
                .thenAccept(response -> check(response.errorCode()));
    }
}
