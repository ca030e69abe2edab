package io.kq.broker.kerberos;

import io.kq.broker.config.KerberosKeys;
import io.kq.broker.listener.KerberosRules;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.kerberos.KerberosTokens;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import io.kq.runtime.TokenBucket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.Oid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the Kerberos tickets of one listener. Every method throws a {@link RejectedException}
 * for a client that it does not accept. Any thread; waits only for {@link UsedTokens}.
 */
public final class TicketVerifier {

    private static final Logger LOG = LoggerFactory.getLogger(TicketVerifier.class);

    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

    /**
     * For a service without keys, the JDK tries those of the subject's first principal. This one
     * has none.
     */
    private static final KerberosPrincipal KEYLESS = new KerberosPrincipal("keyless@KQ.INVALID");

    private final KerberosRules rules;
    private final String defaultRealm;
    private final ServiceKeys keys;
    private final boolean isHttp;
    private final TicketBudget headerTokens;
    private final TicketBudget saslTokens;
    private final Optional<UsedTokens> used;
    private final TokenBucket warnings;
    private final Clock clock;

    /**
     * A token that was accepted.
     *
     * @param reply in base64, for a client that wants the server to prove itself too
     */
    public record Accepted(String principal, Optional<String> reply) {}

    /**
     * A SASL exchange (RFC 4752) whose ticket was accepted.
     *
     * @param server once it is complete, its authorization id is the client's principal
     */
    public record SaslStart(SaslServer server, ByteBuffer challenge) {}

    TicketVerifier(
            KerberosRules rules,
            String defaultRealm,
            boolean isHttp,
            TicketBudget headerTokens,
            TicketBudget saslTokens,
            Optional<UsedTokens> used,
            Clock clock) {
        this.rules = rules;
        this.defaultRealm = defaultRealm;
        this.keys = new ServiceKeys(rules, defaultRealm);
        this.isHttp = isHttp;
        this.headerTokens = headerTokens;
        this.saslTokens = saslTokens;
        this.used = used;
        this.warnings =
                new TokenBucket(
                        1.0 / WARNING_INTERVAL.toSeconds(), WARNING_INTERVAL, clock.nanoTime());
        this.clock = clock;
    }

    ServiceKeys keys() {
        return keys;
    }

    /** Verifies the first token of a SASL exchange. A token is accepted only once. */
    public SaslStart startSasl(byte[] token, String address) {
        return verify(token, address, saslTokens, () -> startSaslWithSubject(token));
    }

    private SaslStart startSaslWithSubject(byte[] token) throws SaslException {
        SaslServer server =
                Sasl.createSaslServer(
                        "GSSAPI", rules.service(), null, Map.of(), TicketVerifier::authorize);
        byte[] challenge = Objects.requireNonNullElse(server.evaluateResponse(token), new byte[0]);
        return new SaslStart(server, ByteBuffer.wrap(challenge));
    }

