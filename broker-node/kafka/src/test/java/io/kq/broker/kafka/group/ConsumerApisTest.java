package io.kq.broker.kafka.group;

import static io.kq.broker.kafka.group.GroupWire.consumerJoin;
import static io.kq.broker.kafka.group.GroupWire.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.acl.AclOperation;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** ConsumerGroupHeartbeat and ConsumerGroupDescribe at every version. */
class ConsumerApisTest {

    private final InMemoryGroups node = new InMemoryGroups();
    private final GroupRequests groups = node.requests();
    private final TestPolicy policy = new TestPolicy();
    private final GroupWire wire = new GroupWire(groups, policy.context(TestPolicy.ROOT));
    private final GroupWire ann = new GroupWire(groups, policy.context("ann"));
    private final GroupWire elsewhere =
            new GroupWire(node.requestsOn(1), policy.context(TestPolicy.ROOT));

    @AfterEach
    void close() {
        node.close();
    }

    private static ConsumerGroupHeartbeatRequestData next(
            String group, String memberId, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(memberId)
                .setMemberEpoch(epoch);
    }

    private static Errors outcome(GroupWire from, ConsumerGroupHeartbeatRequestData request) {
        ConsumerGroupHeartbeatResponseData response = from.heartbeat(request);
        assertThat(response.errorMessage() != null)
                .as("has a message")
                .isEqualTo(response.errorCode() != 0);
        return error(response.errorCode());
    }

