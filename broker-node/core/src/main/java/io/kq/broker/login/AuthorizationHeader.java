package io.kq.broker.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.access.LoginPauses;
import io.kq.broker.access.OidcClient;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.protocol.rpc.CallHeaders;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authenticates by the {@code authorization} header of gRPC and HTTP. Any thread. */
public record AuthorizationHeader(ClientAuthenticator authenticator) {

    /**
     * Who the header names.
     *
     * @param pauses of the connection; null for a caller in this process
     * @return empty if there is no header, or this node checks none of its kind
     */
    public Optional<Identity> identify(
            @Nullable String header, Supplier<String> address, @Nullable LoginPauses pauses)
            throws AuthenticationException {
        return identify(header, address, pauses, reply -> {});
    }

    /**
     * The same over HTTP.
     *
     * @param reply takes the {@code WWW-Authenticate} header with which the node proves itself to a
     *     Kerberos client
     */
    public Optional<Identity> identify(
            @Nullable String header,
            Supplier<String> address,
            @Nullable LoginPauses pauses,
            Consumer<String> reply)
            throws AuthenticationException {
        if (header != null && isTicket(header)) {
            return Optional.of(
                    authenticator.byTicket(
                            ticket(header),
                            address.get(),
                            pauses,
                            token -> reply.accept(CallHeaders.NEGOTIATE + token)));
        }
        if (header != null && authenticator.acceptsIdTokens() && has(header, OidcClient.SCHEME)) {
            return Optional.of(authenticator.byIdToken(value(header, OidcClient.SCHEME)));
        }
        if (header != null && authenticator.acceptsPasswords() && has(header, CallHeaders.BASIC)) {
            return Optional.of(byPassword(value(header, CallHeaders.BASIC), address.get()));
        }
        if (header != null && authenticator.acceptsTokens()) {
            if (!has(header, CallHeaders.BEARER)) {
                throw new AuthenticationException(
                        Means.TOKEN,
                        "The 'authorization' header is not of the form 'Bearer <token>'.");
            }
            return Optional.of(authenticator.byToken(value(header, CallHeaders.BEARER), pauses));
        }
        return Optional.empty();
    }

    /** Whether {@link #identify} would take the header for a Kerberos token, which works once. */
    public boolean isTicket(String header) {
        return authenticator.acceptsTickets() && has(header, CallHeaders.NEGOTIATE);
    }

    private static byte[] ticket(String header) throws AuthenticationException {
        try {
            return Base64.getDecoder().decode(value(header, CallHeaders.NEGOTIATE));
        } catch (IllegalArgumentException e) {
            throw new AuthenticationException(
                    Means.TICKET,
                    "The 'authorization' header is not of the form 'Negotiate <base64 token>'.");
        }
    }

    private static boolean has(String header, String scheme) {
        return header.regionMatches(true, 0, scheme, 0, scheme.length());
    }

    private static String value(String header, String scheme) {
        return header.substring(scheme.length()).strip();
    }

    /** RFC 7617. */
    private Identity byPassword(String encoded, String address) throws AuthenticationException {
        String pair;
        try {
            pair = new String(Base64.getDecoder().decode(encoded), UTF_8);
        } catch (IllegalArgumentException e) {
            throw malformedBasic();
        }
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw malformedBasic();
        }
        return authenticator.byPassword(
                pair.substring(0, colon), pair.substring(colon + 1), address);
    }

    private static AuthenticationException malformedBasic() {
        return new AuthenticationException(
                Means.PASSWORD,
                "The 'authorization' header is not of the form 'Basic <base64 of user:password>'.");
    }
}
