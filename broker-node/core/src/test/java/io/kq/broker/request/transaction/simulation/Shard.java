package io.kq.broker.request.transaction.simulation;

import io.kq.metadata.codec.ShardCodec;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.CoordinatorPorts;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.AppliedEntry;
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
 * were reported as failed. A deposed leader serves its old state for a while, and its successor may
 * start from a snapshot. Entries and snapshots pass through the real codec.
 */
final class Shard {

    private final World world;
    private final TransactionEnvironment environment;
    private final GroupDecisions decisions =
            new GroupDecisions(() -> TopicIndex.EMPTY, () -> Long.MAX_VALUE / 2);
    private Leader leader;
    private Leader previous;

    Shard(World world, TransactionEnvironment environment, List<ShardRecord> initial) {
        this.world = world;
        this.environment = environment;
        this.leader = new Leader(1, ShardImage.EMPTY.with(initial));
        this.previous = leader;
    }

    /** The coordinator that a request reaches. */
    CoordinatorLoop coordinator() {
        if (!previous.steppedDown && !previous.equals(leader) && world.chance(40)) {
            world.history.saw("a request to a deposed coordinator");
            return previous.coordinator;
        }
        return leader.coordinator;
    }

    ShardImage image() {
        return leader.image;
    }

    void failOver() {
        if (image().transactions().byId().values().stream()
                .anyMatch(one -> one.state().isCompleting())) {
            world.history.saw("a failover while markers are written");
        }
        previous = leader;
        leader = new Leader(previous.term + 1, world.chance(50) ? fromSnapshot(image()) : image());
        world.within(1_500, previous::stepDown);
    }

    private ShardImage fromSnapshot(ShardImage image) {
        List<ShardRecord> records = recoded(new ShardBatch(0, 0, 0, image.records())).records();
        ShardImage restored =
                ShardImage.restored(
                        image.index(), image.term(), image.lastBatchSequence(), records);
        world.history.check(restored.equals(image), "M5: a snapshot changed the state");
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
            CoordinatorPorts ports =
                    new CoordinatorPorts(
                            world.loop,
                            world.clock,
                            this::append,
                            () -> image,
                            () -> steppedDown ? OptionalLong.empty() : OptionalLong.of(term),
                            () -> true,
                            decisions,
                            Duration.ofSeconds(2),
                            Optional.empty());
            this.coordinator = new CoordinatorLoop(0, ports, environment);
            coordinator.onLeaderReady(term);
        }

        void stepDown() {
            steppedDown = true;
            coordinator.onNotLeader();
        }

        private CompletableFuture<AppliedEntry> append(ShardBatch batch) {
            CompletableFuture<AppliedEntry> applied = new CompletableFuture<>();
            if (world.fault(1)) {
                world.within(50, () -> applied.completeExceptionally(new IOException("lost")));
                if (world.chance(50)) {
                    world.within(400, () -> commit(batch, applied));
                }
            } else {
                world.within(world.fault(1) ? 1_000 : 15, () -> commit(batch, applied));
            }
            return applied;
        }

        private void commit(ShardBatch batch, CompletableFuture<AppliedEntry> applied) {
            if (leader.term == term) {
                boolean ignored = image.ignores(batch, term);
                image = image.after(recoded(batch), image.index() + 1, term);
                applied.complete(new AppliedEntry(image.index(), term, ignored));
            }
        }
    }
}
