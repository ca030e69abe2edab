package io.kq.broker.rpc.share;

import io.kq.broker.request.Retries;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.request.share.ShareRequests;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.v1.ReceiveResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One Receive call. It acquires at one leader at a time, so the member never holds more than it
 * asked for. With several leaders it tries one, and then waits at all of them without acquiring.
 * Its rounds follow each other, on any thread.
 */
final class ReceiveCall {

    /** Each round is routed and authorized again. */
    private static final Duration ROUND_MAX = Duration.ofSeconds(1);

    /** How long a leader is left out after an error. */
    private static final Duration REST = Duration.ofMillis(50);

    /** Errors that the metadata or a heartbeat can end, besides the retriable ones. */
    private static final Set<ErrorCode> PASSING =
            Set.of(
                    ErrorCode.TOPIC_NOT_FOUND,
                    ErrorCode.PARTITION_NOT_FOUND,
                    ErrorCode.GROUP_NOT_FOUND,
                    ErrorCode.DEADLINE_EXCEEDED);

    /**
     * What the member asked for.
     *
     * @param firstLeader the node to try first, if it leads anything
     * @param turn chooses the first leader otherwise
     */
    record Request(
            Member member,
            int recordsMax,
            int bytesMax,
            Duration waitMax,
            int firstLeader,
            int turn) {}

    private final Request request;
    private final Supplier<QueueRoutes> routes;
    private final IntFunction<ShareLeader> leaders;
    private final EventLoop timers;
    private final Clock clock;
    private final long deadlineNanos;
    private final CompletableFuture<ReceiveResponse> response = new CompletableFuture<>();
    private final Set<CompletableFuture<?>> running = ConcurrentHashMap.newKeySet();
    private final Set<Integer> resting = ConcurrentHashMap.newKeySet();
    private volatile @Nullable RejectedException problem;

    /** Of a leader at its limit, which goes on being asked: any acknowledgement can end that. */
    private volatile @Nullable RejectedException stall;

    /**
     * @param routes throws if the call must fail
     */
    ReceiveCall(
            Request request,
            Supplier<QueueRoutes> routes,
            IntFunction<ShareLeader> leaders,
            EventLoop timers,
            Clock clock) {
        this.request = request;
        this.routes = routes;
        this.leaders = leaders;
        this.timers = timers;
        this.clock = clock;
        this.deadlineNanos = clock.nanoTime() + request.waitMax().toNanos();
    }

    /** Cancelling the response ends all waits. */
    CompletableFuture<ReceiveResponse> start() {
        var _ = response.whenComplete((done, failure) -> cancelRunning());
        round(true);
        return response;
    }

    private void cancelRunning() {
        running.forEach(call -> call.cancel(false));
    }

    private void round(boolean first) {
        if (response.isDone()) {
            return;
        }
        var _ =
                CancellableCalls.attempt(() -> look(first))
                        .whenComplete((round, failure) -> {
                            if (failure != null) {
                                response.completeExceptionally(failure);
                            } else {
                                onRound(round);
                            }
                        });
    }

    /**
     * The outcome of a round.
     *
     * @param partial whether it left out leaders that must be asked before the call may end
     */
    private record Round(ReceiveResponse received, boolean partial) {}

    private CompletableFuture<Round> look(boolean first) {
        QueueRoutes routed = routes.get();
        Map<Integer, List<TopicIdPartition>> asked = new TreeMap<>(routed.byLeader());
        boolean someRest = asked.keySet().removeAll(resting);
        resting.clear();
        if (!someRest) {
            problem = routed.problem().orElse(null);
        }
        // A partition without a leader may get one at any moment.
        boolean hurried =
                someRest || routed.problem().filter(why -> why.code().isRetriable()).isPresent();
        Duration wait = timeLeft(hurried ? REST : ROUND_MAX);
        if (asked.isEmpty()) {
            CompletableFuture<Round> pause = new CompletableFuture<>();
            timers.schedule(wait, () -> pause.complete(new Round(nothing(), false)));
            return pause;
        }
        boolean partial = first && asked.size() > 1;
        CompletableFuture<ReceiveResponse> received;
        if (partial || asked.size() == 1) {
            received = acquire(firstOf(asked.keySet()), asked, partial ? Duration.ZERO : wait);
        } else {
            received = awaitAny(asked, wait).thenCompose(found -> acquireAt(found, asked));
        }
        return received.thenApply(result -> new Round(result, partial));
    }

