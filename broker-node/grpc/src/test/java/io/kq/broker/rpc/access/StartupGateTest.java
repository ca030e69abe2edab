package io.kq.broker.rpc.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.TopicServiceGrpc;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StartupGateTest {

    private boolean caughtUp;
    private boolean authenticated = true;
    private boolean authorized = true;

    private final ManualClock clock = new ManualClock();
    private final StartupGate gate = new StartupGate(() -> caughtUp, clock);

    @Test
    void onlyANodeThatKeepsWaitingServesDiagnostics() {
        assertThat(health()).contains(ErrorCode.NOT_READY);
        clock.advance(Duration.ofMinutes(1));

        assertThat(health()).isEmpty();
        assertThat(metadata(GetMetadataRequest.newBuilder().setExcludeTopics(true))).isEmpty();
    }

    @Test
    void topicsAreNoDiagnostics() {
        clock.advance(Duration.ofMinutes(1));

        assertThat(metadata(GetMetadataRequest.newBuilder())).contains(ErrorCode.NOT_READY);
        assertThat(metadata(GetMetadataRequest.newBuilder().setExcludeTopics(true).addTopics("t")))
                .contains(ErrorCode.NOT_READY);
        assertThat(
                        errorOf(
                                TopicServiceGrpc.getListTopicsMethod(),
                                ListTopicsRequest.getDefaultInstance()))
                .contains(ErrorCode.NOT_READY);
    }

    @Test
    void aDenialIsFinalOnlyWithTheCurrentMetadata() {
        clock.advance(Duration.ofMinutes(1));
        authorized = false;
        assertThat(health()).contains(ErrorCode.NOT_READY);
        authenticated = false;
        assertThat(health()).contains(ErrorCode.NOT_READY);

        caughtUp = true;
        assertThat(health()).contains(ErrorCode.UNAUTHENTICATED);
        authenticated = true;
        assertThat(health()).contains(ErrorCode.PERMISSION_DENIED);
    }

    private Optional<ErrorCode> health() {
        return errorOf(
                ClusterServiceGrpc.getGetHealthMethod(), GetHealthRequest.getDefaultInstance());
    }

    private Optional<ErrorCode> metadata(GetMetadataRequest.Builder request) {
        return errorOf(ClusterServiceGrpc.getGetMetadataMethod(), request.build());
    }

    private <Q, A> Optional<ErrorCode> errorOf(MethodDescriptor<Q, A> method, Q request) {
        try {
            gate.interceptCall(callOf(method), new Metadata(), (call, headers) -> accessGate())
                    .onMessage(request);
            return Optional.empty();
        } catch (RejectedException rejection) {
            return Optional.of(rejection.code());
        }
    }

    private <Q> ServerCall.Listener<Q> accessGate() {
        if (!authenticated) {
            throw new RejectedException(ErrorCode.UNAUTHENTICATED, "unknown user");
        }
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q request) {
                if (!authorized) {
                    throw new RejectedException(ErrorCode.PERMISSION_DENIED, "no ACL");
                }
            }
        };
    }

    private static <Q, A> ServerCall<Q, A> callOf(MethodDescriptor<Q, A> method) {
        return new ServerCall<>() {
            @Override
            public void request(int count) {}

            @Override
            public void sendHeaders(Metadata headers) {}

            @Override
            public void sendMessage(A message) {}

            @Override
            public void close(Status status, Metadata trailers) {}

            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public MethodDescriptor<Q, A> getMethodDescriptor() {
                return method;
            }
        };
    }
}
