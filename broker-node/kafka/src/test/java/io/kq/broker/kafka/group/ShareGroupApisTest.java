package io.kq.broker.kafka.group;

import static io.kq.broker.kafka.group.GroupWire.error;
import static io.kq.broker.kafka.group.ShareGroupMessages.alterOffsets;
import static io.kq.broker.kafka.group.ShareGroupMessages.deleteOffsets;
import static io.kq.broker.kafka.group.ShareGroupMessages.describe;
import static io.kq.broker.kafka.group.ShareGroupMessages.describeOffsets;
import static io.kq.broker.kafka.group.ShareGroupMessages.heartbeat;
import static io.kq.broker.kafka.group.ShareGroupMessages.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.broker.request.group.ShareProgress;
import io.kq.broker.request.group.ShareStarts;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsResponseData;
import io.kq.kafka.shaded.common.message.DeleteShareGroupOffsetsResponseData;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsResponseData;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.HeartbeatResponseData;
import io.kq.kafka.shaded.common.message.ListGroupsRequestData;
import io.kq.kafka.shaded.common.message.ListGroupsResponseData;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The APIs of share groups that their coordinator serves. */
class ShareGroupApisTest {
    private static final TopicIdPartition A0 = new TopicIdPartition(InMemoryGroups.A, 0);

    private final InMemoryGroups node = new InMemoryGroups();
    private final GroupRequests groups = node.requests();
    private final TestPolicy policy = new TestPolicy();
    private final GroupWire wire = new GroupWire(groups, policy.context(TestPolicy.ROOT));
    private final GroupWire ann = new GroupWire(groups, policy.context("ann"));

    @AfterEach
    void close() {
        node.close();
    }

    private ShareGroupHeartbeatResponseData send(ShareGroupHeartbeatRequestData request) {
        return wire.call(request, 1, ShareGroupHeartbeatResponseData.class);
    }

    private Errors outcome(ShareGroupHeartbeatRequestData request) {
        return error(send(request).errorCode());
    }

    private static ShareGroupDescribeResponseData.DescribedGroup described(
            GroupWire from, String group) {
        return from.call(describe(group), 1, ShareGroupDescribeResponseData.class).groups().get(0);
    }

    private AlterShareGroupOffsetsResponseData alter(String group, long offset, String... topics) {
        return wire.call(
                alterOffsets(group, offset, topics), 0, AlterShareGroupOffsetsResponseData.class);
    }

    private DeleteShareGroupOffsetsResponseData delete(String group, String... topics) {
        return wire.call(
                deleteOffsets(group, topics), 0, DeleteShareGroupOffsetsResponseData.class);
    }

