package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.SampleMembers;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Rule 19: no record of a partition is passed over that was made since the group looked. */
class TopicsMadeMeanwhileTest {

    private static final UUID A = new UUID(0, 1);
    private static final UUID B = new UUID(0, 2);
    private static final MemberInfo WANTS_A = SampleMembers.of("", Set.of("a"));

    private final Map<String, Topic> topics = new TreeMap<>(Map.of("a", new Topic(A, 2)));
    private final GroupDecisions decisions =
            new GroupDecisions(() -> TopicIndex.of(topics).with(this.acls), () -> Long.MAX_VALUE);
    private AclRules acls = AclRules.NONE;
    private ShardImage image = ShardImage.EMPTY;
    private long nowMillis = 77;

    private void turn(Consumer<ShardBatchBuilder> what) {
        AssignmentPacing pacing =
                new AssignmentPacing(image, new MemberSessions(image, 0), new ManualClock());
        ShardBatchBuilder batch =
                new ShardBatchBuilder(image, decisions, pacing, new ManualClock(), nowMillis);
        what.accept(batch);
        batch.decideChanges();
        image = image.with(batch.records());
        batch.answer();
    }

    private void join(String member, MemberInfo wants) {
        turn(batch ->
                batch.add(
                        decisions.join(new Membership("g", member, false, wants)),
                        new CompletableFuture<>()));
    }

    private void leave(String member) {
        turn(batch ->
                batch.add(decisions.leave("g", Set.of(member), "left"), new CompletableFuture<>()));
    }

    /** As the coordinator does when it is told of a topic. */
    private void topic(String name, UUID id, int partitions) {
        Topic topic = new Topic(id, partitions);
        topics.put(name, topic);
        tell(TopicIndex.of(Map.of(name, topic)), Set.of());
    }

    private void tell(TopicIndex changed, Set<UUID> removed) {
        TopicSweep.changed(image, changed, removed)
                .forEach(group ->
                        turn(batch ->
                                batch.add(
                                        decisions.topicsChanged(group.groupId(), group.gone()),
                                        new CompletableFuture<>())));
    }

    private GroupImage group() {
        return image.group("g").orElseThrow();
    }

    private Set<TopicIdPartition> begun() {
        for (CommittedOffset offset : group().offsets().values()) {
            assertThat(offset.offset()).isZero();
        }
        return group().offsets().keySet();
    }

    private static TopicIdPartition of(UUID topic, int partition) {
        return new TopicIdPartition(topic, partition);
    }

    @Test
    void addedPartitionsStartAtOffsetZero() {
        join("m", WANTS_A);
        assertThat(begun()).as("the member says where it begins").isEmpty();
        topic("a", A, 3);
        assertThat(begun()).containsExactly(of(A, 2));
        leave("m");
        topic("a", A, 4);
        assertThat(begun()).as("without members").containsExactlyInAnyOrder(of(A, 2), of(A, 3));
    }

    /** Nobody coordinated when it happened. */
    @Test
    void nextJoinFindsPartitionsThatTheCoordinatorMissed() {
        join("m", WANTS_A);
        leave("m");
        topics.put("a", new Topic(A, 3));
        join("n", WANTS_A);
        assertThat(begun()).containsExactly(of(A, 2));
    }

    @Test
    void topicsCreatedAfterTheSubscriptionStartAtOffsetZero() {
        join("m", SampleMembers.of("", Set.of("named"), "new-.*"));
        leave("m");
        topic("new-1", A, 1);
        topic("named", B, 1);
        topic("other", new UUID(0, 3), 1);
        assertThat(begun()).containsExactlyInAnyOrder(of(A, 0), of(B, 0));
    }

    @Test
    void aTopicThatIsSubscribedToForTheFirstTimeIsNotNew() {
        join("m", WANTS_A);
        topic("b", B, 2);
        join("n", SampleMembers.of("", Set.of("a", "b")));
        assertThat(begun()).isEmpty();
    }

    @Test
    void partitionsAddedWhileUnsubscribedStartAtOffsetZero() {
        topics.put("b", new Topic(B, 1));
        join("m", WANTS_A);
        leave("m");
        join("n", SampleMembers.of("", Set.of("b")));
        topic("a", A, 3);
        join("n", SampleMembers.of("", Set.of("a", "b")));
        assertThat(begun()).containsExactly(of(A, 2));
    }

    /** One that is there reads something else: it knows nothing of what the other waited for. */
    @Test
    void groupRemembersTheSubscriptionOfAMemberThatLeft() {
        join("stays", WANTS_A);
        join("m", SampleMembers.of("", Set.of("named"), "new-.*"));
        leave("m");
        topic("new-1", B, 1);
        topic("named", new UUID(0, 3), 1);
        assertThat(begun()).hasSize(2);
        leave("stays");
        topic("new-2", new UUID(0, 4), 1);
        assertThat(begun()).hasSize(3);
    }