    private CompletableFuture<ReceiveResponse> acquireAt(
            Optional<Integer> leaderId, Map<Integer, List<TopicIdPartition>> asked) {
        return leaderId.isPresent()
                ? acquire(leaderId.get(), asked, Duration.ZERO)
                : CompletableFuture.completedFuture(nothing());
    }

    private static ReceiveResponse nothing() {
        return ReceiveResponse.getDefaultInstance();
    }

    /** In whole milliseconds, as leaders count them. */
    private Duration timeLeft(Duration max) {
        long millis = Math.max(0, deadlineNanos - clock.nanoTime() + 999_999) / 1_000_000;
        return Duration.ofMillis(Math.min(millis, max.toMillis()));
    }

    private int firstOf(Set<Integer> ids) {
        return ids.contains(request.firstLeader())
                ? request.firstLeader()
                : List.copyOf(ids).get(Math.floorMod(request.turn(), ids.size()));
    }

    private ShareLeader.Wanted wanted(
            int leaderId, Map<Integer, List<TopicIdPartition>> asked, Duration wait) {
        return new ShareLeader.Wanted(
                request.member(), asked.getOrDefault(leaderId, List.of()), wait);
    }

    private CompletableFuture<ReceiveResponse> acquire(
            int leaderId, Map<Integer, List<TopicIdPartition>> asked, Duration wait) {
        ShareLeader.Wanted wanted = wanted(leaderId, asked, wait);
        return track(() ->
                        leaders.apply(leaderId)
                                .acquire(wanted, request.recordsMax(), request.bytesMax()))
                .handle((received, failure) -> {
                    if (failure != null) {
                        onError(leaderId, failure);
                        return nothing();
                    }
                    if (received.hasError() && received.getDeliveriesCount() == 0) {
                        onError(leaderId, RejectionCodec.fromProto(received.getError()));
                    }
                    return received;
                });
    }

    /** The first leader that has something; empty once all have nothing, or one has failed. */
    private CompletableFuture<Optional<Integer>> awaitAny(
            Map<Integer, List<TopicIdPartition>> asked, Duration wait) {
        CompletableFuture<Optional<Integer>> found = new CompletableFuture<>();
        AtomicInteger unanswered = new AtomicInteger(asked.size());
        List<CompletableFuture<Boolean>> waits = new ArrayList<>();
        for (int leaderId : asked.keySet()) {
            CompletableFuture<Boolean> one =
                    track(() -> leaders.apply(leaderId).await(wanted(leaderId, asked, wait)));
            waits.add(one);
            var _ =
                    one.whenComplete((available, failure) -> {
                        if (failure != null && !one.isCancelled()) {
                            onError(leaderId, failure);
                        }
                        if (failure == null && available) {
                            found.complete(Optional.of(leaderId));
                        } else if (unanswered.decrementAndGet() == 0
                                || (failure != null && !wait.isZero())) {
                            found.complete(Optional.empty());
                        }
                    });
        }
        return found.whenComplete((leader, failure) -> waits.forEach(one -> one.cancel(false)));
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private <T> CompletableFuture<T> track(Supplier<CompletableFuture<T>> start) {
        if (response.isDone()) {
            return CompletableFuture.failedFuture(
                    new RejectedException(ErrorCode.DEADLINE_EXCEEDED, "The call has ended."));
        }
        CompletableFuture<T> call = CancellableCalls.attempt(start);
        running.add(call);
        var _ = call.whenComplete((done, failure) -> running.remove(call));
        if (response.isDone()) {
            call.cancel(false);
        }
        return call;
    }

    private void onError(int leaderId, Throwable failure) {
        RejectedException error = Retries.rejection(failure).orElse(null);
        if (error != null && error.metadata().containsKey(ShareRequests.STALLED)) {
            stall = error;
        } else if (error != null
                && (error.code().isRetriable() || PASSING.contains(error.code()))) {
            problem = error;
            resting.add(leaderId);
        } else {
            response.completeExceptionally(failure);
        }
    }

    private void onRound(Round round) {
        ReceiveResponse received = round.received();
        if (received.getDeliveriesCount() > 0) {
            response.complete(received.toBuilder().clearError().build());
        } else if (round.partial() || deadlineNanos - clock.nanoTime() > 0) {
            // Not from here: rounds that complete at once would overflow the stack.
            timers.submit(() -> round(false));
        } else {
            ReceiveResponse.Builder empty = received.toBuilder().clearError();
            Optional.ofNullable(problem == null ? stall : problem)
                    .map(RejectionCodec::toProto)
                    .ifPresent(empty::setError);
            response.complete(empty.build());
        }
    }
}
