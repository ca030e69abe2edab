package io.kq.client.rpc;

import io.grpc.MethodDescriptor;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.NodeRoutes;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.EventLoop.Cancellable;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Single attempts of calls with one request, at a given node or, while that does not respond, at
 * one that forwards. On the loop.
 */
public final class RoutedCalls {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private final UnaryCalls calls;
    private final NodeRoutes routes;

    public RoutedCalls(UnaryCalls calls, NodeRoutes routes) {
        this.calls = calls;
        this.routes = routes;
    }

    /**
     * Where a call goes.
     *
     * @param nodeId -1: any node
     * @param waitMax how long the node may take on purpose
     * @param isObsolete asked after that: whether the node has lost the role that the call needs
     */
    public record Target(int nodeId, Duration waitMax, BooleanSupplier isObsolete) {}

    /** Fails with a RejectedException. Cancelling the future cancels the call. */
    public <Q, A> CompletableFuture<A> ask(
            Target target, MethodDescriptor<Q, A> method, Q request) {
        CompletableFuture<A> result = new CompletableFuture<>();
        Attempt<Q, A> attempt = new Attempt<>(target, method, result::completeExceptionally);
        attempt.start(
                request,
                response -> {
                    attempt.finish();
                    result.complete(response);
                });
        var unused =
                result.whenComplete((response, failure) -> {
                    if (result.isCancelled()) {
                        attempt.cancel();
                    }
                });
        return result;
    }

    /** A call with many responses. The target's wait applies to each of them. */
    public <Q, A> Cancellable follow(
            Target target,
            MethodDescriptor<Q, A> method,
            Q request,
            Consumer<A> onResponse,
            Consumer<RejectedException> onEnded) {
        Attempt<Q, A> attempt = new Attempt<>(target, method, onEnded);
        attempt.start(request, onResponse);
        return attempt::cancel;
    }

    private final class Attempt<Q, A> implements StreamCall.Events<A> {
        private final Target target;
        private final MethodDescriptor<Q, A> method;
        private final Consumer<RejectedException> onEnded;
        private final @Nullable NodeAddress address;
        private Consumer<A> onResponse = response -> {};
        private @Nullable StreamCall<Q, A> call;
        private Cancellable timer = () -> {};
        private long heardNanos = calls.nanoTime();
        private boolean over;

        Attempt(Target target, MethodDescriptor<Q, A> method, Consumer<RejectedException> onEnded) {
            this.target = target;
            this.method = method;
            this.onEnded = onEnded;
            this.address = routes.to(target.nodeId());
        }

        void start(Q request, Consumer<A> responses) {
            onResponse = responses;
            NodeAddress to = address;
            if (to == null) {
                RejectedException none =
                        new RejectedException(ErrorCode.UNREACHABLE, "No node responds.");
                calls.loop().submit(() -> fail(none));
                return;
            }
            StreamCall<Q, A> started =
                    StreamCall.start(calls.loop(), calls.channels(), to, method, this);
            call = started;
            started.request(2);
            started.send(request);
            started.halfClose();
            timer = calls.loop().schedule(target.waitMax().plus(CHECK_INTERVAL), this::check);
        }

        private void check() {
            Duration late = Duration.ofNanos(calls.nanoTime() - heardNanos).minus(target.waitMax());
            if (late.compareTo(CHECK_INTERVAL) < 0) {
                timer = calls.loop().schedule(CHECK_INTERVAL.minus(late), this::check);
            } else if (late.compareTo(calls.timeout()) < 0 && !target.isObsolete().getAsBoolean()) {
                timer = calls.loop().schedule(CHECK_INTERVAL, this::check);
            } else {
                if (address != null) {
                    routes.failed(address);
                }
                fail(
                        new RejectedException(
                                ErrorCode.DEADLINE_EXCEEDED,
                                "The node at " + address + " did not respond in time.",
                                false,
                                Map.of()));
            }
        }

        /** Ignores what follows, and lets the call end by itself. */
        void finish() {
            over = true;
            timer.cancel();
        }

        void cancel() {
            finish();
            if (call != null) {
                call.cancel();
            }
        }

        private void fail(RejectedException failure) {
            if (!over) {
                cancel();
                onEnded.accept(failure);
            }
        }

        @Override
        public void onReady() {}

        @Override
        public void onMessage(A response) {
            if (!over && address != null && call != null) {
                heardNanos = calls.nanoTime();
                routes.connected(address);
                call.request(1);
                onResponse.accept(response);
            }
        }

        @Override
        public void onDropped(A response) {}

        @Override
        public void onEnded(boolean wasReady, CallFailure failure) {
            if (over || address == null) {
                return;
            }
            if (failure.answered()) {
                fail(failure.rejection());
                return;
            }
            routes.failed(address);
            RejectedException why = failure.rejection();
            boolean older = why.getMessage().equals(CallFailure.NOT_KQ);
            String problem =
                    older
                            ? " does not have " + method.getFullMethodName() + "; upgrade it."
                            : " is unreachable: " + why.getMessage() + ".";
            fail(
                    new RejectedException(
                            older ? ErrorCode.UNSUPPORTED : why.code(),
                            "The node at " + address + problem,
                            why.definite(),
                            Map.of()));
        }
    }
}
