package io.kq.broker.kafka.security.sasl;

import io.kq.broker.kerberos.TicketVerifier;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.protocol.RejectedException;
import java.util.Objects;
import java.util.Optional;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/** GSSAPI (RFC 4752) with Kerberos. As in Kafka, it has no security layer: TLS provides that. */
final class KerberosExchange implements SaslExchange {

    private final ClientAuthenticator authenticator;
    private final String address;

    /** Null until the first message, which has the ticket. */
    private @Nullable SaslServer server;

    KerberosExchange(ClientAuthenticator authenticator, String address) {
        this.authenticator = authenticator;
        this.address = address;
    }

    @Override
    public Step evaluate(byte[] message) throws AuthenticationException {
        if (server == null) {
            try {
                TicketVerifier.SaslStart start =
                        authenticator.tickets().startSasl(message, address);
                server = start.server();
                return new Step(start.challenge().array(), Optional.empty());
            } catch (RejectedException rejection) {
                throw new AuthenticationException(Means.TICKET, rejection);
            }
        }
        byte[] challenge;
        try {
            challenge = Objects.requireNonNullElse(server.evaluateResponse(message), new byte[0]);
        } catch (SaslException | RuntimeException failure) {
            // The JDK's parsers throw unchecked exceptions for some malformed tokens.
            throw new AuthenticationException(
                    Means.TICKET,
                    "The SASL/GSSAPI message after the ticket is invalid, or asks for a"
                            + " security layer.");
        }
        return server.isComplete()
                ? Step.success(authenticator.byVerifiedPrincipal(server.getAuthorizationID()))
                : new Step(challenge, Optional.empty());
    }
}
