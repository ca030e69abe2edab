package io.kq.broker.kafka.security.sasl;

import io.kq.broker.access.LoginPauses;
import io.kq.broker.config.SaslMechanism;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.login.Login;
import io.kq.broker.login.OpenLogins;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.runtime.Clock;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The authentication state of one Kafka connection. A connection has one principal for its whole
 * life, so that nothing cached for it, such as a fetch session, passes to another. Event loop only.
 */
final class SaslSession implements AutoCloseable {

    /**
     * The connection limits requests to this size only until its first login, and parsing a message
     * can take many times its size.
     */
    static final int MESSAGE_BYTES_MAX = 128 << 10;

    private enum State {
        /** Only ApiVersions so far. */
        NEW,
        /** It sent a request without SASL, so its certificate names it, or it is anonymous. */
        WITHOUT_SASL,
        /** Between a handshake and the end of its exchange. */
        EXCHANGING,
        LOGGED_IN,
        /** It is about to be closed. */
        FAILED
    }

    private final KafkaConnection connection;
    private final ClientAuthenticator authenticator;
    private final OpenLogins logins;
    private final Clock clock;
    private final String address;
    private final LoginPauses pauses = new LoginPauses();

    private State state = State.NEW;
    private String mechanism = "";
    private boolean usesBareTokens;

    /** Not null exactly while the state is EXCHANGING. */
    private @Nullable SaslExchange exchange;

    /** From the last successful exchange; it is kept during re-authentication. */
    private @Nullable Identity identity;

    /** When that exchange must have been repeated, since the epoch. */
    private long reauthenticateAtMillis = Long.MAX_VALUE;

    private OpenLogins.@Nullable Watch watch;

    SaslSession(
            KafkaConnection connection,
            ClientAuthenticator authenticator,
            OpenLogins logins,
            Clock clock) {
        this.connection = connection;
        this.authenticator = authenticator;
        this.logins = logins;
        this.clock = clock;
        InetSocketAddress remote = connection.remoteAddress();
        this.address =
                remote.isUnresolved()
                        ? remote.getHostString()
                        : remote.getAddress().getHostAddress();
    }

    String address() {
        return address;
    }

    /** Whether it has a principal, or needs no SASL to get one. */
    boolean isAuthenticated() {
        if (state != State.NEW) {
            return state == State.WITHOUT_SASL || identity != null;
        }
        try {
            authenticator.byConnection(connection.tlsSession());
            return true;
        } catch (AuthenticationException notYet) {
            return false;
        }
    }

    /** The client behind a request that is not part of authentication. */
    Identity identify() throws AuthenticationException {
        if (state == State.NEW || state == State.WITHOUT_SASL) {
            Identity byConnection = authenticator.byConnection(connection.tlsSession());
            state = State.WITHOUT_SASL;
            return byConnection;
        }
        if (state != State.LOGGED_IN || identity == null) {
            throw new AuthenticationException(Means.NONE, "The SASL exchange is not complete.");
        }
        Login login = identity.login().orElseThrow();
        if (login.expiresAtMillis() <= clock.epochMillis()) {
            throw new AuthenticationException(Means.TOKEN, "The connection's token has expired.");
        }
        // As in Kafka, an idle connection stays open: clients re-authenticate before their next
        // request.
        if (reauthenticateAtMillis <= clock.epochMillis()) {
            throw new AuthenticationException(
                    login.means(),
                    "The client did not re-authenticate within connections.max.reauth.ms.");
        }
        if (login instanceof Login.Password && !authenticator.isValid(login)) {
            throw new AuthenticationException(
                    Means.PASSWORD, "The connection's password is no longer valid.");
        }
        return identity;
    }

    /**
     * Starts an exchange: the first one, or a re-authentication (KIP-368).
     *
     * @param isFramed whether the exchange will use SaslAuthenticate requests and not bare tokens
     * @return NONE, or the error after which the connection has to be closed
     */
    Errors handshake(String requested, boolean isFramed) {
        boolean isRepeat = state == State.LOGGED_IN && isFramed && requested.equals(mechanism);
        boolean isExpected = state == State.NEW || isRepeat;
        fail();
        SaslMechanisms mechanisms = new SaslMechanisms(authenticator);
        if (!mechanisms.names().contains(requested)) {
            return Errors.UNSUPPORTED_SASL_MECHANISM;
        }
        if (!isExpected) {
            return Errors.ILLEGAL_SASL_STATE;
        }
        mechanism = requested;
        usesBareTokens = !isFramed;
        exchange = mechanisms.start(requested, pauses, address);
        state = State.EXCHANGING;
        return Errors.NONE;
    }

    /**
     * Whether the client expects no response to the message that was just evaluated. GSSAPI ends
     * with a message of the client, and after SaslHandshake v0 Kafka sends not even an empty token.
     */
    boolean endsSilently() {
        return state == State.LOGGED_IN
                && usesBareTokens
                && mechanism.equals(SaslMechanism.GSSAPI.saslName());
    }

    boolean isExchanging() {
        return state == State.EXCHANGING;
    }

    /** Processes a message of the exchange. After any exception the session admits nothing. */
    SaslExchange.Step evaluate(byte[] message) throws AuthenticationException {
        SaslExchange current = Objects.requireNonNull(exchange);
        fail();
        if (message.length > MESSAGE_BYTES_MAX) {
            throw new AuthenticationException(
                    Means.NONE,
                    "The SASL message has "
                            + message.length
                            + " bytes; the maximum is "
                            + MESSAGE_BYTES_MAX
                            + ".");
        }
        authenticator.checkConnection(connection.tlsSession());
        SaslExchange.Step step = current.evaluate(message);
        if (step.identity().isPresent()) {
            logIn(step.identity().get());
        } else {
            exchange = current;
            state = State.EXCHANGING;
        }
        return step;
    }

    private void logIn(Identity verified) throws AuthenticationException {
        Login login = verified.login().orElseThrow();
        if (identity != null && !identity.principal().equals(verified.principal())) {
            throw new AuthenticationException(
                    login.means(),
                    "Re-authentication must not change the principal from "
                            + identity.principal()
                            + " to "
                            + verified.principal()
                            + ".");
        }
        close();
        watch =
                logins.watch(
                        login,
                        why -> connection.disconnect("its " + login.means().noun() + " " + why));
        identity = verified;
        Duration lifetime = authenticator.rules().lifetime();
        if (!lifetime.isZero()) {
            reauthenticateAtMillis = clock.epochMillis() + lifetime.toMillis();
        }
        state = State.LOGGED_IN;
    }

    /** How long a login lasts, as a client is told; zero: it does not expire. */
    long lifetimeMillis(Identity verified) {
        long expiresAtMillis =
                Math.min(verified.login().orElseThrow().expiresAtMillis(), reauthenticateAtMillis);
        return expiresAtMillis == Long.MAX_VALUE
                ? 0
                : Math.max(1, expiresAtMillis - clock.epochMillis());
    }

    /** Admits nothing from now on. */
    void fail() {
        state = State.FAILED;
        exchange = null;
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }
}
