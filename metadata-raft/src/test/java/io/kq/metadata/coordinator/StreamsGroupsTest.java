package io.kq.metadata.coordinator;

import static io.kq.metadata.streams.SampleTopologies.COUNT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.heartbeat.HeartbeatReply;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.StreamsReply;
import io.kq.metadata.record.Capability;
import io.kq.metadata.streams.SampleTopologies;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicProblem;
import io.kq.metadata.streams.Topology;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsGroupsTest {
    private static final Topology COPY =
            SampleTopologies.of(SampleTopologies.reading("0", Set.of("a"), Set.of()));
    private static final TopicIdPartition A0 = new TopicIdPartition(SimulatedShard.A, 0);

    private final StreamsShard streams = new StreamsShard();
    private final SimulatedShard shard = streams.shard;
    private final StreamThread x = new StreamThread("x1", COUNT);
    private final StreamThread y = new StreamThread("y1", COUNT);

    @BeforeEach
    void createInternalTopics() {
        streams.create("keyed", 3);
        streams.create("counts", 3);
    }

    private static StreamsReply reply(StreamThread thread) {
        return requireNonNull(thread.lastReply);
    }

    private static RejectedException error(StreamThread thread) {
        return requireNonNull(thread.lastError);
    }

    private void leave(StreamThread thread) {
        thread.stop(MemberHeartbeat.LEAVE);
        streams.heartbeat(thread);
    }

    private <T> CompletableFuture<T> done(CompletableFuture<T> request) {
        shard.pass(Duration.ofMillis(20));
        assertThat(request).isDone();
        return request;
    }

    private GroupError commit(StreamThread thread, int epoch) {
        KafkaCommit commit =
                new KafkaCommit(
                        shard.decisions,
                        "g",
                        new MemberIdentity(thread.id, ""),
                        epoch,
                        Map.of(A0, new GroupDecisions.Commit(7, -1, "")));
        return done(shard.coordinator.submit(commit)).join().error();
    }

    private CompletableFuture<HeartbeatReply> consumerHeartbeat(int epoch) {
        MemberHeartbeat.Changes changes =
                new MemberHeartbeat.Changes(
                        Optional.of(Set.of("a")),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalInt.of(60_000));
        return done(
                streams.polling.heartbeat(
                        shard.coordinator,
                        new MemberHeartbeat(
                                "g",
                                "c",
                                epoch,
                                "",
                                new MemberHeartbeat.Client("c", "/"),
                                changes,
                                Optional.empty()),
                        new MemberTiming(60_000, 100, 1_000, 0)));
    }

    @Test
    void theFirstAssignmentWaitsForMoreMembers() {
        streams.initialDelayMillis = 3_000;
        streams.heartbeat(x);
        streams.heartbeat(y);
        assertThat(x.epoch).isPositive();
        assertThat(reply(y).awaitsFirstAssignment()).isTrue();
        assertThat(reply(y).tasks()).contains(Tasks.NONE);

        shard.pass(Duration.ofSeconds(3));
        streams.heartbeat(x);

        assertThat(reply(x).awaitsFirstAssignment()).isFalse();
        assertThat(reply(x).tasks().orElseThrow().active()).hasSize(3);
    }

    @Test
    void aStandbyBecomesActiveWithoutClosingItsState() {
        streams.standbys = 1;
        streams.settle(List.of(x, y));
        Set<Task> standby = y.running.standby();
        assertThat(standby).isNotEmpty();

        leave(x);
        streams.heartbeat(y);

        assertThat(reply(y).tasks().orElseThrow().active()).containsAll(standby);
    }

    @Test
    void aDeletedChangelogRevokesAllTasksAndReachesHealth() {
        streams.settle(List.of(x));
        shard.deletes("counts");
        streams.settle(List.of(x));
        assertThat(x.running).isEqualTo(Tasks.NONE);
        assertThat(reply(x).problem().map(TopicProblem::detail))
                .contains("Internal topics are missing: counts.");
        assertThat(done(shard.coordinator.activity()).join().notReady()).isZero();

        shard.pass(Duration.ofSeconds(15));
        streams.failOver();
        assertThat(done(shard.coordinator.activity()).join().notReady()).isOne();

        streams.create("counts", 3);
        streams.settle(List.of(x));
        assertThat(reply(x).problem()).isEmpty();
        assertThat(x.running.active()).hasSize(6);
        assertThat(done(shard.coordinator.activity()).join().notReady()).isZero();
    }

    @Test
    void theClientGetsKafkasTimeToSeeASourceTopicAppear() {
        shard.deletes("b");
        streams.heartbeat(x);
        assertThat(reply(x).intervalMillis()).isEqualTo(5_000);
    }

    @Test
    void onlyAnEmptyGroupAcceptsAnotherTopologyAndItKeepsItsOffsets() {
        streams.settle(List.of(x));
        assertThat(commit(x, x.epoch)).isEqualTo(GroupError.NONE);
        y.topology = COPY;
        streams.heartbeat(y);
        assertThat(error(y)).hasMessageContaining("with another topology");

        leave(x);
        streams.settle(List.of(y));

        assertThat(y.running.active()).containsExactly(new Task("0", 0), new Task("0", 1));
        assertThat(shard.image.groupOrEmpty("g").offsets()).containsOnlyKeys(A0);
    }

    @Test
    void consumersAndStreamThreadsTakeTurnsButNeverShareAGroup() {
        streams.settle(List.of(x));
        assertThat(consumerHeartbeat(MemberHeartbeat.JOIN).handle((reply, why) -> why).join())
                .hasMessageContaining("group.protocol=streams");

        leave(x);
        assertThat(consumerHeartbeat(MemberHeartbeat.JOIN).join().assignment().orElseThrow())
                .hasSize(2);
        streams.failOver();
        assertThat(streams.group().streams()).isEmpty();
        streams.heartbeat(x);
        assertThat(error(x).code()).isEqualTo(ErrorCode.GROUP_NOT_FOUND);

        consumerHeartbeat(MemberHeartbeat.LEAVE).join();
        streams.settle(List.of(x));
        assertThat(x.running.active()).hasSize(6);
    }

    @Test
    void aShutdownRequestOutlivesItsMemberAndAFailoverButNotTheLastMember() {
        streams.settle(List.of(x, y));
        x.requestsShutdown = true;
        leave(x);
        streams.failOver();
        streams.settle(List.of(y));
        assertThat(reply(y).shutdownRequester()).isEqualTo("x1");

        leave(y);
        streams.settle(List.of(y));
        assertThat(reply(y).shutdownRequester()).isEmpty();
    }

    @Test
    void aStaticMemberReturnsToItsTasks() {
        x.instanceId = "first";
        streams.settle(List.of(x, y));
        Tasks ofX = x.running;
        Tasks ofY = y.running;
        x.stop(MemberHeartbeat.LEAVE_STATIC);
        streams.heartbeat(x);

        StreamThread successor = new StreamThread("z1", COUNT);
        successor.instanceId = "first";
        streams.settle(List.of(successor, y));

        assertThat(List.of(successor.running, y.running)).containsExactly(ofX, ofY);
    }

    @Test
    void aFormerOwnerCannotCommitInItsOldEpoch() {
        streams.settle(List.of(x));
        int oldEpoch = x.epoch;
        shard.deletes("counts");
        streams.settle(List.of(x));
        assertThat(commit(x, oldEpoch)).isEqualTo(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void nothingIsWrittenThatAnOlderNodeCannotRead() {
        shard.metadataVersion = Capability.STREAMS_GROUPS.level() - 1;
        streams.heartbeat(x);
        assertThat(error(x).code()).isEqualTo(ErrorCode.UPGRADE_NEEDED);
        assertThat(shard.image.groups()).isEmpty();
    }
}
