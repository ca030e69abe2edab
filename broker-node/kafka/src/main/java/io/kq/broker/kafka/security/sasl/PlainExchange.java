package io.kq.broker.kafka.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.access.LoginPauses;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import java.util.regex.Pattern;

/**
 * PLAIN (RFC 4616). The password is a SCRAM user's, or a JWT for clients without OAUTHBEARER. A
 * token names the principal by itself, so the user name that comes with it is ignored.
 */
record PlainExchange(ClientAuthenticator authenticator, LoginPauses pauses, String address)
        implements SaslExchange {

    /** Three base64url parts, of which the first is a JSON object. */
    private static final Pattern JWT = Pattern.compile("eyJ[\\w-]*\\.[\\w-]+\\.[\\w-]+");

    @Override
    public Step evaluate(byte[] message) throws AuthenticationException {
        String[] parts = new String(message, UTF_8).split("\0", 4);
        if (parts.length != 3 || parts[1].isEmpty() || parts[2].isEmpty()) {
            throw new AuthenticationException(
                    Means.PASSWORD, "The SASL/PLAIN message must have a user name and a password.");
        }
        String secret = parts[2];
        boolean isToken =
                authenticator.acceptsTokens()
                        && (!authenticator.acceptsPasswords()
                                || JWT.matcher(secret.strip()).matches());
        Identity identity =
                isToken
                        ? authenticator.byToken(secret.strip(), pauses)
                        : authenticator.byPassword(parts[1], secret, address);
        // Some libraries always repeat the user name as the authorization id.
        String authorizationId = parts[0].equals(parts[1]) ? "" : parts[0];
        return Step.success(
                SaslExchange.actingAsItself(
                        identity, authorizationId, isToken ? Means.TOKEN : Means.PASSWORD));
    }
}
