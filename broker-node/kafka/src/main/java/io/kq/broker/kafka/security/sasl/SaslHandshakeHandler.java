package io.kq.broker.kafka.security.sasl;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.kafka.shaded.common.message.SaslHandshakeRequestData;
import io.kq.kafka.shaded.common.message.SaslHandshakeResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.concurrent.CompletionStage;

/** SaslHandshake: selects the mechanism of the exchange that follows. */
record SaslHandshakeHandler(KafkaAuthenticator authenticator)
        implements ApiHandler<SaslHandshakeRequestData> {

    @Override
    public ServedApi<SaslHandshakeRequestData> api() {
        return ServedApi.of(
                ApiKeys.SASL_HANDSHAKE, SaslHandshakeRequestData.class, 0, 1, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<SaslHandshakeRequestData> request) {
        Errors error =
                authenticator
                        .session(request.connection())
                        .handshake(request.body().mechanism(), request.version() >= 1);
        Reply reply =
                Reply.of(
                        new SaslHandshakeResponseData()
                                .setErrorCode(error.code())
                                .setMechanisms(authenticator.mechanisms(request.connection())));
        if (error == Errors.NONE) {
            return reply.now();
        }
        String why =
                error == Errors.UNSUPPORTED_SASL_MECHANISM
                        ? "The SASL mechanism is not one of the listener's: "
                                + authenticator.mechanisms(request.connection())
                                + "."
                        : "A SASL handshake must precede other requests, or repeat the connection's"
                                + " mechanism.";
        authenticator.record(
                request.context().origin(), new AuthenticationException(Means.NONE, why));
        return reply.thenDisconnect(why).now();
    }
}