    @Test
    void recreatedTopicCountsAsNew() {
        join("m", WANTS_A);
        leave("m");
        topic("a", B, 1);
        assertThat(begun()).containsExactly(of(B, 0));
    }

    /** Names that come and go for years take no more room than this. */
    @Test
    void onlyTheLatestNamesAreRemembered() {
        join("stays", WANTS_A);
        for (int i = 0; i < 1_100; i++) {
            join("m", SampleMembers.of("", Set.of("t" + i)));
        }
        assertThat(group().topics().names())
                .hasSize(1_000)
                .contains("a", "t1099")
                .doesNotContain("t0");
    }

    @Test
    void settingOffsetsMakesTheGroupRememberTheTopic() {
        turn(batch ->
                batch.add(
                        decisions.setOffsets("g", Map.of(of(A, 0), new Commit(0, -1, "")), false),
                        new CompletableFuture<>()));
        topic("a", A, 3);
        join("m", WANTS_A);
        assertThat(begun()).containsExactlyInAnyOrder(of(A, 0), of(A, 2));
        topic("a", B, 1);
        assertThat(begun()).contains(of(B, 0));
    }

    /** Rule 14. */
    @Test
    void aNewTopicDoesNotKeepAnAbandonedGroup() {
        join("m", WANTS_A);
        leave("m");
        nowMillis += 1_000;
        topic("a", A, 3);
        assertThat(begun()).hasSize(1);
        assertThat(group().isAbandoned(Duration.ofSeconds(1), nowMillis)).isTrue();
    }

    /** Rule 13. */
    @Test
    void deletedTopicIsForgotten() {
        join("m", WANTS_A);
        leave("m");
        topics.clear();
        tell(TopicIndex.EMPTY, Set.of(A));
        assertThat(group().topics().partitionCounts()).isEmpty();
    }

    private static AclBinding describing(String user, String topic) {
        return new AclBinding(
                ResourceType.TOPIC,
                topic,
                PatternType.LITERAL,
                new Principal(user),
                AclOperation.DESCRIBE,
                AclPermission.ALLOW);
    }

    private static MemberInfo everythingOf(String user) {
        MemberInfo plain = SampleMembers.of("", Set.of());
        return new MemberInfo(
                        "",
                        "",
                        "",
                        new MemberInfo.Subscription(Set.of(), ".*"),
                        plain.assignor(),
                        plain.timeouts())
                .with(Optional.of(new AclClient(new Principal(user), "10.0.0.7", false)));
    }

    @Test
    void aStoppedGroupStartsOnlyTheNewTopicsThatItsMemberMayDescribe() {
        acls = AclRules.of(List.of(describing("ann", "a"), describing("ann", "b")));
        join("m", everythingOf("ann"));
        leave("m");
        topic("b", B, 1);
        topic("hidden", new UUID(0, 3), 1);

        join("m", everythingOf("ann"));

        assertThat(image.groupOrEmpty("g").offsets().keySet())
                .containsExactly(new TopicIdPartition(B, 0));
    }

    @Test
    void aMemberLosesATopicThatOnlyAnotherOneMayStillDescribe() {
        acls = AclRules.of(List.of(describing("ann", "a"), describing("bob", "a")));
        join("ann", everythingOf("ann"));
        join("bob", everythingOf("bob"));
        assertThat(image.groupOrEmpty("g").consumerGroup().target().of("bob")).hasSize(1);

        acls = AclRules.of(List.of(describing("ann", "a")));
        assertThat(TopicSweep.aclsChanged(image)).hasSize(1);
        turn(batch -> batch.add(decisions.topicsChanged("g", Set.of()), new CompletableFuture<>()));

        assertThat(image.groupOrEmpty("g").consumerGroup().target().of("ann")).hasSize(2);
    }

    private void joinWithReset(String member, MemberInfo wants) {
        turn(batch ->
                batch.add(
                        decisions.join(new Membership("g", member, false, wants, true)),
                        new CompletableFuture<>()));
    }

    @Test
    void membersWithAResetPolicyGetNoOffsetsForNewPartitions() {
        MemberInfo wants = SampleMembers.of("", Set.of("a"), "new-.*");
        joinWithReset("m", wants);
        topic("a", A, 3);
        leave("m");
        topic("new-1", B, 1);
        joinWithReset("n", wants);
        assertThat(begun()).isEmpty();
    }

    @Test
    void theRuleHoldsForASharedGroupUntilSuchAMemberRestartsIt() {
        joinWithReset("kafka", WANTS_A);
        join("grpc", WANTS_A);
        joinWithReset("kafka-2", WANTS_A);
        topic("a", A, 3);
        assertThat(begun()).containsExactly(of(A, 2));

        Set.of("kafka", "grpc", "kafka-2").forEach(this::leave);
        joinWithReset("kafka", WANTS_A);
        topic("a", A, 4);
        assertThat(begun()).containsExactly(of(A, 2));
    }
}
