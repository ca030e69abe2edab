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
    private final TicketVerifier tickets;

    /** Null until the first message, which has the ticket. */
    private @Nullable SaslServer server;

    KerberosExchange(ClientAuthenticator authenticator) {
        this.authenticator = authenticator;
        this.tickets = authenticator.tickets();
    }

    @Override
    public Step evaluate(byte[] message) throws AuthenticationException {
        boolean hasTicket = server == null;
        byte[] challenge;
        try {
            if (server == null) {
                server = tickets.newSaslServer();
            }
            challenge = Objects.requireNonNullElse(server.evaluateResponse(message), new byte[0]);
        } catch (RejectedException noKeys) {
            throw new AuthenticationException(Means.TICKET, noKeys);
        } catch (SaslException | RuntimeException failure) {
            // The JDK's parsers throw unchecked exceptions for some malformed tokens.
            throw hasTicket
                    ? new AuthenticationException(Means.TICKET, tickets.rejection(failure, message))
                    : new AuthenticationException(
                            Means.TICKET,
                            "The SASL/GSSAPI message after the ticket is invalid, or asks for a"
                                    + " security layer.");
        }
        return server.isComplete()
                ? Step.success(authenticator.byVerifiedPrincipal(server.getAuthorizationID()))
                : new Step(challenge, Optional.empty());
    }
}
