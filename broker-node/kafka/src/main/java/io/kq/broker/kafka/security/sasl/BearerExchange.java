package io.kq.broker.kafka.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.access.LoginPauses;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * OAUTHBEARER (RFC 7628). Extensions are ignored. An invalid token fails at once and without the
 * RFC's JSON challenge, because Kafka's protocol can carry the reason to the client.
 */
record BearerExchange(ClientAuthenticator authenticator, LoginPauses pauses)
        implements SaslExchange {

    private static final String SEPARATOR = "\u0001";
    private static final Pattern GS2_HEADER = Pattern.compile("[ny],(?:a=([^,]*))?,");
    private static final Pattern AUTH = Pattern.compile("auth=(?i:bearer) +(\\S+)\\s*");

    @Override
    public Step evaluate(byte[] message) throws AuthenticationException {
        String[] parts = new String(message, UTF_8).split(SEPARATOR, -1);
        Matcher header = GS2_HEADER.matcher(parts[0]);
        List<String> tokens =
                Arrays.stream(parts)
                        .skip(1)
                        .map(AUTH::matcher)
                        .filter(Matcher::matches)
                        .map(auth -> auth.group(1))
                        .toList();
        if (!header.matches() || tokens.size() != 1) {
            throw new AuthenticationException(
                    Means.TOKEN,
                    "The SASL/OAUTHBEARER message must have a GS2 header and one 'auth=Bearer"
                            + " <token>'.");
        }
        String authorizationId =
                Objects.requireNonNullElse(header.group(1), "")
                        .replace("=2C", ",")
                        .replace("=3D", "=");
        Identity identity = authenticator.byToken(tokens.get(0), pauses);
        return Step.success(SaslExchange.actingAsItself(identity, authorizationId, Means.TOKEN));
    }
}
