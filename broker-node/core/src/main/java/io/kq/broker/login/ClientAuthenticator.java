package io.kq.broker.login;

import io.kq.broker.access.CallerName;
import io.kq.broker.access.LoginPauses;
import io.kq.broker.access.TokenVerifier;
import io.kq.broker.access.VerifiedToken;
import io.kq.broker.kerberos.TicketVerifier;
import io.kq.broker.listener.CertificateNaming;
import io.kq.broker.listener.LoginRules;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Decides who the clients of one listener are. The protocols only extract the credential, so the
 * same credential gives the same principal in all of them. A token or password overrides a
 * certificate. Any thread.
 */
public final class ClientAuthenticator {

    private static final String WRONG_PASSWORD = "The user name or the password is wrong.";

    private final Optional<TokenVerifier> tokens;
    private final Optional<TokenVerifier> idTokens;
    private final Optional<PasswordVerifier> passwords;
    private final Optional<TicketVerifier> tickets;
    private final LoginRules rules;
    private final Predicate<SSLSession> trust;
    private final Clock clock;

    /**
     * The verifiers are the node's, and must be present for what {@code rules} accept.
     *
     * @param trust whether the listener's CAs issued a session's client certificate
     */
    public ClientAuthenticator(
            Optional<TokenVerifier> tokens,
            Optional<PasswordVerifier> passwords,
            LoginRules rules,
            Predicate<SSLSession> trust,
            Clock clock) {
        this(tokens, Optional.empty(), passwords, Optional.empty(), rules, trust, clock);
    }

    /**
     * With {@code idTokens}, it also accepts a single sign-on, and admits nobody anonymously.
     *
     * @param tickets the listener's own, if it offers GSSAPI
     */
    public ClientAuthenticator(
            Optional<TokenVerifier> tokens,
            Optional<TokenVerifier> idTokens,
            Optional<PasswordVerifier> passwords,
            Optional<TicketVerifier> tickets,
            LoginRules rules,
            Predicate<SSLSession> trust,
            Clock clock) {
        this.tokens = tokens;
        this.idTokens = idTokens;
        this.passwords = passwords;
        this.tickets = tickets;
        this.rules = rules;
        this.trust = trust;
        this.clock = clock;
    }

    public LoginRules rules() {
        return rules;
    }

    public boolean acceptsTokens() {
        return rules.sasl().acceptsTokens();
    }

    boolean acceptsIdTokens() {
        return idTokens.isPresent();
    }

    public boolean acceptsPasswords() {
        return rules.sasl().acceptsPasswords();
    }

    public boolean acceptsTickets() {
        return rules.sasl().acceptsTickets();
    }

    /** Requires {@link #acceptsTickets}. */
    public TicketVerifier tickets() {
        return tickets.orElseThrow();
    }

    /** A client that sent neither a token nor a password: its certificate names it, if any. */
    public Identity byConnection(Optional<SSLSession> tls) throws AuthenticationException {
        ClientCertificate certificate = trustedCertificate(tls).orElse(null);
        Optional<CertificateNaming> naming = rules.certificates().naming();
        if (certificate == null || naming.isEmpty()) {
            if (!rules.admitsAnonymous() || acceptsIdTokens()) {
                throw new AuthenticationException(
                        Means.NONE, "Authentication is required: " + hint() + ".");
            }
            return Identity.ANONYMOUS;
        }
        if (certificate.principal().isEmpty()) {
            throw new AuthenticationException(
                    Means.CERTIFICATE,
                    "The client's certificate has no "
                            + naming.get().source()
                            + " that is a valid principal name.");
        }
        return new Identity(
                certificate.principal().get(),
                Optional.empty(),
                certificate.namesNode(),
                List.of());
    }

    /** A client that logs in needs a trusted certificate too, where the listener requires one. */
    public void checkConnection(Optional<SSLSession> tls) throws AuthenticationException {
        if (rules.certificates().areRequired()
                && tls.isPresent()
                && trustedCertificate(tls).isEmpty()) {
            throw new AuthenticationException(
                    Means.CERTIFICATE, "This listener requires a client certificate.");
        }
    }

    private Optional<ClientCertificate> trustedCertificate(Optional<SSLSession> tls)
            throws AuthenticationException {
        if (tls.isEmpty() || !rules.certificates().areRequested()) {
            return Optional.empty();
        }
        Optional<ClientCertificate> certificate =
                ClientCertificate.of(tls.get(), rules.certificates(), trust);
        // TLS checks both in a full handshake, but not when a session is resumed.
        if (certificate.isPresent() && certificate.get().expiresAtMillis() < clock.epochMillis()) {
            throw new AuthenticationException(
                    Means.CERTIFICATE, "The client's certificate has expired.");
        }
        if (certificate.isPresent() && !certificate.get().isTrusted()) {
            throw new AuthenticationException(
                    Means.CERTIFICATE, "This listener does not trust the client's certificate.");
        }
        return certificate;
    }

    private String hint() {
        if (!rules.sasl().isEnabled()) {
            return acceptsIdTokens() ? "use single sign-on" : "present a client certificate";
        }
        List<String> ways = new ArrayList<>();
        if (acceptsTokens()) {
            ways.add("send a token as 'authorization: Bearer <token>'");
        }
        if (acceptsPasswords()) {
            ways.add("log in with a user name and password");
        }
        tickets.ifPresent(verifier -> ways.add(verifier.hint()));
        return String.join(", or ", ways);
    }

