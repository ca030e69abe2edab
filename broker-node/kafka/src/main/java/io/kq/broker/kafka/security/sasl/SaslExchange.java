package io.kq.broker.kafka.security.sasl;

import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.Identity;
import java.util.Optional;

/** The server's side of one SASL exchange. It is not used again after it succeeds or fails. */
interface SaslExchange {

    /**
     * The result of one message.
     *
     * @param challenge for the client; the receiver owns the array
     * @param identity empty: the client has to send another message
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Step(byte[] challenge, Optional<Identity> identity) {

        static Step success(Identity identity) {
            return new Step(new byte[0], Optional.of(identity));
        }
    }

    /** Processes the client's next message. */
    Step evaluate(byte[] message) throws AuthenticationException;

    /**
     * Rejects an attempt to act as somebody else.
     *
     * @param authorizationId empty if the client sent none
     */
    static Identity actingAsItself(Identity identity, String authorizationId, Means means)
            throws AuthenticationException {
        if (!authorizationId.isEmpty() && !authorizationId.equals(identity.principal().name())) {
            throw new AuthenticationException(
                    means,
                    "The SASL authorization id must be empty or the authenticated user's name.");
        }
        return identity;
    }
}
