package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.message.ConsumerProtocolAssignment;
import io.kq.kafka.shaded.common.message.ConsumerProtocolSubscription;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import io.kq.kafka.shaded.common.message.LeaveGroupRequestData;
import io.kq.kafka.shaded.common.message.LeaveGroupRequestData.MemberIdentity;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.kq.kafka.shaded.common.message.SyncGroupResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ByteBufferAccessor;
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import java.nio.ByteBuffer;
import java.util.List;

/** A member of a classic group. It has its own connection, on which joins and syncs wait. */
final class ClassicMember {

    final String name;

    /** Null for a dynamic member. */
    final String instanceId;

    final Connection connection;
    String id = "";
    int generation = -1;
    int sessionMillis = 300_000;
    int rebalanceMillis = 300_000;
    List<String> protocols = List.of("range");
    List<String> topics = List.of("a");

    /** Its partitions of topic a. */
    List<Integer> partitions = List.of();

    /** The last successful response to a join. */
    JoinGroupResponseData joined;

    private final Session session;
    private final String group;
    private final int joinVersion;

    ClassicMember(Session session, String group, String name, String instanceId) {
        this.session = session;
        this.group = group;
        this.name = name;
        this.instanceId = instanceId;
        this.connection = session.connect(name);
        this.joinVersion = version(ApiKeys.JOIN_GROUP, 5);
    }

    /** A static member needs a version that has its instance id. */
    private int version(ApiKeys api, int firstStatic) {
        return Math.max(session.version(api), instanceId == null ? 0 : firstStatic);
    }

    Offsets.Sender sender() {
        return new Offsets.Sender(group, id, instanceId, generation);
    }

    boolean isLeader() {
        return joined.leader().equals(id);
    }

    JoinGroupRequestData joinRequest() {
        JoinGroupRequestData request =
                new JoinGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGroupInstanceId(instanceId)
                        .setProtocolType("consumer")
                        .setSessionTimeoutMs(sessionMillis)
                        .setRebalanceTimeoutMs(rebalanceMillis);
        byte[] subscription =
                MessageUtil.toVersionPrefixedBytes(
                        (short) 0, new ConsumerProtocolSubscription().setTopics(topics));
        protocols.forEach(protocol ->
                request.protocols()
                        .add(
                                new JoinGroupRequestProtocol()
                                        .setName(protocol)
                                        .setMetadata(subscription)));
        return request;
    }

    /**
     * Gets a member id first, if the version requires that. Returns whether the join can follow.
     */
    boolean prepareJoin(String situation) {
        if (!id.isEmpty() || instanceId != null || joinVersion < 4) {
            return true;
        }
        sendJoin();
        Exchange exchange = receiveJoin();
        session.record(situation + ", without an id", exchange);
        return !id.isEmpty();
    }

    void sendJoin() {
        connection.send(joinRequest(), joinVersion);
    }

    /** The caller records it once all members that it may name have their aliases. */
    Exchange receiveJoin() {
        Exchange exchange = connection.receive();
        JoinGroupResponseData response = exchange.as(JoinGroupResponseData.class);
        if (!response.memberId().isEmpty()) {
            id = response.memberId();
            session.alias(id, name);
        }
        if (response.errorCode() == 0) {
            joined = response;
            generation = response.generationId();
        }
        return exchange;
    }

    SyncGroupRequestData syncRequest(Offsets.Sender sender) {
        return new SyncGroupRequestData()
                .setGroupId(sender.group())
                .setMemberId(sender.memberId())
                .setGroupInstanceId(sender.instanceId())
                .setGenerationId(sender.epoch())
                .setProtocolType("consumer")
                .setProtocolName(joined.protocolName());
    }

    int syncVersion() {
        return version(ApiKeys.SYNC_GROUP, 3);
    }

    /** Gives each of {@code assigned} another partition. A follower passes none. */
    void sendSync(List<ClassicMember> assigned) {
        SyncGroupRequestData request = syncRequest(sender());
        for (ClassicMember member : assigned) {
            ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
            assignment
                    .assignedPartitions()
                    .add(
                            new ConsumerProtocolAssignment.TopicPartition()
                                    .setTopic("a")
                                    .setPartitions(List.of(assigned.indexOf(member))));
            request.assignments()
                    .add(
                            new SyncGroupRequestAssignment()
                                    .setMemberId(member.id)
                                    .setAssignment(
                                            MessageUtil.toVersionPrefixedBytes(
                                                    (short) 0, assignment)));
        }
        connection.send(request, syncVersion());
    }

    void receiveSync(String situation) {
        Exchange exchange = connection.receive();
        session.record(situation, exchange);
        ByteBuffer bytes = ByteBuffer.wrap(exchange.as(SyncGroupResponseData.class).assignment());
        partitions = List.of();
        if (bytes.hasRemaining()) {
            short version = bytes.getShort();
            partitions =
                    new ConsumerProtocolAssignment(new ByteBufferAccessor(bytes), version)
                            .assignedPartitions()
                            .find("a")
                            .partitions();
        }
    }

    static HeartbeatRequestData heartbeatRequest(Offsets.Sender sender) {
        return new HeartbeatRequestData()
                .setGroupId(sender.group())
                .setMemberId(sender.memberId())
                .setGroupInstanceId(sender.instanceId())
                .setGenerationId(sender.epoch());
    }

    void heartbeat(String situation) {
        session.call(situation, heartbeatRequest(sender()), version(ApiKeys.HEARTBEAT, 3));
    }

    static void leave(Session session, String situation, Offsets.Sender sender) {
        int version =
                Math.max(session.version(ApiKeys.LEAVE_GROUP), sender.instanceId() == null ? 0 : 3);
        LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(sender.group());
        if (version < 3) {
            request.setMemberId(sender.memberId());
        } else {
            request.members()
                    .add(
                            new MemberIdentity()
                                    .setMemberId(sender.memberId())
                                    .setGroupInstanceId(sender.instanceId()));
        }
        session.call(situation, request, version);
    }
}
