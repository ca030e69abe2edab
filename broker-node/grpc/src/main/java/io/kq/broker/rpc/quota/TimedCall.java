package io.kq.broker.rpc.quota;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import io.kq.broker.request.RequestTime;
import io.kq.runtime.EventLoop;
import java.time.Duration;

/**
 * A call whose handling is charged to its client's {@code request_percentage}. While the client is
 * over that quota, each of its messages is read after a delay.
 */
final class TimedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private final RequestTime time;
    private final EventLoop timers;

    TimedCall(ServerCall<Q, A> call, RequestTime time, EventLoop timers) {
        super(call);
        this.time = time;
        this.timers = timers;
    }

    @Override
    public void request(int count) {
        Duration throttle = time.throttle();
        if (throttle.isZero()) {
            super.request(count);
        } else {
            timers.schedule(throttle, () -> super.request(count));
        }
    }

    /** The service's listener, with its work timed. */
    Listener<Q> listenWith(Listener<Q> service) {
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onMessage(Q message) {
                timed(() -> super.onMessage(message));
            }

            @Override
            public void onHalfClose() {
                timed(super::onHalfClose);
            }

            @Override
            public void onReady() {
                timed(super::onReady);
            }

            @Override
            public void onCancel() {
                time.close();
                super.onCancel();
            }

            @Override
            public void onComplete() {
                time.close();
                super.onComplete();
            }
        };
    }

    private void timed(Runnable work) {
        long begun = time.begin();
        try {
            work.run();
        } finally {
            time.end(begun);
        }
    }
}
