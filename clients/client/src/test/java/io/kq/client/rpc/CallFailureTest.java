package io.kq.client.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.internal.GrpcUtil;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallFailureTest {

    @Test
    void aPortThatKnowsNoSuchServiceIsNotAKqPort() {
        CallFailure failure =
                CallFailure.of(
                        Status.UNIMPLEMENTED.withDescription("Method not found: x"),
                        new Metadata(),
                        true);
        assertThat(failure.answered()).isFalse();
        assertThat(failure.rejection().code()).isEqualTo(ErrorCode.UNREACHABLE);
        assertThat(failure.rejection()).hasMessage(CallFailure.NOT_KQ);
        assertThat(failure.rejection().definite()).isTrue();
    }

    @Test
    void whatANodeSaysItCannotDoStaysItsAnswer() {
        var refused =
                RejectionCodec.toStatus(
                        new RejectedException(ErrorCode.UNSUPPORTED, "kq does not replicate yet"));
        CallFailure failure = CallFailure.of(refused.getStatus(), refused.getTrailers(), true);
        assertThat(failure.answered()).isTrue();
        assertThat(failure.rejection().code()).isEqualTo(ErrorCode.UNSUPPORTED);
    }

    @Test
    void aRefusedConnectionHasReachedNobody() {
        CallFailure failure =
                CallFailure.of(
                        Status.UNAVAILABLE.withCause(new ConnectException("Connection refused")),
                        new Metadata(),
                        true);
        assertThat(failure.rejection()).hasMessage(CallFailure.REFUSED);
        assertThat(failure.rejection().definite()).isTrue();
    }

    @Test
    void aLostConnectionLeavesTheOutcomeOpen() {
        CallFailure failure = CallFailure.of(Status.UNAVAILABLE, new Metadata(), true);
        assertThat(failure.rejection()).hasMessage(CallFailure.LOST);
        assertThat(failure.rejection().definite()).isFalse();
    }

    @Test
    void aConnectionThatBreaksWithinAStreamIsLostAndNoBug() {
        Status broken =
                Status.INTERNAL.withCause(
                        Http2Exception.streamError(3, Http2Error.STREAM_CLOSED, "closed"));
        CallFailure failure = CallFailure.of(broken, new Metadata(), true);
        assertThat(failure.answered()).isFalse();
        assertThat(failure.rejection()).hasMessage(CallFailure.LOST);
        assertThat(failure.rejection().definite()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 408, 429, 500, 502, 503, 504})
    void anHttpStatusLeavesTheOutcomeOpen(int code) {
        Status status =
                GrpcUtil.httpStatusToGrpcStatus(code)
                        .augmentDescription("invalid content-type: text/html");
        RejectedException failure = CallFailure.of(status, new Metadata(), true).rejection();
        assertThat(failure.code()).isEqualTo(ErrorCode.UNREACHABLE);
        assertThat(failure.definite()).isFalse();
        assertThat(failure).hasMessageContaining(code >= 502 ? "status " + code : "gRPC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Connection timed out",
                "connection refused",
                "too many connections",
                "Unable to resolve host"
            })
    void noTextMakesAFailureOnAConnectionDefinite(String text) {
        assertThat(of(new IOException(text), true).definite()).isFalse();
        assertThat(of(new NoRouteToHostException(text), true).definite()).isFalse();
        Status fromProxy = Status.UNAVAILABLE.withDescription(text);
        assertThat(CallFailure.of(fromProxy, new Metadata(), true).rejection().definite())
                .isFalse();
    }

    @Test
    void connectFailuresAreToldApartInAnyLanguage() {
        assertRefused(new ConnectException("Verbindungsaufbau abgelehnt"), CallFailure.REFUSED);
        assertRefused(new ConnectTimeoutException("zu lange"), CallFailure.CONNECT_TIMEOUT);
        assertRefused(new NoRouteToHostException("Keine Route"), CallFailure.NO_ROUTE);
    }

    private static RejectedException of(Throwable cause, boolean connected) {
        Status status = Status.UNAVAILABLE.withDescription("io exception").withCause(cause);
        return CallFailure.of(status, null, connected).rejection();
    }

    private static SSLHandshakeException handshake(Throwable cause) {
        SSLHandshakeException failure = new SSLHandshakeException("handshake failed");
        failure.initCause(cause);
        return failure;
    }

    @Test
    void whatTlsBreaksOnAnOpenConnectionMayHaveBeenDone() {
        RejectedException lost = of(new SSLException("bad record MAC"), true);
        assertThat(lost).hasMessage(CallFailure.LOST);
        assertThat(lost.definite()).isFalse();
    }

    @Test
    void handshakesThatFailSayWhyAndSentNothing() {
        assertRefused(new SSLException("bad record MAC"), CallFailure.TLS_FAILED);
        assertRefused(new SSLException("not an SSL/TLS record: 00"), CallFailure.NO_TLS);
        assertRefused(
                handshake(new CertPathBuilderException("unable to find valid certification path")),
                CallFailure.NOT_TRUSTED);
        assertRefused(
                handshake(new CertificateException("No subject alternative DNS name matching x")),
                CallFailure.ANOTHER_HOST);
    }

    private static void assertRefused(Throwable cause, String reason) {
        RejectedException refused = of(cause, false);
        assertThat(refused).hasMessage(reason);
        assertThat(refused.definite()).isTrue();
    }
}
