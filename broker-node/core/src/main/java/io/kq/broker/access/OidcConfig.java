package io.kq.broker.access;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.OidcKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.image.MetadataImage;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The console's registration at an OpenID Connect provider.
 *
 * @param idTokens its audience is the client id, and its key location the issuer, whose discovery
 *     document leads to the keys
 * @param clientSecret empty for a public client
 * @param parameters added to the authorization request
 */
public record OidcConfig(
        TokenRules idTokens,
        Optional<String> clientSecret,
        String scopes,
        Map<String, List<String>> parameters,
        Optional<Boolean> groupsRequired) {

    /** The flow's safety depends on these. */
    private static final Pattern OWN_PARAMETER =
            Pattern.compile(
                    "client_id|code_challenge.*|nonce|redirect_uri|request(_uri)?|response_.*|scope|state");

    /**
     * Empty if single sign-on is off. Contacts nobody.
     *
     * @throws StartRefusedException the settings are incomplete or invalid
     */
    static Optional<OidcConfig> of(Settings settings) {
        if (Stream.of(OidcKeys.ISSUER, OidcKeys.CLIENT_ID, OidcKeys.CLIENT_SECRET)
                .allMatch(key -> settings.find(key).isEmpty())) {
            return Optional.empty();
        }
        String issuer = required(settings, OidcKeys.ISSUER);
        String next = "set it to the 'issuer' in the provider's /.well-known/openid-configuration";
        URI url = TokenRules.providerUrl(OidcKeys.ISSUER.name(), issuer, next);
        if (url.getQuery() != null
                || url.getFragment() != null
                || issuer.contains("/.well-known/")) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    "console.oidc.issuer must not have a query, a fragment or /.well-known/",
                    next);
        }
        if (settings.find(AccessKeys.AUTH_JWT_ISSUER).equals(Optional.of(issuer))
                && settings.find(AccessKeys.AUTH_JWT_AUDIENCE)
                        .equals(Optional.of(required(settings, OidcKeys.CLIENT_ID)))) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    "console.oidc.client.id equals auth.jwt.audience, so every listener would"
                            + " accept the console's ID tokens, even after a sign-out",
                    "register a separate client for the console");
        }
        TokenRules idTokens =
                new TokenRules(
                        url,
                        settings.find(OidcKeys.CA).map(Path::of),
                        issuer,
                        required(settings, OidcKeys.CLIENT_ID),
                        settings.find(OidcKeys.USER_CLAIM)
                                .orElse(settings.get(AccessKeys.AUTH_JWT_CLAIM)),
                        "aud",
                        settings.get(AccessKeys.AUTH_JWT_GROUPS_CLAIM));
        return Optional.of(
                new OidcConfig(
                        idTokens,
                        settings.find(OidcKeys.CLIENT_SECRET),
                        settings.get(OidcKeys.SCOPES),
                        settings.find(OidcKeys.PARAMETERS)
                                .map(OidcConfig::parseParameters)
                                .orElse(Map.of()),
                        settings.find(OidcKeys.GROUPS_REQUIRED)));
    }

    static Map<String, List<String>> parseParameters(String query) {
        for (String pair : query.split("&", -1)) {
            if (!pair.matches("[\\w.-]+=([^%=]|%\\p{XDigit}{2})++")) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG",
                        "console.oidc.parameters has '" + pair + "' instead of NAME=VALUE",
                        "separate the parameters with &, and percent-encode their values");
            }
            if (OWN_PARAMETER.matcher(pair.substring(0, pair.indexOf('='))).matches()) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG",
                        "console.oidc.parameters has '" + pair + "', which kq sets itself",
                        "remove it; scopes belong in console.oidc.scopes");
            }
        }
        return URLUtils.parseParameters(query);
    }

    boolean requiresGroups(MetadataImage.ClusterInfo cluster) {
        return groupsRequired.orElse(
                OidcKeys.GROUPS_REQUIRED.changedDefaultIn(cluster).orElse(false));
    }

    private static String required(Settings settings, ConfigKey<String> key) {
        return settings.find(key)
                .orElseThrow(() ->
                        StartRefusedException.config(
                                "MISSING_CONFIG",
                                key.name() + " is required for single sign-on",
                                "set it, or remove all console.oidc settings"));
    }

    String clientId() {
        return idTokens.audience();
    }

    /** Why a token with a valid signature does not sign anybody in; empty if it does. */
    Optional<String> problem(JWTClaimsSet claims) {
        Object party = claims.getClaim("azp");
        if (!claims.getAudience().contains(clientId())
                || (party != null && !party.equals(clientId()))) {
            return Optional.of("it was not issued to console.oidc.client.id");
        }
        if (!(claims.getClaim(idTokens.claim()) instanceof String)) {
            return Optional.of(
                    String.format(
                            Locale.ROOT,
                            "it has no claim '%s' (console.oidc.user.claim), only %s",
                            idTokens.claim(),
                            new TreeSet<>(claims.getClaims().keySet())));
        }
        // Cognito sends the flag as a string, and Entra has its own.
        if (idTokens.claim().equals("email")
                && Stream.of("email_verified", "xms_edov")
                        .noneMatch(flag -> String.valueOf(claims.getClaim(flag)).equals("true"))) {
            return Optional.of(
                    "its email_verified is not true; verify the address, or choose another"
                            + " console.oidc.user.claim");
        }
        return Optional.empty();
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return idTokens.toString();
    }
}
