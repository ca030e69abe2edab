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
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves the stored states of share partitions from one partition of the state topic, at its leader
 * and during one leader epoch. Its in-memory state reflects the whole log, including uncommitted
 * records. A claim (which makes a share partition's leader the owner of its state) or a write
 * succeeds only when its own record is committed, so a state topic leader that was replaced
 * confirms nothing. Any thread may call it, and it never blocks.
 */
public final class StatePartition {

    /** The size limit of a request or response. Only its last snapshot may exceed it. */
    static final int CALL_BYTES = 1 << 20;

    /** The heap of a state, without its snapshot and its group's name. */
    private static final int STATE_BYTES = 256;

    /** The heap of a page, without its bytes. */
    private static final int PAGE_BYTES = 80;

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

    /** The fields below are confined to this executor. */
    private final Executor serial = new SerialExecutor();

    private final Map<ShareKey, StoredState> states = new HashMap<>();
    private final Map<ShareKey, NavigableMap<Integer, byte[]>> pages = new HashMap<>();
    private long heldBytes;
    private volatile boolean closed;

    /** Reads the log. Blocking. */
    public StatePartition(Log log, Predicate<UUID> topicExists, StoreBudget memory, Clock clock) {
        this.log = log;
        this.topicExists = topicExists;
        this.memory = memory;
        this.clock = clock;
        load();
    }

    private void load() {
        Map<String, byte[]> newest = new HashMap<>();
        Map<String, NavigableMap<Integer, byte[]>> newestPages = new HashMap<>();
        log.replay((key, value) -> {
            String text = new String(key, UTF_8);
            PageKey.Parts page = PageKey.split(text);
            if (page == null) {
                newest.compute(text, (same, old) -> value);
            } else {
                newestPages
                        .computeIfAbsent(page.shareText(), first -> new TreeMap<>())
                        .compute(page.id(), (same, old) -> value);
            }
        });
        newestPages.values().removeIf(Map::isEmpty);
        newestPages.forEach((text, own) -> pages.put(ShareKey.parse(text), own));
        newest.forEach((text, value) -> states.put(ShareKey.parse(text), StateCodec.state(value)));
        states.forEach((key, state) -> heldBytes += sizeOf(key, state));
        for (Map<Integer, byte[]> own : pages.values()) {
            own.forEach((id, page) -> heldBytes += PAGE_BYTES + page.length);
        }
        memory.add(heldBytes);
    }

    /**
     * Applies a prefix of the commands, at least one, and returns a result for each of those. The
     * caller sends the rest again.
     */
    public CompletableFuture<List<Result>> apply(List<StateCommand> commands) {
        return completedFuture(commands).thenComposeAsync(this::applyNow, serial);
    }

    /** All states as they are now, without their pages. */
    public CompletableFuture<Map<ShareKey, StoredState>> states() {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<ShareKey, StoredState> all = new HashMap<>(states);
                    all.replaceAll(this::withBase);
                    return all;
                },
                serial);
    }

    private StoredState withBase(ShareKey key, StoredState state) {
        byte[] base = base(key);
        return base != null && state.isStarted() ? state.withBase(base) : state;
    }

    private byte @Nullable [] base(ShareKey key) {
        Map<Integer, byte[]> own = pages.get(key);
        return own == null ? null : own.get(StoredState.BASE_PAGE);
    }

    private CompletableFuture<List<Result>> applyNow(List<StateCommand> commands) {
        if (closed) {
            throw new RejectedException(ErrorCode.NOT_READY, "The share state is being reloaded.");
        }
        Map<ShareKey, StoredState> changes = new LinkedHashMap<>();
        List<Result> results = new ArrayList<>();
        for (int bytes = 0; results.size() < commands.size() && bytes < CALL_BYTES; ) {
            StateCommand command = commands.get(results.size());
            StoredState pending = changes.get(command.key());
            if (pending != null && !pending.pages().isEmpty()) {
                // An earlier command of this call changes this key's pages. This command must see
                // them, so it waits for the next call.
                break;
            }
            Result result = decide(command, changes);
            bytes += result.state().snapshot().length;
            bytes += result.state().pages().isEmpty() ? 0 : CALL_BYTES;
            results.add(result);
        }
        if (changes.isEmpty()) {
            return completedFuture(results);
        }
        CompletableFuture<Void> committed = append(changes);
        changes.forEach((key, state) -> {
            put(key, new StoredState(state.owner(), state.snapshot()));
            state.pages().forEach((id, page) -> putPage(new PageKey(key, id), page));
        });
        return committed.thenApply(done -> results);
    }

    private Result decide(StateCommand command, Map<ShareKey, StoredState> changes) {
        ShareKey key = command.key();
        StoredState stored = changes.getOrDefault(key, states.getOrDefault(key, StoredState.NONE));
        StateOwner caller = command.state().owner();
        return switch (command.kind()) {
            case READ -> new Result(withBase(key, stored), null);
            case CLAIM -> claim(key, stored, caller, changes);
            case WRITE -> {
                if (!stored.owner().admits(caller)) {
                    yield fenced(stored);
                }
                changes.put(
                        key,
                        stored.owner().sequence() == 0 ? firstWrite(command) : command.state());
                yield Result.DONE;
            }
            case READ_PAGES -> {
                if (!stored.owner().equals(caller)) {
                    yield fenced(stored);
                }
                // Rewrite the state, because only a successful commit proves that no other leader
                // of this partition has newer pages.
                changes.put(key, stored);
                yield new Result(
                        new StoredState(caller, new byte[0], read(key, command.firstPage())), null);
            }
            case DELETE -> {
                if (exists(stored) && stored.owner().stateEpoch() <= caller.stateEpoch()) {
                    removePages(key);
                    changes.put(key, StoredState.NONE);
                }
                yield Result.DONE;
            }
        };
    }

    /**
     * Adds the removal of an earlier owner's base snapshot to a new owner's first write, because an
     * owner's deltas refer only to its own base.
     */
    private StoredState firstWrite(StateCommand write) {
        Map<Integer, byte[]> changed = new TreeMap<>(write.state().pages());
        if (base(write.key()) != null) {
            changed.putIfAbsent(StoredState.BASE_PAGE, new byte[0]);
        }
        return new StoredState(write.state().owner(), write.state().snapshot(), changed);
    }

    private Result claim(
            ShareKey key,
            StoredState stored,
            StateOwner caller,
            Map<ShareKey, StoredState> changes) {
        if (!stored.owner().yieldsTo(caller)) {
            return fenced(stored);
        }
        // Reject a topic that this node does not know yet, or the periodic clean-up could mistake
        // it for a deleted one and delete its state.
        if (!topicExists.test(key.partition().topicId())) {
            return Result.failed(
                    new RejectedException(
                            ErrorCode.NOT_READY,
                            "The leader of the share state does not know the topic."));
        }
        if (!exists(stored) && memory.room() < STATE_BYTES) {
            return Result.failed(memory.exceeded());
        }
        if (stored.owner().stateEpoch() != caller.stateEpoch()) {
            removePages(key);
        }
        StateOwner owner = stored.owner().claimedBy(caller);
        StoredState claimed =
                stored.owner().stateEpoch() == caller.stateEpoch()
                        ? new StoredState(owner, stored.snapshot())
                        : StoredState.of(owner);
        changes.put(key, claimed);
        return new Result(withBase(key, claimed), null);
    }

    private Map<Integer, byte[]> read(ShareKey key, int firstPage) {
        Map<Integer, byte[]> found = new TreeMap<>();
        int bytes = 0;
        for (var page : pages.getOrDefault(key, new TreeMap<>()).tailMap(firstPage).entrySet()) {
            found.put(page.getKey(), page.getValue());
            bytes += page.getValue().length + PAGE_BYTES;
            if (bytes >= CALL_BYTES) {
                break;
            }
        }
        return found;
    }

    /**
     * Writes the tombstones of a discarded state's pages, which can need several batches. They
     * precede the record that replaces the state, so its commit covers them.
     */
    private void removePages(ShareKey key) {
        for (var left = pages.get(key); left != null; left = pages.get(key)) {
            List<PageKey> some =
                    left.keySet().stream()
                            .limit(1 + CALL_BYTES / PageKey.recordBytes(key))
                            .map(id -> new PageKey(key, id))
                            .toList();
            RecordBatchBuilder batch = new RecordBatchBuilder(STATE_BYTES);
            some.forEach(
                    page -> batch.append(clock.epochMillis(), page.text().getBytes(UTF_8), null));
            var _ = append(batch);
            some.forEach(page -> putPage(page, new byte[0]));
        }
    }

    private void putPage(PageKey key, byte[] page) {
        NavigableMap<Integer, byte[]> own =
                pages.computeIfAbsent(key.share(), first -> new TreeMap<>());
        byte[] old = page.length == 0 ? own.remove(key.id()) : own.put(key.id(), page);
        if (own.isEmpty()) {
            pages.remove(key.share());
        }
        long growth =
                (page.length == 0 ? 0L : PAGE_BYTES + page.length)
                        - (old == null ? 0L : PAGE_BYTES + old.length);
        heldBytes += growth;
        memory.add(growth);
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
        changes.forEach((key, state) -> {
            state.pages()
                    .forEach((id, page) ->
                            batch.append(
                                    now,
                                    new PageKey(key, id).text().getBytes(UTF_8),
                                    page.length == 0 ? null : page));
            StoredState own = new StoredState(state.owner(), state.snapshot());
            batch.append(
                    now, key.text().getBytes(UTF_8), exists(own) ? StateCodec.bytes(own) : null);
        });
        return append(batch);
    }

    private CompletableFuture<Void> append(RecordBatchBuilder batch) {
        try {
            return log.append(batch);
        } catch (RejectedException rejection) {
            if (!rejection.definite()) {
                // The log may have the batch although the in-memory state does not, so the state
                // must be reloaded.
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
        serial.execute(() -> {
            memory.add(-heldBytes);
            heldBytes = 0;
            states.clear();
            pages.clear();
        });
    }
}