    @TestFactory
    Stream<DynamicTest> joinsAndLeavesAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                (version, group) -> {
                    Function<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData>
                            send =
                                    request ->
                                            wire.call(
                                                    request,
                                                    version,
                                                    ConsumerGroupHeartbeatResponseData.class);
                    ConsumerGroupHeartbeatResponseData joined =
                            send.apply(consumerJoin(group).setMemberId(version == 0 ? "" : "m"));
                    String id = joined.memberId();
                    assertThat(id).startsWith(version == 0 ? "test-" : "m");
                    assertThat(joined.heartbeatIntervalMs()).isEqualTo(5_000);
                    assertThat(joined.assignment().topicPartitions())
                            .containsExactly(
                                    new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                            .setTopicId(Fields.toKafka(InMemoryGroups.A))
                                            .setPartitions(List.of(0, 1)));
                    int epoch = joined.memberEpoch();
                    assertThat(send.apply(next(group, id, epoch)).assignment())
                            .isEqualTo(joined.assignment());
                    var report =
                            next(group, id, epoch)
                                    .setTopicPartitions(
                                            List.of(
                                                    new ConsumerGroupHeartbeatRequestData
                                                                    .TopicPartitions()
                                                            .setTopicId(
                                                                    Fields.toKafka(
                                                                            InMemoryGroups.A))
                                                            .setPartitions(List.of(0, 1))));
                    assertThat(send.apply(report).errorCode()).isZero();
                    assertThat(send.apply(next(group, id, epoch)).assignment()).isNull();
                    assertThat(error(send.apply(next(group, id, epoch + 1)).errorCode()))
                            .isEqualTo(Errors.FENCED_MEMBER_EPOCH);
                    assertThat(send.apply(next(group, id, -1)).memberEpoch()).isEqualTo(-1);
                    assertThat(error(send.apply(next(group, id, epoch)).errorCode()))
                            .isEqualTo(Errors.UNKNOWN_MEMBER_ID);
                });
    }

    @Test
    void namesWhatIsWrongWithAHeartbeat() {
        assertThat(outcome(elsewhere, consumerJoin("g"))).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(outcome(wire, consumerJoin(""))).isEqualTo(Errors.INVALID_GROUP_ID);
        assertThat(outcome(wire, consumerJoin("g").setServerAssignor("sticky")))
                .isEqualTo(Errors.UNSUPPORTED_ASSIGNOR);
        assertThat(outcome(wire, consumerJoin("g").setSubscribedTopicRegex("(")))
                .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
        assertThat(outcome(wire, consumerJoin("g").setSubscribedTopicRegex("(a{99}){99}")))
                .isEqualTo(Errors.INVALID_REQUEST);
        Function<Integer, List<ConsumerGroupHeartbeatRequestData.TopicPartitions>> owning =
                partition ->
                        List.of(
                                new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                        .setPartitions(List.of(partition)));
        assertThat(
                        List.of(
                                consumerJoin("g").setMemberId(""),
                                consumerJoin("g").setMemberId("m".repeat(513)),
                                consumerJoin("g").setRebalanceTimeoutMs(-1),
                                consumerJoin("g").setRebalanceTimeoutMs(-5),
                                consumerJoin("g").setSubscribedTopicNames(null),
                                consumerJoin("g").setTopicPartitions(owning.apply(0)),
                                next("g", "m", 1).setTopicPartitions(owning.apply(-1)),
                                next("g", "m", -2),
                                next("g", "m", -3)))
                .allSatisfy(request ->
                        assertThat(outcome(wire, request)).isEqualTo(Errors.INVALID_REQUEST));
        assertThat(error(describe(wire, "g", 1).errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void anInvalidTopicNameMatchesNothing() {
        ConsumerGroupHeartbeatResponseData joined =
                wire.heartbeat(consumerJoin("g").setSubscribedTopicNames(List.of("a b", "a")));
        assertThat(joined.assignment().topicPartitions())
                .extracting(ConsumerGroupHeartbeatResponseData.TopicPartitions::topicId)
                .containsExactly(Fields.toKafka(InMemoryGroups.A));
        assertThat(outcome(wire, consumerJoin("h").setSubscribedTopicNames(List.of("a b"))))
                .isEqualTo(Errors.NONE);
    }

    @Test
    void staticMemberKeepsItsInstanceIdUntilItLeaves() {
        int epoch = wire.heartbeat(consumerJoin("g").setInstanceId("pod-0")).memberEpoch();
        ConsumerGroupHeartbeatRequestData successor =
                consumerJoin("g").setInstanceId("pod-0").setMemberId("m2");
        assertThat(outcome(wire, successor)).isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        assertThat(outcome(wire, next("g", "m", -2).setInstanceId("pod-0"))).isEqualTo(Errors.NONE);
        assertThat(wire.heartbeat(successor).memberEpoch()).isEqualTo(epoch);
        assertThat(outcome(wire, next("g", "m", epoch).setInstanceId("pod-0")))
                .isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void fieldsThatKafkaDoesNotUseMayHaveAnyValue() {
        int epoch = wire.heartbeat(consumerJoin("g")).memberEpoch();

        assertThat(outcome(wire, next("g", "m", epoch).setRebalanceTimeoutMs(0)))
                .isEqualTo(Errors.NONE);
        assertThat(
                        outcome(
                                wire,
                                next("g", "m", -1)
                                        .setRebalanceTimeoutMs(0)
                                        .setSubscribedTopicRegex("(")))
                .isEqualTo(Errors.NONE);
        assertThat(outcome(wire, next("g", "m", epoch))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void consumersDoNotJoinWorkersNorWorkersConsumers() {
        wire.join(GroupWire.joinRequest("workers").setProtocolType("connect"));
        assertThat(outcome(wire, consumerJoin("workers"))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        wire.heartbeat(consumerJoin("consumers"));
        assertThat(
                        error(
                                wire.join(
                                                GroupWire.joinRequest("consumers")
                                                        .setProtocolType("connect"))
                                        .errorCode()))
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void describesTheProtocolOfEachMemberInAMixedGroup() {
        wire.heartbeat(consumerJoin("g"));
        String classic = wire.join(GroupWire.joinRequest("g")).memberId();
        assertThat(describe(wire, "g", 1).members())
                .extracting(member -> member.memberId() + ":" + member.memberType())
                .containsExactly("m:1", classic + ":0");
    }

    @Test
    void beforeTheUpgradeAMemberNeedsItsGroupItsTopicsAndThePrefixOfItsPattern() {
        node.metadataVersion(FeatureLevel.METADATA_SCALE);
        assertThat(outcome(ann, consumerJoin("g"))).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        policy.allow("ann", AclOperation.READ, Resource.group("g"));
        assertThat(outcome(ann, consumerJoin("g"))).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        policy.allow("ann", AclOperation.READ, Resource.topic("a"));
        int epoch = ann.heartbeat(consumerJoin("g")).memberEpoch();
        assertThat(outcome(ann, next("g", "m", epoch))).isEqualTo(Errors.NONE);
        assertThat(outcome(ann, next("g", "m", epoch).setSubscribedTopicRegex(".*")))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        policy.revoke("ann", AclOperation.READ, Resource.group("g"));
        assertThat(outcome(ann, next("g", "m", epoch)))
                .isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @TestFactory
    Stream<DynamicTest> describesAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                (version, group) -> {
                    wire.heartbeat(
                            consumerJoin(group)
                                    .setSubscribedTopicRegex("b.*")
                                    .setServerAssignor("range"));
                    ConsumerGroupDescribeResponseData.DescribedGroup described =
                            describe(wire, group, version);
                    assertThat(described.groupState()).isEqualTo("Stable");
                    assertThat(described.assignorName()).isEqualTo("range");
                    assertThat(described.authorizedOperations()).isPositive();
                    ConsumerGroupDescribeResponseData.Member member = described.members().get(0);
                    assertThat(member.clientHost()).isEqualTo("/10.0.0.7");
                    assertThat(member.subscribedTopicRegex()).isEqualTo("b.*");
                    assertThat(member.assignment()).isEqualTo(member.targetAssignment());
                    assertThat(member.assignment().topicPartitions())
                            .extracting(topic -> topic.topicName() + topic.partitions())
                            .containsExactly("a[0, 1]", "b[0, 1]");

                    wire.stable(group + "-classic");
                    assertThat(error(describe(wire, group + "-classic", version).errorCode()))
                            .isEqualTo(Errors.GROUP_ID_NOT_FOUND);
                    assertThat(error(describe(ann, group, version).errorCode()))
                            .isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
                    assertThat(error(describe(elsewhere, group, version).errorCode()))
                            .isEqualTo(Errors.NOT_COORDINATOR);
                });
    }

    private static ConsumerGroupDescribeResponseData.DescribedGroup describe(
            GroupWire from, String group, int version) {
        ConsumerGroupDescribeRequestData request =
                new ConsumerGroupDescribeRequestData()
                        .setGroupIds(List.of(group))
                        .setIncludeAuthorizedOperations(true);
        return from.call(request, version, ConsumerGroupDescribeResponseData.class).groups().get(0);
    }
}
