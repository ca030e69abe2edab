package io.kq.broker.request.group;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclOperation;
import io.kq.runtime.Clock;
import io.kq.runtime.Eventually;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Authorization, audit and routing of group operations, without any listener. */
class GroupRequestsTest {

    private static final NamedPartition A0 = new NamedPartition("a", 0);
    private static final NamedPartition B0 = new NamedPartition("b", 0);

    private final InMemoryGroups node = new InMemoryGroups();
    private final GroupRequests groups = node.requests();
    private final TestPolicy policy = new TestPolicy();
    private final RequestContext internal = RequestContext.internal("test", Clock.system());

    @AfterEach
    void close() {
        node.close();
    }

    private static PartitionOffset at(NamedPartition partition, long offset) {
        return new PartitionOffset(partition, Optional.empty(), offset, -1, "", 0);
    }

    private void create(String groupId) {
        groups.offsets().reset(internal, groupId, List.of(at(A0, 1), at(B0, 2)), false).join();
    }

    private static List<String> ids(List<ListedGroup> listed) {
        return listed.stream().map(ListedGroup::id).toList();
    }

    @Test
    void commitIsAuthorizedPerTopicAndAudited() {
        GroupOffsets.Requester outside =
                new GroupOffsets.Requester("g", new MemberIdentity("", ""), -1);
        List<PartitionOffset> offsets = List.of(at(A0, 5), at(B0, 6));
        assertThatThrownBy(
                        () -> groups.offsets().commitEach(policy.context("ann"), outside, offsets))
                .hasMessageContaining("may not READ group 'g'");

        policy.allow("ann", AclOperation.READ, Resource.group("g"))
                .allow("ann", AclOperation.READ, Resource.topic("a"));
        GroupOffsets.Outcome outcome =
                groups.offsets().commitEach(policy.context("ann"), outside, offsets).join();

        assertThat(outcome.rejected()).containsOnlyKeys(B0);
        assertThat(groups.offsets().fetch(internal, "g", List.of()).join())
                .extracting(PartitionOffset::partition)
                .containsExactly(A0);
        assertThat(policy.auditLines())
                .hasSize(3)
                .anyMatch(line -> line.contains("group:g") && line.contains("topic:a"));
    }

    @Test
    void oneRequestRemovesABoundedNumberOfMembers() {
        MemberIdentity absent = new MemberIdentity("", "absent");
        assertThat(
                        groups.classic()
                                .leave(internal, "g", Collections.nCopies(10_000, absent))
                                .join())
                .hasSize(10_000);
        assertThatThrownBy(() ->
                        groups.classic()
                                .leave(internal, "g", Collections.nCopies(10_001, absent))
                                .join())
                .hasMessageContaining("10001 members; the maximum is 10000");
    }

    @Test
    void readsHideTheTopicsThatTheCallerMayNotDescribe() {
        create("g");
        policy.allow("ann", AclOperation.DESCRIBE, Resource.group("g"))
                .allow("ann", AclOperation.DESCRIBE, Resource.topic("b"));
        RequestContext ann = policy.context("ann");
        assertThat(groups.admin().describe(ann, "g").join().offsets())
                .isEqualTo(groups.offsets().fetch(ann, "g", List.of()).join())
                .extracting(PartitionOffset::partition)
                .containsExactly(B0);
    }

