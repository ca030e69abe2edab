package io.kq.broker.access;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Which tokens are valid.
 *
 * @param keys the issuer's JSON Web Key Set: a {@code file}, {@code https} or loopback {@code http}
 *     URI
 * @param keysCa the CAs of an {@code https} URI's server; empty: the system trust store
 * @param claim that names the client
 * @param audienceClaim that must contain the audience
 * @param groupsClaim that lists the client's groups
 */
public record TokenRules(
        URI keys,
        Optional<Path> keysCa,
        String issuer,
        String audience,
        String claim,
        String audienceClaim,
        String groupsClaim) {

    private static final int PORT_MAX = 65_535;

    /**
     * As the settings have it; empty: token authentication is off.
     *
     * @throws StartRefusedException the settings are incomplete or contradict each other
     */
    static Optional<TokenRules> of(Settings settings) {
        Optional<String> file = settings.find(AccessKeys.AUTH_JWKS_FILE);
        Optional<URI> url = settings.find(AccessKeys.AUTH_JWKS_URL).map(TokenRules::url);
        Optional<Path> ca = settings.find(AccessKeys.AUTH_JWKS_CA).map(Path::of);
        if (file.isPresent() && url.isPresent()) {
            throw invalid("auth.jwks.file and auth.jwks.url are both set", "remove one of them");
        }
        if (ca.isPresent() && url.filter(TokenRules::isHttps).isEmpty()) {
            throw invalid(
                    "auth.jwks.ca is set, but auth.jwks.url is not an https URL",
                    "set auth.jwks.url, or remove auth.jwks.ca");
        }
        Optional<URI> keys = url.or(() -> file.map(name -> Path.of(name).toUri()));
        boolean half =
                settings.find(AccessKeys.AUTH_JWT_ISSUER).isPresent()
                        || settings.find(AccessKeys.AUTH_JWT_AUDIENCE).isPresent();
        if (half && keys.isEmpty()) {
            throw StartRefusedException.config(
                    "MISSING_CONFIG",
                    "auth.jwt.issuer or auth.jwt.audience is set, but there are no keys to verify"
                            + " tokens with",
                    "set auth.jwks.url or auth.jwks.file, or remove both auth.jwt settings");
        }
        return keys.map(location ->
                new TokenRules(
                        location,
                        ca,
                        required(settings, AccessKeys.AUTH_JWT_ISSUER),
                        required(settings, AccessKeys.AUTH_JWT_AUDIENCE),
                        settings.get(AccessKeys.AUTH_JWT_CLAIM),
                        settings.get(AccessKeys.AUTH_JWT_AUDIENCE_CLAIM),
                        settings.get(AccessKeys.AUTH_JWT_GROUPS_CLAIM)));
    }

    boolean hasKeysFile() {
        return keys.getScheme().equals("file");
    }

    KeySetSource keySource(Clock clock) throws IOException {
        return hasKeysFile()
                ? new KeySetFile(Path.of(keys))
                : new KeySetEndpoint(keys, keysCa, clock);
    }

    private static URI url(String text) {
        return providerUrl(
                "auth.jwks.url",
                text,
                "set it to the identity provider's jwks_uri, such as https://HOST/keys");
    }

    /** Parses a setting that names an identity provider. */
    static URI providerUrl(String key, String text, String next) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw invalid(key + " is not a URL: " + e.getReason(), next);
        }
        if (url.getScheme() == null || url.getHost() == null || url.getPort() > PORT_MAX) {
            throw invalid(key + " needs a scheme, a valid host name and a valid port", next);
        }
        if (url.getUserInfo() != null) {
            throw invalid(key + " must not contain a user name or password", next);
        }
        if (!isProtected(url)) {
            throw invalid(
                    key
                            + " must use https, except on loopback: anyone who can alter the"
                            + " response can forge tokens",
                    next);
        }
        return url;
    }

    /** Whether nobody on the network can read or alter the requests to this URL. */
    static boolean isProtected(URI url) {
        if (url.getScheme() == null || url.getHost() == null) {
            return false;
        }
        String host = url.getHost().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        return isHttps(url)
                || (url.getScheme().equalsIgnoreCase("http") && new HostPort(host, 0).isLoopback());
    }

    private static boolean isHttps(URI url) {
        return url.getScheme().equalsIgnoreCase("https");
    }

    private static StartRefusedException invalid(String problem, String next) {
        return StartRefusedException.config("INVALID_CONFIG", problem, next);
    }

    private static String required(Settings settings, ConfigKey<String> key) {
        return settings.find(key)
                .orElseThrow(() ->
                        StartRefusedException.config(
                                "MISSING_CONFIG",
                                key.name() + " is required for token authentication",
                                "set it to the value in your tokens; without it, tokens"
                                        + " meant for other services would be accepted"));
    }
}
