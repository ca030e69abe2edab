package io.kq.broker.kafka.group;

import static io.kq.broker.kafka.group.GroupWire.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.kafka.shaded.common.message.DeleteGroupsRequestData;
import io.kq.kafka.shaded.common.message.DeleteGroupsResponseData;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeGroupsResponseData;
import io.kq.kafka.shaded.common.message.ListGroupsRequestData;
import io.kq.kafka.shaded.common.message.ListGroupsResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.acl.AclOperation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** DescribeGroups, ListGroups and DeleteGroups at every version, over each type of group. */
class GroupAdminApisTest {

    private final InMemoryGroups node = new InMemoryGroups();
    private final GroupRequests groups = node.requests();
    private final TestPolicy policy = new TestPolicy();
    private final GroupWire wire = new GroupWire(groups, policy.context(TestPolicy.ROOT));
    private final GroupWire ann = new GroupWire(groups, policy.context("ann"));
    private final GroupWire elsewhere =
            new GroupWire(node.requestsOn(1), policy.context(TestPolicy.ROOT));

    @BeforeEach
    void createGroups() {
        wire.stable("classic");
        wire.join(GroupWire.joinRequest("connect").setProtocolType("connect"));
        wire.heartbeat(GroupWire.consumerJoin("consumer"));
        wire.commit("offsets", "a", 1);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @TestFactory
    Stream<DynamicTest> describesAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.DESCRIBE_GROUPS,
                (version, _) -> {
                    DescribeGroupsRequestData request =
                            new DescribeGroupsRequestData()
                                    .setGroups(
                                            List.of(
                                                    "classic",
                                                    "connect",
                                                    "consumer",
                                                    "offsets",
                                                    "missing"))
                                    .setIncludeAuthorizedOperations(version >= 3);
                    Function<GroupWire, List<DescribeGroupsResponseData.DescribedGroup>> describe =
                            from ->
                                    from.call(request, version, DescribeGroupsResponseData.class)
                                            .groups();
                    List<DescribeGroupsResponseData.DescribedGroup> found = describe.apply(wire);
                    String dead = (version >= 6 ? "GROUP_ID_NOT_FOUND" : "NONE") + " Dead  ";
                    assertThat(found)
                            .extracting(one ->
                                    String.join(
                                            " ",
                                            error(one.errorCode()).name(),
                                            one.groupState(),
                                            one.protocolType(),
                                            one.protocolData()))
                            .containsExactly(
                                    "NONE Stable consumer range",
                                    "NONE CompletingRebalance connect ",
                                    version >= 6 ? dead : "NONE Stable consumer uniform",
                                    "NONE Empty  ",
                                    dead);
                    assertThat(found.get(0).authorizedOperations() > 0).isEqualTo(version >= 3);
                    assertThat(found.get(0).members().get(0).memberMetadata())
                            .isEqualTo(GroupWire.subscription("a"));
                    assertThat(found.get(0).members().get(0).memberAssignment())
                            .isEqualTo(GroupWire.ASSIGNMENT);
                    if (version < 6) {
                        ByteBuffer assignment =
                                ByteBuffer.wrap(found.get(2).members().get(0).memberAssignment());
                        assertThat(ConsumerProtocol.deserializeAssignment(assignment).partitions())
                                .hasToString("[a-0, a-1]");
                    }
                    assertThat(describe.apply(ann))
                            .extracting(one -> error(one.errorCode()))
                            .containsOnly(Errors.GROUP_AUTHORIZATION_FAILED);
                    assertThat(describe.apply(elsewhere))
                            .extracting(one -> error(one.errorCode()))
                            .containsOnly(Errors.NOT_COORDINATOR);
                });
    }

    @Test
    void describesMoreGroupsThanRunAtOnceInOrder() {
        List<String> ids = IntStream.range(0, 2_500).mapToObj(i -> "g" + i).toList();
        assertThat(
                        wire.call(
                                        new DescribeGroupsRequestData().setGroups(ids),
                                        5,
                                        DescribeGroupsResponseData.class)
                                .groups())
                .extracting(DescribeGroupsResponseData.DescribedGroup::groupId)
                .isEqualTo(ids);
    }

    @TestFactory
    Stream<DynamicTest> listsAtEveryVersion() {
        policy.allow("ann", AclOperation.READ, Resource.group("connect"));
        return wire.everyVersion(
                ApiKeys.LIST_GROUPS,
                (version, _) -> {
                    ListGroupsRequestData all = new ListGroupsRequestData();
                    assertThat(list(wire, all, version))
                            .containsExactly(
                                    "classic:consumer",
                                    "connect:connect",
                                    "consumer:consumer",
                                    "offsets:");
                    assertThat(list(ann, all, version)).containsExactly("connect:connect");
                    assertThat(list(elsewhere, all, version)).isEmpty();
                    if (version >= 4) {
                        assertThat(
                                        list(
                                                wire,
                                                all.setStatesFilter(List.of("STABLE", "Empty")),
                                                version))
                                .containsExactly(
                                        "classic:consumer", "consumer:consumer", "offsets:");
                    }
                    if (version >= 5) {
                        assertThat(list(wire, all.setTypesFilter(List.of("Classic")), version))
                                .containsExactly("classic:consumer", "offsets:");
                    }
                });
    }

    private static List<String> list(GroupWire from, ListGroupsRequestData request, int version) {
        ListGroupsResponseData response = from.call(request, version, ListGroupsResponseData.class);
        assertThat(error(response.errorCode())).isEqualTo(Errors.NONE);
        return response.groups().stream()
                .map(one -> one.groupId() + ":" + one.protocolType())
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> deletesAtEveryVersion() {
        return wire.everyVersion(
                ApiKeys.DELETE_GROUPS,
                (version, group) -> {
                    wire.commit(group, "a", 1);
                    DeleteGroupsRequestData request =
                            new DeleteGroupsRequestData()
                                    .setGroupsNames(
                                            List.of(
                                                    group,
                                                    "classic",
                                                    "consumer",
                                                    "missing",
                                                    group));
                    Function<GroupWire, List<Errors>> delete =
                            from ->
                                    from
                                            .call(request, version, DeleteGroupsResponseData.class)
                                            .results()
                                            .stream()
                                            .map(result -> error(result.errorCode()))
                                            .toList();
                    assertThat(delete.apply(ann)).containsOnly(Errors.GROUP_AUTHORIZATION_FAILED);
                    assertThat(delete.apply(elsewhere)).containsOnly(Errors.NOT_COORDINATOR);
                    assertThat(delete.apply(wire))
                            .containsExactly(
                                    Errors.NONE,
                                    Errors.NON_EMPTY_GROUP,
                                    Errors.NON_EMPTY_GROUP,
                                    Errors.GROUP_ID_NOT_FOUND);
                    assertThat(delete.apply(wire).get(0)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
                    var refused =
                            wire.call(request, version, DeleteGroupsResponseData.class)
                                    .results()
                                    .find("classic");
                    assertThat(refused.errorMessage() != null).isEqualTo(version >= 3);
                    assertThat(policy.auditLines())
                            .anyMatch(line ->
                                    line.contains("group:" + group)
                                            && line.contains("DELETE")
                                            && line.contains("\"OK\""));
                });
    }
}