    @Test
    void coordinatorWithStaleMetadataNeverReportsACommittedOffsetAsMissing() {
        MetadataImage stale = node.image();
        node.createTopic(new UUID(1, 3), "c");
        NamedPartition c0 = new NamedPartition("c", 0);
        GroupOffsets.Requester outside =
                new GroupOffsets.Requester("g", new MemberIdentity("", ""), -1);
        groups.offsets().commitEach(internal, outside, List.of(at(A0, 5), at(c0, 6))).join();
        GroupOffsets behind = node.requestsWith(stale).offsets();

        assertThatThrownBy(
                        () -> behind.fetchEach(internal, outside, Optional.of(Set.of(c0))).join())
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        why -> assertThat(why.code()).isEqualTo(ErrorCode.NOT_READY));
        assertThat(behind.fetchEach(internal, outside, Optional.of(Set.of(A0))).join().offsets())
                .extracting(PartitionOffset::offset)
                .containsExactly(5L);
    }

    @Test
    void pageNeverEndsAtAHiddenGroup() {
        List.of("g1", "g2", "g3", "g4", "g5").forEach(this::create);
        policy.allow("ann", AclOperation.DESCRIBE, Resource.group("g2"))
                .allow("ann", AclOperation.DESCRIBE, Resource.group("g4"));
        Function<String, GroupLists.Page> after =
                id ->
                        groups.lists()
                                .page(
                                        policy.context("ann"),
                                        Set.of(),
                                        new GroupLists.Query(
                                                id, 1, EnumSet.allOf(ConsumerGroup.State.class)))
                                .join();
        GroupLists.Page first = after.apply("");
        assertThat(ids(first.groups())).containsExactly("g2");
        assertThat(first.more()).isTrue();
        GroupLists.Page last = after.apply(first.lastId());
        assertThat(ids(last.groups())).containsExactly("g4");
        assertThat(last.more()).isFalse();
    }

    @Test
    void forwardsExceptForKafkaClients() {
        create("g");
        GroupAdmin other = node.requestsOn(1).admin();
        assertThat(other.describe(internal, "g").join().listing().coordinatorId()).isZero();
        assertThatThrownBy(() -> other.describe(policy.context(TestPolicy.ROOT), "g").join())
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        why -> assertThat(why.code()).isEqualTo(ErrorCode.NOT_COORDINATOR));
    }

    @Test
    void callToAFrozenCoordinatorMovesToItsSuccessor() {
        CompletableFuture<Integer> answeredBy =
                node.requestsOn(1)
                        .coordinators()
                        .call(
                                internal,
                                "g",
                                loop -> completedFuture(1),
                                (remote, target) ->
                                        target.nodeId() == 0
                                                ? new CompletableFuture<>()
                                                : completedFuture(target.nodeId()));
        assertThat(answeredBy).isNotDone();
        node.nameCoordinator(2);
        Eventually.eventually("the call is answered", Duration.ofSeconds(20), answeredBy::isDone);
        assertThat(answeredBy).isCompletedWithValue(2);
    }

    @Test
    void drainedOrFencedVoterIsStillTheCoordinator() {
        Coordinators other = node.requestsOn(2).coordinators();
        node.drain(0);
        assertThat(other.find(internal, "g").id()).isZero();
        node.fence(0);
        assertThat(other.find(internal, "g").id()).isZero();
    }

    @Test
    void lowestLiveBrokerListsTheGroupsOfAFencedCoordinator() {
        create("g");
        RequestContext kafka = policy.context(TestPolicy.ROOT);
        IntFunction<List<String>> own =
                id ->
                        ids(
                                node.requestsOn(id)
                                        .lists()
                                        .own(kafka, BrokerImage.CLIENT_LISTENER)
                                        .join());
        assertThat(ids(groups.lists().own(kafka, BrokerImage.CLIENT_LISTENER).join()))
                .containsExactly("g");
        assertThat(own.apply(1)).isEmpty();
        node.fence(0);
        assertThat(own.apply(1)).containsExactly("g");
        assertThat(own.apply(2)).isEmpty();
    }

    @Test
    void describeOnTheClusterListsAllGroups() {
        create("g");
        policy.allow("monitor", AclOperation.DESCRIBE, Resource.CLUSTER);

        assertThat(ids(groups.lists().own(policy.context("monitor"), "").join()))
                .containsExactly("g");
        assertThat(groups.lists().own(policy.context("other"), "").join()).isEmpty();
    }
}