    /** A client can ask for any authorization id. As in Kafka, it gets its own. */
    private static void authorize(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof AuthorizeCallback authorize)) {
                throw new UnsupportedCallbackException(callback);
            }
            authorize.setAuthorized(true);
            authorize.setAuthorizedID(authorize.getAuthenticationID());
        }
    }

    /** Verifies the token of an {@code authorization} header. A token is accepted only once. */
    public Accepted accept(byte[] token, String address) {
        return verify(token, address, headerTokens, () -> acceptWithSubject(token));
    }

    private Accepted acceptWithSubject(byte[] token) throws GSSException {
        // Older JDKs ignore the channel binding of a token inside SPNEGO.
        Oid[] mechanisms =
                isHttp
                        ? new Oid[] {KerberosTokens.KERBEROS, KerberosTokens.SPNEGO}
                        : new Oid[] {KerberosTokens.KERBEROS};
        GSSManager manager = GSSManager.getInstance();
        GSSContext context =
                manager.createContext(
                        manager.createCredential(
                                null,
                                GSSCredential.INDEFINITE_LIFETIME,
                                mechanisms,
                                GSSCredential.ACCEPT_ONLY));
        if (!isHttp) {
            context.setChannelBinding(KerberosTokens.grpcBinding());
        }
        byte[] reply = context.acceptSecContext(token, 0, token.length);
        if (!context.isEstablished()) {
            throw new GSSException(GSSException.FAILURE, 0, "it needs a second round");
        }
        // The JDK's native provider ignores the subject, and takes any key of the host's keytab.
        if (!hasKeyOf(keys.current(), context.getTargName().toString())) {
            throw new GSSException(GSSException.BAD_NAME, 0, "it is for another service");
        }
        return new Accepted(
                context.getSrcName().toString(),
                Optional.ofNullable(reply).map(Base64.getEncoder()::encodeToString));
    }

    private <T> T verify(byte[] token, String address, TicketBudget budget, Callable<T> action) {
        List<KerberosKey> current = keys.current();
        if (current.isEmpty()) {
            throw warned(
                    new RejectedException(
                            isHttp ? ErrorCode.UNAUTHENTICATED : ErrorCode.TOKEN_EXPIRED,
                            "The node's keytab has no key of " + rules.wanted() + "."));
        }
        // The JDK would try another key, and its replay cache is keyed on this name.
        TicketLabel label = TicketLabel.of(token).orElseThrow(TicketRejection::noTicket);
        if (!hasKeyOf(current, label.service())) {
            throw TicketRejection.unknownService(label);
        }
        checkBudget(budget, address);
        boolean isAccepted = false;
        try {
            T result = withKeys(current, action);
            used.ifPresent(tokens -> tokens.use(label.authenticator(), clock.epochMillis()));
            isAccepted = true;
            return result;
        } catch (RejectedException usedOrUnrecorded) {
            throw warned(usedOrUnrecorded);
        } catch (RuntimeException failure) {
            // The JDK's parsers throw unchecked exceptions for some malformed tokens.
            keys.noteFailed(label, clock.nanoTime());
            RejectedException rejection = TicketRejection.of(failure, label, current);
            throw rejection.code().isRetriable() ? warned(rejection) : rejection;
        } finally {
            budget.charge(address, isAccepted, clock.nanoTime());
        }
    }

    /** The JDK takes an acceptor's keys from the current subject. */
    private static <T> T withKeys(List<KerberosKey> keys, Callable<T> action) {
        try {
            return Subject.callAs(
                    new Subject(true, Set.of(KEYLESS), Set.of(), Set.copyOf(keys)), action);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : e;
        }
    }

    private static boolean hasKeyOf(List<KerberosKey> keys, String service) {
        return keys.stream().anyMatch(key -> key.getPrincipal().getName().equals(service));
    }

    private void checkBudget(TicketBudget budget, String address) {
        long waitMillis = Duration.ofNanos(budget.waitNanos(address, clock.nanoTime())).toMillis();
        if (waitMillis > 0) {
            throw warned(
                    new RejectedException(
                                    ErrorCode.QUOTA_EXCEEDED,
                                    "Too many Kerberos tokens: the node verifies "
                                            + TicketBudget.SHARE_PER_SECOND
                                            + " a second for each address, and "
                                            + TicketBudget.COMMON_PER_SECOND
                                            + " more for all together.")
                            .with(RejectionCodec.RETRY_AFTER_MS, Long.toString(waitMillis)));
        }
    }

    /** A Kafka client that should retry is only disconnected, so it cannot show the reason. */
    private RejectedException warned(RejectedException rejection) {
        if (warnings.takeUnlessOwing(1, clock.nanoTime()) == 0) {
            LOG.warn("Failed to verify a Kerberos ticket: {}", rejection.getMessage());
        }
        return rejection;
    }

    /** The user name of a verified principal. */
    public String userOf(String principal) {
        Optional<String> user = rules.names().nameOf(principal, defaultRealm);
        if (user.isEmpty()) {
            throw TicketRejection.permanent(
                    "No rule of "
                            + KerberosKeys.NAME_RULES.name()
                            + " gives "
                            + TicketLabel.printable(principal)
                            + " a user name. "
                            + (defaultRealm.isEmpty()
                                    ? "The node's krb5.conf has no default realm."
                                    : "DEFAULT maps only the realm " + defaultRealm + "."));
        }
        return user.get();
    }

    /** What a client without credentials should send. */
    public String hint() {
        return "log in with a Kerberos ticket for the service "
                + rules.service()
                + (keys.current().isEmpty() ? ", of which the node's keytab has no key" : "");
    }
}