    /**
     * A client that sent a JWT. Requires {@link #acceptsTokens}.
     *
     * @param pauses of the connection; null for a caller in this process
     */
    public Identity byToken(String text, @Nullable LoginPauses pauses)
            throws AuthenticationException {
        TokenVerifier verifier = tokens.orElseThrow();
        try {
            VerifiedToken token =
                    verifier.known(text)
                            .orElseGet(() -> paced(() -> verifier.verify(text), pauses));
            return Identity.of(token, new Login.Token(text, token.endsAtMillis()));
        } catch (RejectedException rejection) {
            throw new AuthenticationException(Means.TOKEN, rejection);
        }
    }

    /** A user of the console who sent an ID token. Requires {@link #acceptsIdTokens}. */
    Identity byIdToken(String text) throws AuthenticationException {
        try {
            VerifiedToken token = idTokens.orElseThrow().verify(text);
            return Identity.of(
                    token, new Login.IdToken(new Login.Token(text, token.endsAtMillis())));
        } catch (RejectedException rejection) {
            throw new AuthenticationException(Means.TOKEN, rejection);
        }
    }

    /** A client that sent a Kerberos token in a header. Requires {@link #acceptsTickets}. */
    Identity byTicket(
            byte[] token, String address, @Nullable LoginPauses pauses, Consumer<String> reply)
            throws AuthenticationException {
        try {
            TicketVerifier.Accepted accepted =
                    paced(() -> tickets().accept(token, address), pauses);
            Identity identity = byVerifiedPrincipal(accepted.principal());
            accepted.reply().ifPresent(reply);
            return identity;
        } catch (RejectedException rejection) {
            throw new AuthenticationException(Means.TICKET, rejection);
        }
    }

    /** A client whose Kerberos ticket the listener's {@link #tickets} have already accepted. */
    public Identity byVerifiedPrincipal(String principal) throws AuthenticationException {
        Optional<Principal> user;
        try {
            user = CallerName.of(tickets().userOf(principal));
        } catch (RejectedException unnamed) {
            throw new AuthenticationException(Means.TICKET, unnamed);
        }
        if (user.isEmpty()) {
            throw new AuthenticationException(
                    Means.TICKET,
                    "sasl.kerberos.principal.to.local.rules gives the client's principal a name"
                            + " that is empty, reserved or too long.");
        }
        return Identity.of(user.get(), new Login.Ticket(principal));
    }

    private <T> T paced(Supplier<T> verification, @Nullable LoginPauses pauses) {
        if (pauses == null) {
            return verification.get();
        }
        Duration pause = pauses.left(clock.nanoTime());
        if (pause.toMillis() > 0) {
            throw retryAfter("Too many invalid tokens on this connection", pause);
        }
        try {
            T verified = verification.get();
            pauses.succeeded();
            return verified;
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.QUOTA_EXCEEDED) {
                pauses.failed(clock.nanoTime());
            }
            throw rejection;
        }
    }

    static RejectedException retryAfter(String cause, Duration pause) {
        long millis = Math.max(1, pause.toMillis());
        return new RejectedException(
                        ErrorCode.QUOTA_EXCEEDED,
                        cause + ": the next one is checked in " + millis + " ms.")
                .with(RejectionCodec.RETRY_AFTER_MS, Long.toString(millis));
    }

    /**
     * A client that sent its password. Requires {@link #acceptsPasswords}.
     *
     * @param address the client's, by which repeated failures are slowed down
     */
    public Identity byPassword(String user, String password, String address)
            throws AuthenticationException {
        try {
            return passwordIdentity(
                    user,
                    passwords
                            .orElseThrow()
                            .verify(user, password, rules.sasl().passwords(), address));
        } catch (RejectedException busy) {
            throw new AuthenticationException(Means.PASSWORD, busy);
        }
    }

    /**
     * The credential for a SCRAM exchange. An unknown user gets one that no password matches, so
     * that the exchange does not reveal which users exist. Requires {@link #acceptsPasswords}.
     */
    public ScramCredential scramCredential(String user, ScramMechanism mechanism) {
        return passwords.orElseThrow().credentialOrDecoy(user, mechanism);
    }

    /** A client that has proven in a SCRAM exchange that it knows the credential's password. */
    public Identity byScramProof(String user, ScramCredential credential)
            throws AuthenticationException {
        return passwordIdentity(
                user,
                Optional.of(credential)
                        .filter(proven -> isValid(new Login.Password(user, proven))));
    }

    private static Identity passwordIdentity(String user, Optional<ScramCredential> matched)
            throws AuthenticationException {
        Optional<Principal> principal = CallerName.of(user);
        if (matched.isEmpty() || principal.isEmpty()) {
            throw wrongPassword();
        }
        return Identity.of(principal.get(), new Login.Password(user, matched.get()));
    }

    /** The same for an unknown user and a wrong password. */
    public static AuthenticationException wrongPassword() {
        return new AuthenticationException(Means.PASSWORD, WRONG_PASSWORD);
    }

    /** Whether the login would still succeed. Checking a token may cost a signature check. */
    public boolean isValid(Login login) {
        if (login instanceof Login.Token token) {
            return tokens.orElseThrow().holds(token.text());
        }
        if (login instanceof Login.IdToken id) {
            return idTokens.orElseThrow().holds(id.token().text());
        }
        if (login instanceof Login.Password password) {
            return passwords.orElseThrow().isCurrent(password.user(), password.credential());
        }
        return login instanceof Login.Ticket;
    }
}
