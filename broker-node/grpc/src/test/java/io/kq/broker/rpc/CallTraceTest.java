package io.kq.broker.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kq.broker.access.Caller;
import io.kq.broker.config.Listener;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.Retries;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.TopicServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallTraceTest {

    private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    private final List<Metadata> said = new ArrayList<>();

    /** A node that is starting, and what it was told. */
    private final Channel unready =
            new Channel() {
                @Override
                public <Q, A> ClientCall<Q, A> newCall(
                        MethodDescriptor<Q, A> method, CallOptions options) {
                    return new ClientCall<>() {
                        @Override
                        public void start(Listener<A> listener, Metadata headers) {
                            said.add(headers);
                            Metadata trailers = new Metadata();
                            trailers.put(CallHeaders.REASON, "NOT_READY");
                            trailers.put(CallHeaders.DEFINITE, "true");
                            listener.onClose(Status.UNAVAILABLE, trailers);
                        }

                        @Override
                        public void request(int count) {}

                        @Override
                        public void cancel(String message, Throwable cause) {}

                        @Override
                        public void halfClose() {}

                        @Override
                        public void sendMessage(Q message) {}
                    };
                }

                @Override
                public String authority() {
                    return "test";
                }
            };

    @Test
    void goesWithEachTryOfWhatIsForwarded() {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.TRACE_PARENT, PARENT);
        headers.put(CallHeaders.TRACE_STATE, "vendor=1");
        headers.put(CallHeaders.REQUEST_ID, "r-1");
        ManualClock clock = new ManualClock();
        ManualEventLoop timers = new ManualEventLoop(clock);
        CallTrace.of(headers).in(Context.ROOT).run(() -> forward(timers, clock));
        clock.advance(Duration.ofMillis(60));
        timers.runDue();
        assertThat(said)
                .hasSize(2)
                .allSatisfy(each -> {
                    assertThat(each.get(CallHeaders.TRACE_PARENT)).isEqualTo(PARENT);
                    assertThat(each.get(CallHeaders.TRACE_STATE)).isEqualTo("vendor=1");
                    assertThat(each.get(CallHeaders.REQUEST_ID)).isEqualTo("r-1");
                    assertThat(each.get(CallHeaders.FORWARDED)).isEqualTo("7");
                });
    }

    @Test
    void saysNothingWhereTheCallerSaidNothing() {
        ManualClock clock = new ManualClock();
        CallTrace.of(new Metadata())
                .in(Context.ROOT)
                .run(() -> forward(new ManualEventLoop(clock), clock));
        assertThat(said).singleElement().satisfies(each -> assertThat(each.keys()).hasSize(1));
    }

    private void forward(ManualEventLoop timers, ManualClock clock) {
        CallTrace trace = CallTrace.current();
        Caller caller =
                new Caller(
                        Principal.ANONYMOUS,
                        "",
                        "",
                        trace.requestId().orElse(""),
                        trace.parent().orElse(""));
        RequestContext context =
                RequestContext.trusted(
                        new RequestOrigin(
                                caller,
                                RequestOrigin.Protocol.GRPC,
                                "",
                                "test",
                                this,
                                false,
                                trace.state().orElse("")),
                        clock);
        Forwarder forwarder = new Forwarder(7, nodeId -> Optional.of(unready));
        var _ =
                Retries.within(
                        Duration.ofSeconds(1),
                        left ->
                                forwarder
                                        .send(
                                                1,
                                                TopicServiceGrpc.getGetTopicMethod(),
                                                GetTopicRequest.getDefaultInstance(),
                                                left,
                                                context)
                                        .orElseThrow(),
                        timers,
                        clock);
    }
}
