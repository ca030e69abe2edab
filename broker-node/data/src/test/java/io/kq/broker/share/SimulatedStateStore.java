package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.share.state.StateLane;
import io.kq.broker.share.state.StatePartition;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Clock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The real {@link StateLane} and {@link StatePartition}, with a simulated network between them and
 * a simulated replicated log whose leader changes.
 */
final class SimulatedStateStore {

    private final ManualEventLoop loop;
    private final Clock clock;
    private final RandomSource random;
    private final PlantedBug bug;
    private final List<ByteBuffer> log = new ArrayList<>();
    private int committedCount;
    private int leaderEpoch;
    private StatePartition leader;
    private StatePartition formerLeader;
    private boolean faulty = true;

    SimulatedStateStore(ManualEventLoop loop, Clock clock, RandomSource random, PlantedBug bug) {
        this.loop = loop;
        this.clock = clock;
        this.random = random;
        this.bug = bug;
        this.leader = elect();
        this.formerLeader = leader;
    }

    private StatePartition elect() {
        StoreBudget memory =
                new StoreBudget(Store.SHARE_STATES, 1 << 20, StoreHeap.UNLIMITED, clock);
        return new StatePartition(new EpochLog(++leaderEpoch), topic -> true, memory, clock);
    }

    /** The new leader has what was committed, and perhaps more. The old one does not know. */
    void failOver() {
        log.subList(committedCount + random.nextInt(log.size() - committedCount + 1), log.size())
                .clear();
        formerLeader = leader;
        leader = elect();
    }

    void heal() {
        faulty = false;
    }

    /** The store as one more node sees it. */
    ShareStates connect() {
        return new StateLane(this::call);
    }

    private CompletableFuture<List<StateCommand.Result>> call(List<StateCommand> commands) {
        CompletableFuture<List<StateCommand.Result>> response = new CompletableFuture<>();
        int fault = faulty ? random.nextInt(40) : -1;
        after(100, () -> response.completeExceptionally(unknown()));
        // A request that is delayed beyond its timeout is overtaken by its retry.
        after(
                fault == 0 ? 150 + random.nextInt(300) : random.nextInt(4),
                () -> {
                    StatePartition target = fault == 1 ? formerLeader : leader;
                    var _ =
                            target.apply(withBug(target, commands))
                                    .thenAccept(results ->
                                            after(
                                                    fault == 2 ? 200 : random.nextInt(4),
                                                    () -> response.complete(results)));
                });
        return response;
    }

    private List<StateCommand> withBug(StatePartition target, List<StateCommand> commands) {
        StateCommand command = commands.get(0);
        StoredState stored = target.states().join().getOrDefault(command.key(), StoredState.NONE);
        StateOwner sent = command.state().owner();
        boolean dropsBases = bug == PlantedBug.STORE_DROPS_BASES;
        if ((dropsBases || bug == PlantedBug.STORE_DROPS_CHANGED_PAGES)
                && command.kind() == StateCommand.Kind.WRITE) {
            Map<Integer, byte[]> pages = new TreeMap<>(command.state().pages());
            pages.keySet().removeIf(id -> (id == StoredState.BASE_PAGE) == dropsBases);
            return List.of(
                    StateCommand.write(command.key(), sent, command.state().snapshot(), pages));
        }
        boolean bypasses =
                bug == PlantedBug.STORE_DOES_NOT_FENCE
                        || (bug == PlantedBug.STORE_TAKES_OVERTAKEN_WRITE
                                && sent.generation() == stored.owner().generation());
        if (!bypasses || command.kind() != StateCommand.Kind.WRITE || stored.owner().admits(sent)) {
            return commands;
        }
        StateOwner current = stored.owner().at(stored.owner().sequence() + 1);
        return List.of(
                StateCommand.write(
                        command.key(),
                        current,
                        command.state().snapshot(),
                        command.state().pages()));
    }

    private void after(int millis, Runnable task) {
        loop.schedule(Duration.ofMillis(millis), task);
    }

    private static RejectedException unknown() {
        return new RejectedException(ErrorCode.UNREACHABLE, "no response").indefinite();
    }

    private final class EpochLog implements StatePartition.Log {

        private final int epoch;

        EpochLog(int epoch) {
            this.epoch = epoch;
        }

        @Override
        public void replay(BiConsumer<byte[], byte @Nullable []> target) {
            for (ByteBuffer batch : log) {
                RecordReader.readAll(batch, 1 << 20)
                        .forEach(one -> target.accept(requireNonNull(one.key()), one.value()));
            }
        }

        @Override
        public CompletableFuture<Void> append(RecordBatchBuilder records) {
            CompletableFuture<Void> committed = new CompletableFuture<>();
            if (epoch == leaderEpoch) {
                log.add(records.build(CompressionCodec.NONE));
            }
            int count = log.size();
            after(
                    random.nextInt(30),
                    () -> {
                        if (epoch == leaderEpoch) {
                            committedCount = Math.max(committedCount, count);
                            committed.complete(null);
                        }
                    });
            return bug == PlantedBug.STORE_ANSWERS_BEFORE_COMMIT
                    ? completedFuture(null)
                    : committed;
        }
    }
}
