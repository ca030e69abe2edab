package io.kq.broker.console;

import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthorizationHeader;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.login.Login;
import io.kq.broker.request.AccessRecord;
import io.kq.broker.rpc.http.HttpCall;

/**
 * Verifies Kerberos tokens at the admin port. A token works once, so it cannot be left to the
 * services, of which one request may call several. Any thread.
 */
public record Tickets(ClientAuthenticator authenticator, AccessRecord record) {

    static final String CHALLENGE_HEADER = "WWW-Authenticate";

    boolean isToken(String authorization) {
        return new AuthorizationHeader(authenticator).isTicket(authorization);
    }

    /**
     * The sender of a header that {@link #isToken}. A failure is audited.
     *
     * @throws io.kq.protocol.RejectedException the token is not accepted
     */
    Identity verify(HttpCall call, String authorization) {
        try {
            return new AuthorizationHeader(authenticator)
                    .identify(
                            authorization,
                            call::host,
                            null,
                            reply -> call.addResponseHeader(CHALLENGE_HEADER, reply))
                    .orElseThrow();
        } catch (AuthenticationException failed) {
            record.unauthenticated(
                    Identity.ANONYMOUS.caller(call.host(), "", "", ""),
                    "console",
                    failed.means(),
                    failed.rejection().getMessage());
            throw failed.rejection();
        }
    }

    /** The user of a session, which was opened with a ticket of this principal. */
    Identity ofSession(String principal) {
        try {
            return authenticator.byVerifiedPrincipal(principal);
        } catch (AuthenticationException failed) {
            throw failed.rejection();
        }
    }

    static String principal(Identity verified) {
        return ((Login.Ticket) verified.login().orElseThrow()).principal();
    }
}
