package io.kq.broker.console;

import io.kq.broker.access.OidcClient;
import io.kq.broker.console.rpc.Asker;
import io.kq.broker.login.Identity;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.broker.rpc.http.HttpCredentials;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.CallHeaders;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * Extracts a request's credentials for the services, which authenticate all but Kerberos tickets.
 * Otherwise it enforces only what the client port enforces in its TLS handshake. Any thread.
 *
 * @param singleSignOn whether the services verify ID tokens, which need no certificate
 * @param trusted whether a session's certificate is still trusted; a resumed one may not be
 */
record Credentials(
        boolean certificatesRequired,
        boolean singleSignOn,
        Predicate<SSLSession> trusted,
        PasswordSessions sessions,
        Optional<Tickets> tickets) {

    /**
     * The caller's credentials, with a session replaced by its password. Call it once: a Kerberos
     * token is used up.
     *
     * @throws RejectedException PERMISSION_DENIED without a required certificate, UNAUTHENTICATED
     *     if the certificate or the session is no longer valid
     */
    Asker of(HttpCall call) {
        HttpCredentials given = withCertificateChecked(call);
        Optional<Identity> verified =
                given.authorization().flatMap(header -> ticketHolder(call, header));
        return new Asker(
                verified.isPresent()
                        ? Optional.empty()
                        : given.authorization().map(sessions::resolve),
                call.host(),
                given.certificate(),
                verified);
    }

    private Optional<Identity> ticketHolder(HttpCall call, String header) {
        return tickets.flatMap(port ->
                port.isToken(header)
                        ? Optional.of(port.verify(call, header))
                        : sessions.principal(header).map(port::ofSession));
    }

    private HttpCredentials withCertificateChecked(HttpCall call) {
        HttpCredentials given = presented(call);
        if (given.lostTrust()) {
            throw new RejectedException(
                    ErrorCode.UNAUTHENTICATED,
                    "The client's certificate has expired, or its CA is no longer trusted.");
        }
        boolean hasIdToken =
                singleSignOn && given.authorization().orElse("").startsWith(OidcClient.SCHEME);
        if (given.failsHandshake(certificatesRequired && !hasIdToken)) {
            throw new RejectedException(
                    singleSignOn ? ErrorCode.UNAUTHENTICATED : ErrorCode.PERMISSION_DENIED,
                    "A trusted client certificate is required (tls.client.auth or ssl.client.auth)."
                            + (call.tls().isPresent()
                                    ? ""
                                    : " The admin port uses TLS only if admin.listener is not a"
                                            + " loopback address."));
        }
        return given;
    }

    /** For a request that anybody may send. */
    Asker withoutLogin(HttpCall call) {
        return new Asker(Optional.empty(), call.host(), presented(call).certificate());
    }

    /** Whether the certificate and the session that {@link #of} accepted still hold. */
    boolean areValid(HttpCall call) {
        try {
            Optional<String> _ =
                    withCertificateChecked(call).authorization().map(sessions::resolve);
            return true;
        } catch (RejectedException invalid) {
            return false;
        }
    }

    /**
     * The {@code Authorization} header that stands for the call's password, which is not checked.
     *
     * @throws RejectedException INVALID_ARGUMENT if the call has no password
     */
    String newSession(HttpCall call) {
        String basic = CallHeaders.BASIC;
        return presented(call)
                .authorization()
                .filter(header -> header.regionMatches(true, 0, basic, 0, basic.length()))
                .map(sessions::open)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "A session needs the header 'Authorization: Basic'."));
    }

    /** The same for a caller whose Kerberos ticket has been verified. */
    String newSession(Identity verified) {
        return sessions.openFor(Tickets.principal(verified));
    }

    /** Whether the call has a Kerberos token, or none although it could. */
    boolean signsInWithTicket(HttpCall call) {
        return tickets.isPresent()
                && presented(call).authorization().map(tickets.get()::isToken).orElse(true);
    }

    /** Lets a 401 ask for a Kerberos token, if the call has no credentials. */
    void offerTickets(HttpCall call, int status) {
        if (status == 401 && tickets.isPresent() && presented(call).authorization().isEmpty()) {
            call.addResponseHeader(Tickets.CHALLENGE_HEADER, CallHeaders.NEGOTIATE.strip());
        }
    }

    /** Whoever has a session may end it, so nothing else is checked. */
    void closeSession(HttpCall call) {
        sessions.close(presented(call).authorization().orElse(""));
    }

    private HttpCredentials presented(HttpCall call) {
        return HttpCredentials.of(call, trusted);
    }
}
