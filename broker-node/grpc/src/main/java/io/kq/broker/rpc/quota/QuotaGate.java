package io.kq.broker.rpc.quota;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.kq.broker.quota.Spender;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestPolicy;
import io.kq.broker.request.RequestTime;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.EventLoop;
import java.time.Duration;

/**
 * Stands between the gate that knows who calls and the services, and holds back calls while their
 * client is over its quota. What another node passes on was counted there.
 */
public final class QuotaGate implements ServerInterceptor {

    /** How often those who owe nothing any more are forgotten. */
    private static final Duration SWEEP = Duration.ofSeconds(10);

    private final RequestPolicy policy;
    private final EventLoop timers;

    /**
     * @param timers goes on with calls when it is their time; stays the caller's
     */
    public QuotaGate(RequestPolicy policy, EventLoop timers) {
        this.policy = policy;
        this.timers = timers;
        sweepLater();
    }

    private void sweepLater() {
        timers.schedule(
                SWEEP,
                () -> {
                    policy.quotas().sweep();
                    sweepLater();
                });
    }

    /** Both gates in one: {@code first} is passed first. */
    public ServerInterceptor behind(ServerInterceptor first) {
        return new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return first.interceptCall(
                        call,
                        headers,
                        (passed, same) -> QuotaGate.this.interceptCall(passed, same, next));
            }
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Access access = Access.current();
        if (access.context().isTrusted()) {
            return next.startCall(call, headers);
        }
        RequestTime time = access.context().requestTime();
        TimedCall<Q, A> timed = new TimedCall<>(call, time, timers);
        try {
            return timed.listenWith(startPaced(access, timed, headers, next));
        } catch (RuntimeException rejected) {
            time.close();
            throw rejected;
        }
    }

    private <Q, A> ServerCall.Listener<Q> startPaced(
            Access access, ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        QuotaKind kind = access.operation().flatMap(Operation::quota).orElse(null);
        if (kind == null) {
            return next.startCall(call, headers);
        }
        Spender spender = policy.spender(kind, access.context().caller());
        PacedCall<Q, A> paced =
                new PacedCall<>(call, kind, spender, new Pauses(timers, policy.traffic(), kind));
        return paced.listenWith(next.startCall(paced, headers));
    }
}
