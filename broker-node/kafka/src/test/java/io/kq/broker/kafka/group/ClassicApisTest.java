package io.kq.broker.kafka.group;

import static io.kq.broker.kafka.group.GroupWire.error;
import static io.kq.broker.kafka.group.GroupWire.joinRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.kafka.shaded.common.message.FindCoordinatorRequestData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData.Coordinator;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.HeartbeatResponseData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupResponseData;
import io.kq.kafka.shaded.common.message.LeaveGroupRequestData;
import io.kq.kafka.shaded.common.message.LeaveGroupResponseData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** FindCoordinator and the four APIs of a classic member, at every version. */
class ClassicApisTest {

    private final InMemoryGroups node = new InMemoryGroups();
    private final GroupRequests groups = node.requests();
    private final TestPolicy policy = new TestPolicy();
    private final GroupWire wire = new GroupWire(groups, policy.context(TestPolicy.ROOT));
    private final GroupWire denied = new GroupWire(groups, policy.context("ann"));
    private final GroupWire elsewhere =
            new GroupWire(node.requestsOn(1), policy.context(TestPolicy.ROOT));

    @AfterEach
    void close() {
        node.close();
    }

    /** Checks the two errors that precede every member request. */
    private void assertGuarded(Function<GroupWire, Short> call) {
        assertThat(error(call.apply(denied))).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(error(call.apply(elsewhere))).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @TestFactory
    Stream<DynamicTest> findsTheCoordinatorFromAnyBroker() {
        return wire.everyVersion(
                ApiKeys.FIND_COORDINATOR,
                (version, group) -> {
                    Coordinator found = find(elsewhere, group, 0, version);
                    assertThat(error(found.errorCode())).isEqualTo(Errors.NONE);
                    assertThat(found.nodeId() + "@" + found.host() + ":" + found.port())
                            .isEqualTo("0@broker-0:9092");
                    assertThat(error(find(denied, group, 0, version).errorCode()))
                            .isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
                    if (version >= 1) {
                        Coordinator unknownType = find(wire, group, 99, version);
                        assertThat(error(unknownType.errorCode()))
                                .isEqualTo(Errors.INVALID_REQUEST);
                        assertThat(unknownType.nodeId()).isEqualTo(-1);
                    }
                });
    }

    private static Coordinator find(GroupWire from, String key, int type, int version) {
        FindCoordinatorRequestData request =
                new FindCoordinatorRequestData().setKeyType((byte) type);
        if (version >= 4) {
            return from.call(
                            request.setCoordinatorKeys(List.of(key)),
                            version,
                            FindCoordinatorResponseData.class)
                    .coordinators()
                    .get(0);
        }
        FindCoordinatorResponseData response =
                from.call(request.setKey(key), version, FindCoordinatorResponseData.class);
        return new Coordinator()
                .setErrorCode(response.errorCode())
                .setNodeId(response.nodeId())
                .setHost(response.host())
                .setPort(response.port());
    }

    @TestFactory
    Stream<DynamicTest> joinsAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.JOIN_GROUP,
                (version, group) -> {
                    JoinGroupRequestData request = joinRequest(group);
                    assertGuarded(from ->
                            from.call(request, version, JoinGroupResponseData.class).errorCode());
                    JoinGroupResponseData joined =
                            wire.call(request, version, JoinGroupResponseData.class);
                    if (version >= 4) {
                        assertThat(error(joined.errorCode())).isEqualTo(Errors.MEMBER_ID_REQUIRED);
                        joined =
                                wire.call(
                                        request.setMemberId(joined.memberId()),
                                        version,
                                        JoinGroupResponseData.class);
                    }
                    assertThat(error(joined.errorCode())).isEqualTo(Errors.NONE);
                    assertThat(joined.memberId()).startsWith("test-").isEqualTo(joined.leader());
                    assertThat(joined.generationId()).isEqualTo(1);
                    assertThat(joined.protocolName()).isEqualTo("range");
                    assertThat(joined.protocolType()).isEqualTo(version >= 7 ? "consumer" : null);
                    assertThat(joined.members().get(0).metadata())
                            .isEqualTo(GroupWire.subscription("a"));

                    Map<Errors, JoinGroupRequestData> invalid =
                            Map.of(
                                    Errors.INVALID_GROUP_ID, joinRequest(""),
                                    Errors.INVALID_SESSION_TIMEOUT,
                                            joinRequest(group).setSessionTimeoutMs(5_999),
                                    Errors.INVALID_REQUEST,
                                            joinRequest(group).setProtocolType("x".repeat(256)),
                                    Errors.UNKNOWN_MEMBER_ID,
                                            joinRequest(group).setMemberId("nobody"),
                                    Errors.INCONSISTENT_GROUP_PROTOCOL,
                                            joinRequest(group).setProtocolType("connect"));
                    invalid.forEach((expected, join) ->
                            assertThat(
                                            error(
                                                    wire.call(
                                                                    join,
                                                                    version,
                                                                    JoinGroupResponseData.class)
                                                            .errorCode()))
                                    .isEqualTo(expected));
                });
    }

    @Test
    void onlyClassicMembersNeedTheMetadataUpgrade() {
        node.metadataVersion(FeatureLevel.METADATA_KAFKA - 1);
        assertThat(error(wire.join(joinRequest("g")).errorCode()))
                .isEqualTo(Errors.UNSUPPORTED_VERSION);
        wire.commit("g", "a", 3);
        assertThat(error(wire.heartbeat(GroupWire.consumerJoin("other")).errorCode()))
                .isEqualTo(Errors.NONE);
        node.metadataVersion(FeatureLevel.METADATA_KAFKA);
        assertThat(error(wire.join(joinRequest("g")).errorCode())).isEqualTo(Errors.NONE);
    }

    @TestFactory
    Stream<DynamicTest> syncsAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.SYNC_GROUP,
                (version, group) -> {
                    SyncGroupRequestData request =
                            GroupWire.syncRequest(group, wire.join(joinRequest(group)));
                    request.setProtocolType("consumer").setProtocolName("range");
                    assertGuarded(from ->
                            from.call(request, version, SyncGroupResponseData.class).errorCode());
                    SyncGroupResponseData synced =
                            wire.call(request, version, SyncGroupResponseData.class);
                    assertThat(synced.assignment()).isEqualTo(GroupWire.ASSIGNMENT);
                    assertThat(synced.protocolName()).isEqualTo(version >= 5 ? "range" : null);
                    assertThat(
                                    error(
                                            wire.call(
                                                            request.setGenerationId(9),
                                                            version,
                                                            SyncGroupResponseData.class)
                                                    .errorCode()))
                            .isEqualTo(Errors.ILLEGAL_GENERATION);
                });
    }

    @TestFactory
    Stream<DynamicTest> heartbeatsAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.HEARTBEAT,
                (version, group) -> {
                    JoinGroupResponseData member = wire.stable(group);
                    HeartbeatRequestData request =
                            new HeartbeatRequestData()
                                    .setGroupId(group)
                                    .setMemberId(member.memberId())
                                    .setGenerationId(member.generationId());
                    Function<GroupWire, Short> call =
                            from ->
                                    from.call(request, version, HeartbeatResponseData.class)
                                            .errorCode();
                    assertGuarded(call);
                    assertThat(error(call.apply(wire))).isEqualTo(Errors.NONE);
                    request.setGenerationId(9);
                    assertThat(error(call.apply(wire))).isEqualTo(Errors.ILLEGAL_GENERATION);
                });
    }

    @TestFactory
    Stream<DynamicTest> leavesAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.LEAVE_GROUP,
                (version, group) -> {
                    String memberId = wire.stable(group).memberId();
                    Function<GroupWire, Short> call =
                            from -> leave(from, group, memberId, null, version);
                    assertGuarded(call);
                    assertThat(error(call.apply(wire))).isEqualTo(Errors.NONE);
                    assertThat(error(call.apply(wire))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
                });
    }

    @Test
    void administratorRemovesAStaticMemberOfAConsumerGroup() {
        wire.heartbeat(GroupWire.consumerJoin("g").setInstanceId("pod-0"));
        assertThat(error(leave(wire, "g", "other", "pod-0", 5)))
                .isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(error(leave(wire, "g", "", "pod-0", 5))).isEqualTo(Errors.NONE);
        assertThat(error(leave(wire, "g", "", "pod-0", 5))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    private static short leave(
            GroupWire from,
            String group,
            String memberId,
            @Nullable String instanceId,
            int version) {
        LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(group);
        if (version < 3) {
            request.setMemberId(memberId);
        } else {
            request.members()
                    .add(
                            new LeaveGroupRequestData.MemberIdentity()
                                    .setMemberId(memberId)
                                    .setGroupInstanceId(instanceId));
        }
        LeaveGroupResponseData response = from.call(request, version, LeaveGroupResponseData.class);
        return response.members().isEmpty()
                ? response.errorCode()
                : response.members().get(0).errorCode();
    }
}
