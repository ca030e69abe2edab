package io.kq.broker.request.route;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.request.Retries;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Runs a call on this node if it has the call's {@link Role}, and otherwise forwards it. The first
 * node does all the retrying, so a call that was forwarded here is served {@link #locally}. Any
 * thread; never blocks.
 */
public final class Router {

    /** How often a pending call checks that its target still has the role. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    private final EventLoop timers;
    private final Clock clock;

    /**
     * A call in both of its forms.
     *
     * @param local runs it on this node
     * @param remote sends it to the node with the given id, with the given timeout. The router may
     *     fail the future that it returns.
     */
    public record Call<S, A>(
            Function<S, CompletableFuture<A>> local,
            BiFunction<Integer, Duration, CompletableFuture<A>> remote) {}

    /** A router whose retries and checks run on {@code timers}. */
    public Router(EventLoop timers, Clock clock) {
        this.timers = timers;
        this.clock = clock;
    }

    /** One attempt on this node. It fails with the role's redirect if another node has the role. */
    public <S, A> CompletableFuture<A> locally(Role<S> role, Call<S, A> call) {
        return dispatch(role, call, remote -> failedFuture(remote.redirect().get()));
    }

    /** One attempt wherever the role is. */
    public <S, A> CompletableFuture<A> once(Role<S> role, Call<S, A> call, Duration timeout) {
        return dispatch(
                role,
                call,
                remote -> {
                    CompletableFuture<A> response = call.remote().apply(remote.nodeId(), timeout);
                    failWhenReplaced(role, remote.nodeId(), response);
                    return response;
                });
    }

    /** Attempts an idempotent call wherever the role is, until it has an outcome or times out. */
    public <S, A> CompletableFuture<A> anywhere(Role<S> role, Call<S, A> call, Duration timeout) {
        return retrying(timeout, remaining -> once(role, call, remaining));
    }

    /** The same for an attempt that consists of several steps. */
    public <A> CompletableFuture<A> retrying(
            Duration timeout, Function<Duration, CompletableFuture<A>> attempt) {
        return Retries.within(timeout, attempt, timers, clock);
    }

    private static <S, A> CompletableFuture<A> dispatch(
            Role<S> role, Call<S, A> call, Function<Role.Remote<S>, CompletableFuture<A>> remote) {
        Role.Location<S> location;
        try {
            location = role.locate();
        } catch (RejectedException vacant) {
            return failedFuture(vacant);
        }
        return location instanceof Role.Local<S> local
                ? call.local().apply(local.server())
                : remote.apply((Role.Remote<S>) location);
    }

    /** A frozen node never responds, but it is replaced long before the call's deadline. */
    private void failWhenReplaced(Role<?> role, int nodeId, CompletableFuture<?> response) {
        if (response.isDone()) {
            return;
        }
        if (role.isHeldBy(nodeId)) {
            timers.schedule(CHECK_INTERVAL, () -> failWhenReplaced(role, nodeId, response));
        } else {
            response.completeExceptionally(role.lostBy(nodeId).indefinite());
        }
    }
}
