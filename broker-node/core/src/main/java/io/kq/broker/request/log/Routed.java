package io.kq.broker.request.log;

import io.kq.broker.partition.RemoteLeader;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of routing an operation on one partition: either the future of its local execution, or
 * the remote leader to which the listener may forward it.
 */
public final class Routed<T> {

    private final CompletableFuture<T> result;
    private final @Nullable RemoteLeader remote;

    private Routed(CompletableFuture<T> result, @Nullable RemoteLeader remote) {
        this.result = result;
        this.remote = remote;
    }

    static <T> Routed<T> local(CompletableFuture<T> result) {
        return new Routed<>(result, null);
    }

    static <T> Routed<T> remote(RemoteLeader leader) {
        return new Routed<>(CompletableFuture.failedFuture(leader.notLeader()), leader);
    }

    /** The result, which fails with NOT_LEADER if another node leads. */
    public CompletableFuture<T> withoutForwarding() {
        return result;
    }

    /**
     * Converts the local result with {@code local}, or calls {@code forward} if another node leads.
     *
     * @param forward a rejection that it throws fails the returned future
     */
    public <R> CompletableFuture<R> orForward(
            Function<T, R> local, Function<RemoteLeader, CompletableFuture<R>> forward) {
        try {
            return remote == null ? result.thenApply(local) : forward.apply(remote);
        } catch (RejectedException rejection) {
            return CompletableFuture.failedFuture(rejection);
        }
    }
}
