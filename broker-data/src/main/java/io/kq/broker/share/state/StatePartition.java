package io.kq.broker.share.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.StateCodec;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.StateCommand.Result;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import io.kq.runtime.SerialExecutor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One partition of the state topic at its leader, during one leader epoch. Its memory equals the
 * whole log, including what is not committed yet. A claim or write succeeds only when its own
 * record is committed, so a leader that was replaced confirms nothing. Any thread; never blocks.
 */
public final class StatePartition {

    /** A request or response ends with the snapshot that exceeds this. */
    static final int CALL_BYTES = 1 << 20;

    /** The heap of a state, without its snapshot and its group's name. */
    private static final int STATE_BYTES = 256;

    /** The partition's log. */
    public interface Log {

        /** Passes on every record's key and value. Blocking. */
        void replay(BiConsumer<byte[], byte @Nullable []> target);

        /**
         * Appends the records as one batch, and completes when it is committed.
         *
         * @throws RejectedException definite if nothing was appended
         */
        CompletableFuture<Void> append(RecordBatchBuilder records);
    }

    private final Log log;
    private final Predicate<UUID> topicExists;
    private final StoreBudget memory;
    private final Clock clock;

    /** Owns the fields below. */
    private final Executor serial = new SerialExecutor();

    private final Map<ShareKey, StoredState> states = new HashMap<>();
    private long heldBytes;
    private volatile boolean closed;

    /** Reads the log. Blocking. */
    public StatePartition(Log log, Predicate<UUID> topicExists, StoreBudget memory, Clock clock) {
        this.log = log;
        this.topicExists = topicExists;
        this.memory = memory;
        this.clock = clock;
        Map<String, byte[]> newest = new HashMap<>();
        log.replay((key, value) -> newest.compute(new String(key, UTF_8), (same, old) -> value));
        Map<ShareKey, StoredState> loaded = new HashMap<>();
        newest.forEach((key, value) -> loaded.put(ShareKey.parse(key), StateCodec.state(value)));
        loaded.forEach(this::put);
    }

    /** Applies the first of the commands, at least one, and returns a result for each of those. */
    public CompletableFuture<List<Result>> apply(List<StateCommand> commands) {
        return completedFuture(commands).thenComposeAsync(this::applyNow, serial);
    }

    /** All states as they are now. */
    public CompletableFuture<Map<ShareKey, StoredState>> states() {
        return CompletableFuture.supplyAsync(() -> Map.copyOf(states), serial);
    }

    private CompletableFuture<List<Result>> applyNow(List<StateCommand> commands) {
        if (closed) {
            throw new RejectedException(ErrorCode.NOT_READY, "The share state is being reloaded.");
        }
        Map<ShareKey, StoredState> changes = new LinkedHashMap<>();
        List<Result> results = new ArrayList<>();
        for (int bytes = 0; results.size() < commands.size() && bytes < CALL_BYTES; ) {
            Result result = decide(commands.get(results.size()), changes);
            bytes += result.state().snapshot().length;
            results.add(result);
        }
        if (changes.isEmpty()) {
            return completedFuture(results);
        }
        CompletableFuture<Void> committed = append(changes);
        changes.forEach(this::put);
        return committed.thenApply(done -> results);
    }

    private Result decide(StateCommand command, Map<ShareKey, StoredState> changes) {
        ShareKey key = command.key();
        StoredState stored = changes.getOrDefault(key, states.getOrDefault(key, StoredState.NONE));
        StateOwner caller = command.state().owner();
        return switch (command.kind()) {
            case READ -> new Result(stored, null);
            case CLAIM -> claim(key, stored, caller, changes);
            case WRITE -> {
                if (!stored.owner().admits(caller)) {
                    yield fenced(stored);
                }
                changes.put(key, command.state());
                yield Result.DONE;
            }
            case DELETE -> {
                if (exists(stored) && stored.owner().stateEpoch() <= caller.stateEpoch()) {
                    changes.put(key, StoredState.NONE);
                }
                yield Result.DONE;
            }
        };
    }

    private Result claim(
            ShareKey key,
            StoredState stored,
            StateOwner caller,
            Map<ShareKey, StoredState> changes) {
        if (!stored.owner().yieldsTo(caller)) {
            return fenced(stored);
        }
        // Otherwise the clean-up could mistake a new topic for a deleted one.
        if (!topicExists.test(key.partition().topicId())) {
            return Result.failed(
                    new RejectedException(
                            ErrorCode.NOT_READY,
                            "The leader of the share state does not know the topic."));
        }
        if (!exists(stored) && memory.room() < STATE_BYTES) {
            return Result.failed(memory.exceeded());
        }
        StateOwner owner = stored.owner().claimedBy(caller);
        StoredState claimed =
                stored.owner().stateEpoch() == caller.stateEpoch()
                        ? new StoredState(owner, stored.snapshot())
                        : StoredState.of(owner);
        changes.put(key, claimed);
        return new Result(claimed, null);
    }

    private static Result fenced(StoredState stored) {
        return Result.failed(
                new RejectedException(
                        ErrorCode.FENCED_STATE_EPOCH,
                        "The share partition now has state epoch "
                                + stored.owner().stateEpoch()
                                + " and leader epoch "
                                + stored.owner().leaderEpoch()
                                + "."));
    }

    private CompletableFuture<Void> append(Map<ShareKey, StoredState> changes) {
        RecordBatchBuilder batch = new RecordBatchBuilder(STATE_BYTES);
        long now = clock.epochMillis();
        changes.forEach(
                (key, state) ->
                        batch.append(
                                now,
                                key.text().getBytes(UTF_8),
                                exists(state) ? StateCodec.bytes(state) : null));
        try {
            return log.append(batch);
        } catch (RejectedException rejection) {
            if (!rejection.definite()) {
                // The log may have the batch, which the memory does not.
                close();
            }
            throw rejection;
        }
    }

    private void put(ShareKey key, StoredState state) {
        StoredState old = exists(state) ? states.put(key, state) : states.remove(key);
        long growth = sizeOf(key, state) - (old == null ? 0 : sizeOf(key, old));
        heldBytes += growth;
        memory.add(growth);
    }

    private static long sizeOf(ShareKey key, StoredState state) {
        return exists(state)
                ? STATE_BYTES + 2L * key.groupId().length() + state.snapshot().length
                : 0;
    }

    private static boolean exists(StoredState state) {
        return !state.owner().equals(StateOwner.NONE);
    }

    public boolean isClosed() {
        return closed;
    }

    /** Rejects further commands and frees the memory. Idempotent. */
    public void close() {
        closed = true;
        serial.execute(
                () -> {
                    memory.add(-heldBytes);
                    heldBytes = 0;
                    states.clear();
                });
    }
}
