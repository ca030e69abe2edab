package io.kq.broker.rpc.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.kq.broker.login.Login;
import io.kq.broker.login.OpenLogins;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.ManualClock;
import io.kq.v1.FetchRequest;
import io.kq.v1.FetchResponse;
import io.kq.v1.LogServiceGrpc;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OpenStreamsTest {

    /** The transport's side of a stream. */
    private static final class Stream extends ServerCall<FetchRequest, FetchResponse> {

        private @Nullable ErrorCode ended;

        @Override
        public void request(int numMessages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(FetchResponse message) {}

        @Override
        public void close(Status status, Metadata trailers) {
            ended = RejectionCodec.fromStatus(status, trailers).code();
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<FetchRequest, FetchResponse> getMethodDescriptor() {
            return LogServiceGrpc.getFetchMethod();
        }
    }

    private final ManualClock clock = new ManualClock();
    private final OpenLogins logins = new OpenLogins(clock);
    private final OpenStreams streams = new OpenStreams(logins);

    private Stream begin(String token, Duration left) {
        return begin(token, left, Duration.ZERO);
    }

    private Stream begin(String token, Duration left, Duration lifetime) {
        Stream stream = new Stream();
        var _ =
                streams.start(
                        stream,
                        new Login.Token(token, clock.epochMillis() + left.toMillis()),
                        lifetime,
                        Access.full(),
                        new Metadata(),
                        (call, headers) -> new ServerCall.Listener<>() {});
        return stream;
    }

    @Test
    void streamsEndWithTheirTokens() {
        Stream first = begin("a", Duration.ofMinutes(1));
        Stream second = begin("b", Duration.ofMinutes(2));
        clock.advance(Duration.ofMinutes(1));
        logins.endExpired();
        assertThat(first.ended).isEqualTo(ErrorCode.TOKEN_EXPIRED);
        assertThat(second.ended).isNull();
    }

    /** Who had stolen a key made himself a token for a hundred years. */
    @Test
    void streamsEndWhenTheKeysOfTheirTokensAreGone() {
        Stream forged = begin("forged", Duration.ofDays(36_500));
        Stream honest = begin("honest", Duration.ofHours(1));
        logins.endUnless(login -> ((Login.Token) login).text().equals("honest"));
        assertThat(forged.ended).isEqualTo(ErrorCode.TOKEN_EXPIRED);
        assertThat(honest.ended).isNull();
    }

    @Test
    void streamsEndAfterTheListenersLoginLifetime() {
        Stream limited = begin("a", Duration.ofHours(1), Duration.ofMinutes(1));
        Stream unlimited = begin("a", Duration.ofHours(1));
        clock.advance(Duration.ofSeconds(59));
        logins.endExpired();
        assertThat(limited.ended).isNull();
        clock.advance(Duration.ofSeconds(1));
        logins.endExpired();
        assertThat(limited.ended).isEqualTo(ErrorCode.TOKEN_EXPIRED);
        assertThat(unlimited.ended).isNull();
    }
}
