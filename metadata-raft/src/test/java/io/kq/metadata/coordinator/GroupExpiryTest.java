package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A running coordinator with ten groups of one offset each. */
class GroupExpiryTest {

    private static final int OFFSET_BYTES = 256;
    private static final Duration SWEEP = Duration.ofSeconds(31);

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private ShardImage image = ShardImage.EMPTY;
    private long offsetBytesMax = Long.MAX_VALUE;
    private long sharedBytesMax = Long.MAX_VALUE;
    private boolean evictsGroups;

    private final GroupDecisions decisions =
            new GroupDecisions(
                    () -> TopicIndex.EMPTY,
                    new ShardLimits(
                            () -> offsetBytesMax,
                            new StoreHeap(
                                    MemoryPlan.PROCESS,
                                    () -> sharedBytesMax - image.offsetBytes() - image.groupBytes(),
                                    0),
                            () -> evictsGroups,
                            () -> true),
                    () -> FeatureLevel.METADATA_LATEST);
    private final CoordinatorLoop coordinator =
            new CoordinatorLoop(
                    0,
                    new CoordinatorPorts(
                            loop,
                            clock,
                            this::append,
                            () -> image,
                            () -> OptionalLong.of(1),
                            () -> false,
                            decisions,
                            Duration.ofSeconds(2),
                            Optional.empty()));

    private CompletableFuture<AppliedEntry> append(ShardBatch batch) {
        image = image.after(batch, image.index() + 1, 1);
        return CompletableFuture.completedFuture(new AppliedEntry(image.index(), 1, false));
    }

    private void pass(Duration time) {
        clock.advance(time);
        loop.runDue();
    }

    @BeforeEach
    void fill() {
        coordinator.onLeaderReady(1);
        loop.runDue();
        for (int i = 0; i < 10; i++) {
            assertThat(commit("g" + i, "")).isCompleted();
            pass(Duration.ofSeconds(1));
        }
    }

    private CompletableFuture<Boolean> commit(String group, String metadata) {
        Map<TopicIdPartition, Commit> offset =
                Map.of(new TopicIdPartition(new UUID(0, 1), 0), new Commit(1, -1, metadata));
        CompletableFuture<Boolean> reply =
                coordinator.submit(decisions.setOffsets(group, offset, false));
        pass(Duration.ofMillis(50));
        return reply;
    }

    /** Makes the offsets large enough for their limit to be the only one that is reached. */
    private void reachTheOffsetLimit() {
        for (int i = 0; i < 10; i++) {
            assertThat(commit("g" + i, "x".repeat(4 * OFFSET_BYTES))).isCompleted();
        }
        offsetBytesMax = image.offsetBytes();
        assertThat(commit("new", "")).isCompletedExceptionally();
    }

    private void idle(Duration time) {
        pass(time);
        pass(SWEEP);
    }

    @Test
    void aFullShardMakesRoomOnlyAfterSevenDays() {
        evictsGroups = true;
        reachTheOffsetLimit();

        idle(Duration.ofDays(7).minusMinutes(2));
        assertThat(image.groups()).hasSize(10);
        assertThat(commit("g0", "x".repeat(4 * OFFSET_BYTES))).isCompleted();
        idle(Duration.ofMinutes(2));

        assertThat(image.groups()).hasSize(9).doesNotContainKey("g1");
        assertThat(commit("new", "")).isCompleted();
    }

    @Test
    void nothingIsEvictedUnlessTheSettingIsOn() {
        reachTheOffsetLimit();

        idle(Duration.ofDays(30));

        assertThat(image.groups()).hasSize(10);
    }

    @Test
    void aFullSharedHeapRejectsOnlyGrowthAndEvictsToo() {
        evictsGroups = true;
        offsetBytesMax = 100L * OFFSET_BYTES;
        sharedBytesMax = image.offsetBytes() + image.groupBytes();

        assertThat(commit("new", "")).isCompletedExceptionally();
        assertThat(commit("g9", "")).isCompleted();
        idle(Duration.ofDays(8));

        assertThat(image.groups()).doesNotContainKey("g0").containsKey("g9");
        assertThat(commit("new", "")).isCompleted();
    }
}