    private static List<String> offsets(GroupWire from, String group, String... topics) {
        var described =
                from.call(
                                describeOffsets(group, topics),
                                1,
                                DescribeShareGroupOffsetsResponseData.class)
                        .groups()
                        .get(0);
        assertThat(described.errorCode()).isZero();
        return described.topics().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(one ->
                                        topic.topicName()
                                                + "-"
                                                + one.partitionIndex()
                                                + " "
                                                + one.startOffset()
                                                + " "
                                                + one.lag()
                                                + " "
                                                + error(one.errorCode())))
                .toList();
    }

    /** Leaders whose logs end at offset 10, and from which nothing was consumed. */
    private void connectLeaders() {
        groups.share()
                .offsets()
                .useProgress((groupId, starts) -> {
                    Map<TopicIdPartition, ShareProgress.Position> positions = new HashMap<>();
                    starts.forEach((partition, start) ->
                            positions.put(
                                    partition,
                                    new ShareProgress.Position(
                                            start.offset(),
                                            0,
                                            start.offset() < 0 ? -1 : 10 - start.offset())));
                    return CompletableFuture.completedFuture(positions);
                });
    }

    @Test
    void aMemberJoinsIsDescribedAndLeaves() {
        var joined = send(join("g", "m", "a").setRackId("r1"));
        assertThat(joined.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(joined.assignment().topicPartitions())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).containsExactly(0, 1));
        assertThat(send(heartbeat("g", "m", joined.memberEpoch())).assignment()).isNull();

        var group = described(wire, "g");
        assertThat(group.groupState()).isEqualTo("Stable");
        assertThat(group.members().get(0).rackId()).isEqualTo("r1");
        assertThat(group.members().get(0).assignment().topicPartitions().get(0).topicName())
                .isEqualTo("a");
        assertThat(
                        wire.call(
                                        new ListGroupsRequestData()
                                                .setTypesFilter(List.of("Share")),
                                        5,
                                        ListGroupsResponseData.class)
                                .groups())
                .singleElement()
                .satisfies(listed -> assertThat(listed.protocolType()).isEqualTo("share"));

        assertThat(send(heartbeat("g", "m", -1)).memberEpoch()).isEqualTo(-1);
        assertThat(described(wire, "g").groupState()).isEqualTo("Empty");
    }

    @Test
    void namesWhatIsWrongWithAHeartbeat() {
        IntStream.range(0, InMemoryGroups.SHARE_MEMBERS_MAX)
                .forEach(i -> send(join("g", "m" + i, "a")));

        assertThat(outcome(join("g", "more", "a"))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(outcome(join("g", "m0", "a"))).isEqualTo(Errors.NONE);
        assertThat(outcome(heartbeat("g", "other", 1))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(outcome(heartbeat("g", "m0", 99))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(outcome(heartbeat("g", "m2", 1))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(outcome(heartbeat("g", "m0", -2))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(outcome(join("g", "", "a"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(outcome(join("h", "m"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(outcome(join("", "m", "a"))).isEqualTo(Errors.INVALID_GROUP_ID);
        GroupWire elsewhere = new GroupWire(node.requestsOn(1), policy.context(TestPolicy.ROOT));
        assertThat(
                        error(
                                elsewhere
                                        .call(
                                                join("g", "m0", "a"),
                                                1,
                                                ShareGroupHeartbeatResponseData.class)
                                        .errorCode()))
                .isEqualTo(Errors.NOT_COORDINATOR);
        node.metadataVersion(FeatureLevel.METADATA_SCALE);
        assertThat(send(join("h", "m", "a")).errorMessage()).contains("kq cluster upgrade");
    }

    @Test
    void noOtherProtocolTakesOverAShareGroup() {
        send(join("live", "m", "a"));
        alter("empty", 3, "a");

        for (String id : List.of("live", "empty")) {
            var before = described(wire, id);
            assertThat(error(wire.heartbeat(GroupWire.consumerJoin(id)).errorCode()))
                    .isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(error(wire.join(GroupWire.joinRequest(id)).errorCode()))
                    .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
            assertThat(wire.commit(GroupWire.commitRequest(id, "a", 1), 9))
                    .isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(
                            error(
                                    wire.call(
                                                    new HeartbeatRequestData()
                                                            .setGroupId(id)
                                                            .setMemberId("m"),
                                                    4,
                                                    HeartbeatResponseData.class)
                                            .errorCode()))
                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(described(wire, id)).isEqualTo(before);
        }
    }

    @Test
    void aShareMemberTakesOverNoOtherGroup() {
        wire.heartbeat(GroupWire.consumerJoin("consumer"));
        wire.stable("classic");
        wire.commit("offsets", "a", 1);

        for (String id : List.of("consumer", "classic", "offsets")) {
            assertThat(outcome(join(id, "m", "a"))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(error(alter(id, 1, "a").errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(error(delete(id, "a").errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(described(wire, id).errorMessage()).contains("not a share group");
        }
    }

    @Test
    void offsetsChangeOnlyInAnEmptyGroup() {
        connectLeaders();
        assertThat(offsets(wire, "g", "a")).containsExactly("a-0 -1 -1 NONE");

        var altered = alter("g", 4, "a", "absent").responses();
        assertThat(altered.find("a").partitions().get(0).errorCode()).isZero();
        assertThat(error(altered.find("absent").partitions().get(0).errorCode()))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(error(alter("g", -1, "a").responses().find("a").partitions().get(0).errorCode()))
                .isEqualTo(Errors.INVALID_REQUEST);

        send(join("g", "m", "a"));
        assertThat(error(alter("g", 5, "a").errorCode())).isEqualTo(Errors.NON_EMPTY_GROUP);
        assertThat(error(delete("g", "a").errorCode())).isEqualTo(Errors.NON_EMPTY_GROUP);
        assertThat(offsets(wire, "g")).containsExactly("a-0 4 6 NONE", "a-1 -1 -1 NONE");

        send(heartbeat("g", "m", -1));
        assertThat(
                        delete("g", "a", "b").responses().stream()
                                .map(topic -> error(topic.errorCode())))
                .containsExactly(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(offsets(wire, "g")).isEmpty();
    }

    @Test
    void aPartitionThatNeverHadARecordHasNoOffsetUnlessItWasReset() {
        groups.share()
                .offsets()
                .useProgress((groupId, starts) ->
                        CompletableFuture.completedFuture(
                                starts.keySet().stream()
                                        .collect(
                                                Collectors.toMap(
                                                        partition -> partition,
                                                        partition ->
                                                                new ShareProgress.Position(
                                                                        0, 0, 0)))));

        alter("g", 0, "a");

        assertThat(offsets(wire, "g")).containsExactly("a-0 0 0 NONE", "a-1 -1 -1 NONE");
    }

    @Test
    void aPartitionWhoseLeaderDoesNotRespondHasAnErrorAndNoOffset() {
        alter("g", 4, "a");

        assertThat(offsets(wire, "g", "a")).containsExactly("a-0 -1 -1 LEADER_NOT_AVAILABLE");
    }

    @Test
    void topicsThatTheClientMayNotDescribeStayHidden() {
        connectLeaders();
        send(join("g", "m", "a", "b"));
        policy.allow("ann", AclOperation.DESCRIBE, Resource.group("g"));
        policy.allow("ann", AclOperation.DESCRIBE, Resource.topic("a"));

        assertThat(error(described(ann, "g").errorCode()))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(offsets(ann, "g")).allMatch(line -> line.startsWith("a-")).hasSize(2);
        assertThat(offsets(ann, "g", "b")).containsExactly("b-0 -1 -1 TOPIC_AUTHORIZATION_FAILED");
    }

    @Test
    void aLeaderOnAnotherNodeFindsTheStart() {
        ShareStarts starts = node.requestsOn(1).share().starts();
        assertThat(starts.find("g", Set.of(A0)).join()).isEmpty();

        alter("g", 4, "a");

        assertThat(starts.find("g", Set.of(A0)).join())
                .containsOnlyKeys(A0)
                .allSatisfy((partition, start) -> assertThat(start.offset()).isEqualTo(4));
    }
}
