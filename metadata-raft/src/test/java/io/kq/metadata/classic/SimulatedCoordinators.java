package io.kq.metadata.classic;

import io.kq.metadata.codec.ShardCodec;
import io.kq.metadata.coordinator.ClassicCoordinator;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.CoordinatorPorts;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * The real coordinator on a simulated Raft log. Appends are slow, lost, or committed after they
 * were reported as failed. A deposed leader keeps serving its old state for a while, and its
 * successor may start from a snapshot. Entries and snapshots pass through the real codec.
 */
final class SimulatedCoordinators {

    private final SimulatedWorld world;
    private final ClassicHistory history;
    private final GroupDecisions decisions;

    /** A planted bug: a failover discards the last entry, although it was committed. */
    private final boolean losesLastEntry;

    private ShardImage previous = ShardImage.EMPTY;
    private Leader leader;

    SimulatedCoordinators(SimulatedWorld world, ClassicHistory history, boolean losesLastEntry) {
        this.world = world;
        this.history = history;
        this.losesLastEntry = losesLastEntry;
        this.decisions =
                new GroupDecisions(
                        () -> TopicIndex.EMPTY,
                        () -> Long.MAX_VALUE,
                        () -> FeatureLevel.METADATA_LATEST);
        this.leader = new Leader(1, ShardImage.EMPTY);
    }

    ClassicCoordinator current() {
        return leader.coordinator.classic();
    }

    ShardImage image() {
        return leader.image;
    }

    void failOver() {
        Leader old = leader;
        ShardImage image = losesLastEntry ? previous : old.image;
        leader = new Leader(old.term + 1, world.chance(50) ? fromSnapshot(image) : image);
        world.within(3_000, old::stepDown);
    }

    private ShardImage fromSnapshot(ShardImage image) {
        List<ShardRecord> records = recoded(new ShardBatch(0, 0, 0, image.records())).records();
        ShardImage restored =
                ShardImage.restored(
                        image.index(), image.term(), image.lastBatchSequence(), records);
        history.check(restored.equals(image), "a snapshot changed the state");
        return restored;
    }

    private static ShardBatch recoded(ShardBatch batch) {
        return ShardCodec.decode(ByteBuffer.wrap(ShardCodec.encode(batch)));
    }

    /** The leader of one Raft term. */
    private final class Leader {
        private final long term;
        private final CoordinatorLoop coordinator;
        private ShardImage image;
        private boolean steppedDown;

        Leader(long term, ShardImage start) {
            this.term = term;
            this.image = start;
            this.coordinator =
                    new CoordinatorLoop(
                            0,
                            new CoordinatorPorts(
                                    world.loop,
                                    world.clock,
                                    this::append,
                                    () -> image,
                                    () ->
                                            steppedDown
                                                    ? OptionalLong.empty()
                                                    : OptionalLong.of(term),
                                    () -> true,
                                    decisions,
                                    Duration.ofSeconds(2),
                                    Optional.empty()));
            coordinator.onLeaderReady(term);
        }

        void stepDown() {
            steppedDown = true;
            coordinator.onNotLeader();
        }

        private CompletableFuture<AppliedEntry> append(ShardBatch batch) {
            CompletableFuture<AppliedEntry> applied = new CompletableFuture<>();
            if (world.fault(2)) {
                world.within(50, () -> applied.completeExceptionally(new IOException("lost")));
                if (world.chance(50)) {
                    world.within(400, () -> commit(batch, applied));
                }
            } else {
                world.within(world.fault(1) ? 3_000 : 40, () -> commit(batch, applied));
            }
            return applied;
        }

        private void commit(ShardBatch batch, CompletableFuture<AppliedEntry> applied) {
            if (leader.term != term) {
                return;
            }
            boolean ignored = image.ignores(batch, term);
            if (!ignored) {
                history.committed(image, batch.records());
            }
            previous = image;
            image = image.after(recoded(batch), image.index() + 1, term);
            applied.complete(new AppliedEntry(image.index(), term, ignored));
        }
    }
}
