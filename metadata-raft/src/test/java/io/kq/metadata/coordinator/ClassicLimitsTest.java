package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.ClassicClient.A0;
import static io.kq.metadata.coordinator.ClassicClient.SESSION;
import static io.kq.metadata.coordinator.ClassicClient.TICKS;
import static io.kq.metadata.coordinator.ClassicClient.bytes;
import static io.kq.metadata.coordinator.ClassicClient.done;
import static io.kq.metadata.coordinator.ClassicClient.failure;
import static io.kq.metadata.coordinator.ClassicClient.group;
import static io.kq.metadata.coordinator.ClassicClient.stabilize;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.JoinRequest.Settings;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules 11 and 12 of classic groups: a request over a limit is rejected and changes nothing. */
class ClassicLimitsTest {

    private final SimulatedShard shard = new SimulatedShard();
    private final ClassicClient a = new ClassicClient(shard, "a");
    private final ClassicClient b = new ClassicClient(shard, "b");
    private final ClassicClient c = new ClassicClient(shard, "c");

    private static OpaqueBytes sized(long bytes) {
        return OpaqueBytes.of(new byte[Math.toIntExact(bytes)]);
    }

    @Test
    void aFullGroupRejectsNewMembersButNotARestartedStaticOne() {
        ClassicClient first = ClassicClient.ofInstance(shard, "s1", "s");
        ClassicClient restarted = ClassicClient.ofInstance(shard, "s2", "s");
        stabilize(a, first);
        c.settings = new Settings(Duration.ZERO, 2);
        restarted.settings = c.settings;

        assertThat(c.join().response().error()).isEqualTo(GroupError.GROUP_MAX_SIZE_REACHED);
        assertThat(restarted.join().response().error()).isEqualTo(GroupError.NONE);
        assertThat(a.heartbeat()).isEqualTo(GroupError.NONE);
    }

    @Test
    void aLoweredSizeLimitRemovesTheLastMemberToRejoin() {
        stabilize(a, b, c);
        for (ClassicClient client : List.of(a, b, c)) {
            client.settings = new Settings(Duration.ZERO, 2);
            client.join();
        }

        assertThat(c.response().error()).isEqualTo(GroupError.GROUP_MAX_SIZE_REACHED);
        assertThat(a.response().members()).hasSize(2);
    }

    @Test
    void metadataOrAssignmentsTooLargeForALogEntryAreRejected() {
        a.join();
        ClassicGroup before = group(shard);
        b.protocols = List.of(new Protocol("range", sized(ShardBatchBuilder.BYTES_MAX)));

        assertThat(failure(b.join().joined).code()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(failure(a.sync(Map.of("a", sized(ShardBatchBuilder.BYTES_MAX)), "")).code())
                .isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);

        assertThat(group(shard)).isEqualTo(before);
        assertThat(done(a.sync(a)).assignment()).isEqualTo(bytes("for a"));
    }

    @Test
    void joinsThatDoNotFitOneEntryTogetherAreWrittenInTheNext() {
        shard.stalls();
        a.join();
        b.protocols = List.of(new Protocol("range", sized(400 << 10)));
        c.protocols = List.of(new Protocol("range", sized(1_400 << 10)));
        b.join();
        c.join();
        shard.answers();

        assertThat(a.join().response().members()).hasSize(3);
        assertThat(c.response().generation()).isEqualTo(2);
    }

    @Test
    void atTheMemoryLimitMembersCanRebalanceAndLeaveButNoneIsAdded() {
        stabilize(a);
        shard.offsetBytesMax = shard.image.groupBytes() * 2;

        assertThat(failure(b.join().joined).code()).isEqualTo(ErrorCode.LIMIT_EXCEEDED);
        a.protocols = List.of(new Protocol("range", sized(100)));
        assertThat(done(a.join().sync(a)).error()).isEqualTo(GroupError.NONE);

        a.protocols = List.of(new Protocol("range", sized(10_000)));
        assertThat(a.join().response().error()).isEqualTo(GroupError.NONE);
        a.protocols = List.of(new Protocol("range", sized(20_000)));
        assertThat(failure(a.join().joined).code())
                .as("the reserve is used up")
                .isEqualTo(ErrorCode.LIMIT_EXCEEDED);
        assertThat(a.leave()).isEqualTo(GroupError.NONE);
    }

    @Test
    void atTheOffsetLimitOnlyNewPartitionsAreRejected() {
        stabilize(a);
        assertThat(a.commit(1)).isEqualTo(GroupError.NONE);
        shard.offsetBytesMax = shard.image.offsetBytes();
        TopicIdPartition other = new TopicIdPartition(SimulatedShard.A, 1);

        CompletableFuture<CommitOutcome> again = a.sendCommit(A0, 2);
        CompletableFuture<CommitOutcome> more = a.sendCommit(other, 2);
        shard.loop.runDue();

        assertThat(done(again).rejected()).isEmpty();
        assertThat(done(more).rejected()).containsOnlyKeys(other);
        assertThat(shard.image.groupOrEmpty("g").offsets()).containsOnlyKeys(A0);
    }

    @Test
    void withTooManyPendingIdsAMemberJoinsDirectly() {
        for (int i = 0; i < ClassicGroups.PENDING_MAX; i++) {
            ClassicClient client = new ClassicClient(shard, "pending" + i);
            client.version = 4;
            assertThat(client.join().response().error()).isEqualTo(GroupError.MEMBER_ID_REQUIRED);
        }
        a.version = 4;
        assertThat(a.join().response().error()).isEqualTo(GroupError.NONE);

        shard.pass(SESSION.plus(TICKS));
        b.version = 4;
        assertThat(b.join().response().error()).isEqualTo(GroupError.MEMBER_ID_REQUIRED);
    }

    @Test
    void membersWhoseRemovalsExceedOneEntryAllExpire() {
        String longName = "\u20ac".repeat(1_000);
        for (int i = 0; i < 600; i++) {
            ClassicClient client = new ClassicClient(shard, longName + i);
            client.settings = new Settings(Duration.ofSeconds(1), 1_000);
            client.join();
        }
        shard.pass(Duration.ofSeconds(2));
        assertThat(group(shard).memberCount()).isEqualTo(600);

        shard.pass(SESSION);
        assertThat(group(shard).state()).isEqualTo(State.EMPTY);
    }
}
