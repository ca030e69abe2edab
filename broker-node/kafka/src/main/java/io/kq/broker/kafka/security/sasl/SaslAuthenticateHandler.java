package io.kq.broker.kafka.security.sasl;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.login.AuthenticationException;
import io.kq.kafka.shaded.common.message.SaslAuthenticateRequestData;
import io.kq.kafka.shaded.common.message.SaslAuthenticateResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** SaslAuthenticate: one message of the exchange. Any failure closes the connection. */
record SaslAuthenticateHandler(KafkaAuthenticator authenticator)
        implements ApiHandler<SaslAuthenticateRequestData> {

    /** Slows down a client that reconnects at once with the same wrong credential. */
    private static final Duration FAILURE_DELAY = Duration.ofMillis(100);

    @Override
    public ServedApi<SaslAuthenticateRequestData> api() {
        return ServedApi.of(
                ApiKeys.SASL_AUTHENTICATE,
                SaslAuthenticateRequestData.class,
                0,
                2,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<SaslAuthenticateRequestData> request) {
        SaslSession session = authenticator.session(request.connection());
        if (!session.isExchanging()) {
            session.fail();
            return failure(Errors.ILLEGAL_SASL_STATE, "SaslAuthenticate must follow a handshake.")
                    .now();
        }
        try {
            SaslExchange.Step step = session.evaluate(request.body().authBytes());
            if (session.endsSilently()) {
                return Reply.none().now();
            }
            return Reply.of(
                            new SaslAuthenticateResponseData()
                                    .setErrorMessage(null)
                                    .setAuthBytes(step.challenge())
                                    .setSessionLifetimeMs(
                                            step.identity()
                                                    .map(session::lifetimeMillis)
                                                    .orElse(0L)))
                    .now();
        } catch (AuthenticationException failed) {
            authenticator.record(request.context().origin(), failed);
            return delayed(request, failure(failed.rejection()));
        }
    }

    /** Kafka clients give up on any SASL error, but they retry after a bare disconnect. */
    private static Reply failure(RejectedException rejection) {
        return rejection.code() == ErrorCode.UNAUTHENTICATED
                ? failure(Errors.SASL_AUTHENTICATION_FAILED, rejection.getMessage())
                : Reply.none().thenDisconnect(rejection.getMessage());
    }

    private static Reply failure(Errors error, String message) {
        return Reply.of(
                        new SaslAuthenticateResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message))
                .thenDisconnect(message);
    }

    private static CompletionStage<Reply> delayed(KafkaRequest<?> request, Reply reply) {
        CompletableFuture<Reply> later = new CompletableFuture<>();
        request.onCancel(() -> later.complete(reply));
        var _ =
                request.connection()
                        .eventLoop()
                        .schedule(
                                () -> later.complete(reply),
                                FAILURE_DELAY.toMillis(),
                                TimeUnit.MILLISECONDS);
        return later;
    }
}
