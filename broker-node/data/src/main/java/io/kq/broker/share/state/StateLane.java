package io.kq.broker.share.state;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.share.codec.StoredState;
import io.kq.runtime.SerialExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Batches this node's commands for one partition of the share state topic. One call to its leader
 * is in flight at a time, and commands that arrive meanwhile go into the next. Any thread may call
 * it.
 */
public final class StateLane implements ShareStates {

    private static final int COMMANDS_MAX = 500;

    private record Pending(StateCommand command, CompletableFuture<StoredState> result) {}

    private final Function<List<StateCommand>, CompletableFuture<List<StateCommand.Result>>> leader;

    /**
     * The fields below are confined to this executor. It also keeps calls that complete at once
     * from nesting on the stack.
     */
    private final Executor serial = new SerialExecutor();

    private final Deque<Pending> queue = new ArrayDeque<>();
    private boolean calling;

    /** {@code leader} makes one attempt at {@link StatePartition#apply}. */
    public StateLane(
            Function<List<StateCommand>, CompletableFuture<List<StateCommand.Result>>> leader) {
        this.leader = leader;
    }

    @Override
    public CompletableFuture<StoredState> apply(StateCommand command) {
        Pending pending = new Pending(command, new CompletableFuture<>());
        serial.execute(() -> {
            queue.add(pending);
            send();
        });
        return pending.result();
    }

    private void send() {
        if (calling || queue.isEmpty()) {
            return;
        }
        calling = true;
        List<Pending> sent = new ArrayList<>();
        int bytes = 0;
        while (!queue.isEmpty()
                && sent.size() < COMMANDS_MAX
                && bytes < StatePartition.CALL_BYTES) {
            Pending next = queue.remove();
            bytes += next.command().sizeBytes();
            sent.add(next);
        }
        var _ =
                completedFuture(sent.stream().map(Pending::command).toList())
                        .thenCompose(leader)
                        .whenComplete((results, failure) ->
                                serial.execute(() -> finish(sent, results, failure)));
    }

    private void finish(
            List<Pending> sent, List<StateCommand.Result> results, @Nullable Throwable failure) {
        calling = false;
        for (int i = sent.size() - 1; failure == null && i >= results.size(); i--) {
            queue.addFirst(sent.remove(i));
        }
        send();
        for (int i = 0; i < sent.size(); i++) {
            Throwable error = failure != null ? failure : results.get(i).failure();
            if (error == null) {
                sent.get(i).result().complete(results.get(i).state());
            } else {
                sent.get(i).result().completeExceptionally(error);
            }
        }
    }
}
