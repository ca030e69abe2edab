package io.kq.broker.access;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoSuccessResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenClaimsVerifier;
import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The console's side of OpenID Connect's authorization code flow, with PKCE. It stores only
 * sign-outs: the browser keeps the attempt and the tokens, so each step may reach another node. Any
 * thread; the calls to the provider block.
 */
public final class OidcClient {

    /**
     * Starts an {@code Authorization} header with an ID token, which only the admin port accepts.
     */
    public static final String SCHEME = "Oidc ";

    private static final int SKEW_SECONDS = 30;

    /** Leaves room for a browser's other headers in the admin port's 16 KiB. */
    private static final int TOKEN_LENGTH_MAX = 14 << 10;

    /** Anybody can cause a call, and a slow provider must not hold all of the console's threads. */
    private static final int CALLS_MAX = 4;

    /** The random values that tie the provider's response to the browser that started a login. */
    public record Attempt(URI redirectUri, String state, String nonce, String codeVerifier) {

        public static Attempt start(URI redirectUri) {
            return new Attempt(
                    redirectUri,
                    new State().getValue(),
                    new Nonce().getValue(),
                    new CodeVerifier().getValue());
        }
    }

    /**
     * What a login gives the browser.
     *
     * @param credential see {@link OidcCredentials}
     * @param refreshToken empty if the provider issues none
     * @param warning for the user, if its groups are unknown; else empty
     */
    public record Tokens(
            String credential,
            String user,
            Duration lifetime,
            String refreshToken,
            String warning) {
        /** Leaves out the tokens. */
        @Override
        public String toString() {
            return "tokens of " + user;
        }
    }

    private final OidcConfig config;
    private final ClientID clientId;
    private final OidcProvider provider;
    private final TokenVerifier verifier;
    private final OidcCredentials credentials;
    private final Supplier<MetadataImage> image;
    private final SignOuts signOuts;
    private final Clock clock;
    private final Semaphore calls = new Semaphore(CALLS_MAX);

    /**
     * Does not contact the provider: refreshing the {@link #verifier} does.
     *
     * @throws StartRefusedException the CA file cannot be used
     */
    public OidcClient(
            OidcConfig config, SignOuts signOuts, Supplier<MetadataImage> image, Clock clock) {
        this.image = image;
        this.credentials = new OidcCredentials(config, image);
        this.signOuts = signOuts;
        this.config = config;
        this.clientId = new ClientID(config.clientId());
        this.clock = clock;
        try {
            provider = new OidcProvider(config.idTokens(), clock);
            verifier =
                    new TokenVerifier(
                            config.idTokens(), provider, credentials, signOuts::covers, clock);
        } catch (IOException e) {
            throw StartRefusedException.config(
                    "KEYS_UNUSABLE",
                    "cannot use console.oidc.ca: " + FileProblem.of(e),
                    "set it to a PEM file with the identity provider's CA");
        }
    }

    /** Verifies the ID token that each of the console's requests carries. */
    public TokenVerifier verifier() {
        return verifier;
    }

    /**
     * Where to send the browser.
     *
     * @param reauthenticate whether to ask for credentials although the provider has a session
     */
    public URI authorizationUrl(Attempt attempt, boolean reauthenticate) {
        AuthenticationRequest.Builder request =
                new AuthenticationRequest.Builder(
                        ResponseType.CODE, scopes(), clientId, attempt.redirectUri());
        config.parameters()
                .forEach((name, values) ->
                        request.customParameter(name, values.toArray(String[]::new)));
        return request.endpointURI(metadata().getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.codeVerifier()), CodeChallengeMethod.S256)
                .prompt(reauthenticate ? new Prompt(Prompt.Type.LOGIN) : null)
                .build()
                .toURI();
    }

    /**
     * Redeems the code in the query with which the provider sent the browser back.
     *
     * @throws IllegalArgumentException the attempt or the query is malformed
     * @throws RejectedException UNAUTHENTICATED, or NOT_READY if the provider does not respond
     */
    public Tokens complete(Attempt attempt, String query) {
        AuthorizationResponse response;
        try {
            response =
                    AuthorizationResponse.parse(
                            attempt.redirectUri(), URLUtils.parseParameters(query));
        } catch (ParseException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (!new State(attempt.state()).equals(response.getState())) {
            throw failed("the response belongs to another sign-in");
        }
        if (response.getIssuer() != null && !response.getIssuer().equals(metadata().getIssuer())) {
            throw failed("the response is from another provider");
        }
        if (!response.indicatesSuccess()) {
            throw failed(response.toErrorResponse().getErrorObject());
        }
        AuthorizationCode code = response.toSuccessResponse().getAuthorizationCode();
        if (code == null) {
            throw failed("the response has no code");
        }
        CodeVerifier proof = new CodeVerifier(attempt.codeVerifier());
        return redeem(
                new AuthorizationCodeGrant(code, attempt.redirectUri(), proof),
                new Nonce(attempt.nonce()));
    }

    /**
     * New tokens, with the user's current groups. Without a new refresh token the old one holds.
     */
    public Tokens refresh(String refreshToken) {
        return redeem(new RefreshTokenGrant(new RefreshToken(refreshToken)), null);
    }

    /**
     * Revokes an ID token, and the user's older ones, on all nodes.
     *
     * @throws RejectedException UNAUTHENTICATED if it is invalid already
     */
    public void signOut(String idToken) {
        signOuts.add(verifier.verify(idToken));
    }

    /** Does nothing if the provider cannot revoke tokens (RFC 7009). */
    public void revoke(String refreshToken) {
        URI endpoint = metadata().getRevocationEndpointURI();
        if (endpoint == null) {
            return;
        }
        RefreshToken token = new RefreshToken(refreshToken);
        TokenRevocationRequest request =
                authentication()
                        .map(secret -> new TokenRevocationRequest(endpoint, secret, token))
                        .orElseGet(() -> new TokenRevocationRequest(endpoint, clientId, token));
        HTTPResponse response = call(request.toHTTPRequest());
        if (!response.indicatesSuccess()) {
            throw failed(ErrorObject.parse(response));
        }
    }

    private Tokens redeem(AuthorizationGrant grant, @Nullable Nonce nonce) {
        URI endpoint = metadata().getTokenEndpointURI();
        TokenRequest.Builder request =
                authentication()
                        .map(secret -> new TokenRequest.Builder(endpoint, secret, grant))
                        .orElseGet(() -> new TokenRequest.Builder(endpoint, clientId, grant));
        HTTPResponse response = call(request.build().toHTTPRequest());
        if (!response.indicatesSuccess()) {
            throw failed(ErrorObject.parse(response));
        }
        try {
            return accept(OIDCTokenResponse.parse(response).getOIDCTokens(), nonce);
        } catch (ParseException | java.text.ParseException | BadJWTException e) {
            throw failed("the provider's tokens are invalid: " + e.getMessage());
        }
    }

    /**
     * Leaves the signature to the {@link #verifier}, which checks it on every request. Waiting here
     * for a rotated key would waste the code.
     */
    private Tokens accept(OIDCTokens tokens, @Nullable Nonce nonce)
            throws java.text.ParseException, BadJWTException {
        if (!(tokens.getIDToken() instanceof SignedJWT idToken)) {
            throw failed("the provider sent no signed, unencrypted ID token");
        }
        JWTClaimsSet signed = idToken.getJWTClaimsSet();
        new IDTokenClaimsVerifier(metadata().getIssuer(), clientId, nonce, SKEW_SECONDS)
                .verify(signed, null);
        String credential = tokens.getIDTokenString();
        String userInfoFailure = "";
        if (config.problem(signed).isPresent() || !hasGroups(signed)) {
            try {
                JWTClaimsSet added =
                        UserInfoClaims.missingFrom(
                                signed.getClaims(),
                                userInfo(tokens, signed.getSubject()),
                                config.idTokens(),
                                config.requiresGroups(image.get().cluster()) || lacksScope(tokens));
                credential = credentials.issue(credential, added);
            } catch (ParseException | java.text.ParseException | RejectedException e) {
                // The code or refresh token is spent, so go on if the ID token names the user.
                userInfoFailure = " (UserInfo failed: " + e.getMessage() + ")";
            }
        }
        if (credential.length() > TOKEN_LENGTH_MAX) {
            throw failed(
                    "the user's claims exceed "
                            + TOKEN_LENGTH_MAX
                            + " bytes; have the provider list fewer groups");
        }
        JWTClaimsSet claims;
        try {
            claims = credentials.claims(credential, signed);
        } catch (BadJWTException e) {
            throw failed("the ID token is unusable: " + e.getMessage() + userInfoFailure);
        }
        return new Tokens(
                credential,
                claims.getStringClaim(config.idTokens().claim()),
                Duration.between(
                        Instant.ofEpochMilli(clock.epochMillis()),
                        claims.getExpirationTime().toInstant()),
                tokens.getRefreshToken() == null ? "" : tokens.getRefreshToken().getValue(),
                hasGroups(claims) ? "" : unknownGroups(userInfoFailure));
    }

    private Scope scopes() {
        return Scope.parse("openid " + config.scopes().replace(',', ' '));
    }

    /**
     * A user can withhold the scope that lists its groups, at the consent screen or by editing the
     * request. Google names the granted scopes by URL, such as {@code .../userinfo.email}.
     */
    private boolean lacksScope(OIDCTokens tokens) {
        Scope granted = tokens.getAccessToken().getScope();
        if (granted == null) {
            return false;
        }
        List<String> names = granted.toStringList();
        return scopes().toStringList().stream()
                .filter(scope -> !scope.equals("openid") && !scope.equals("offline_access"))
                .anyMatch(scope ->
                        names.stream()
                                .noneMatch(
                                        name -> name.equals(scope) || name.endsWith("." + scope)));
    }

    private boolean hasGroups(JWTClaimsSet claims) {
        return ClaimValues.has(claims.getClaims(), config.idTokens().groupsClaim());
    }

    private String unknownGroups(String cause) {
        return "The identity provider did not list your groups in the claim '"
                + config.idTokens().groupsClaim()
                + "'"
                + cause
                + ". You lack their access, and the deny ACLs of all groups apply to you. An"
                + " operator can check console.oidc.scopes and console.oidc.groups.required.";
    }

    /**
     * Empty if the provider has no such endpoint. TLS authenticates the response, signed or not.
     */
    private Map<String, Object> userInfo(OIDCTokens tokens, String subject)
            throws ParseException, java.text.ParseException {
        URI endpoint = metadata().getUserInfoEndpointURI();
        if (endpoint == null) {
            return Map.of();
        }
        if (!TokenRules.isProtected(endpoint)) {
            throw new ParseException(endpoint + " is not https");
        }
        UserInfoSuccessResponse response =
                UserInfoSuccessResponse.parse(
                        call(
                                new UserInfoRequest(endpoint, tokens.getAccessToken())
                                        .toHTTPRequest()));
        JWTClaimsSet claims =
                response.getUserInfo() != null
                        ? response.getUserInfo().toJWTClaimsSet()
                        : response.getUserInfoJWT().getJWTClaimsSet();
        if (claims == null || !subject.equals(claims.getSubject())) {
            throw new ParseException("the response is encrypted, or about another user");
        }
        return claims.getClaims();
    }

    private Optional<ClientAuthentication> authentication() {
        List<ClientAuthenticationMethod> methods = metadata().getTokenEndpointAuthMethods();
        boolean basic =
                methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        return config.clientSecret()
                .map(Secret::new)
                .map(secret ->
                        basic
                                ? new ClientSecretBasic(clientId, secret)
                                : new ClientSecretPost(clientId, secret));
    }

    private HTTPResponse call(HTTPRequest request) {
        if (!calls.tryAcquire()) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "This node already waits for " + CALLS_MAX + " sign-ins. Try again.");
        }
        try {
            HTTPResponse response = provider.send(request);
            if (response.getStatusCode() >= 500 || response.getStatusCode() == 429) {
                throw unavailable("HTTP " + response.getStatusCode());
            }
            return response;
        } catch (IOException e) {
            throw unavailable(e.getClass().getSimpleName() + ": " + e.getMessage());
        } finally {
            calls.release();
        }
    }

    private OIDCProviderMetadata metadata() {
        return provider.metadata()
                .orElseThrow(() -> unavailable(verifier.problem().orElse("no response yet")));
    }

    private static RejectedException unavailable(String cause) {
        return new RejectedException(
                ErrorCode.NOT_READY, "The node cannot use the identity provider: " + cause + ".");
    }

    private static RejectedException failed(ErrorObject error) {
        String code =
                Objects.requireNonNullElse(error.getCode(), "HTTP " + error.getHTTPStatusCode());
        String description =
                error.getDescription() == null ? "" : " (" + error.getDescription() + ")";
        String hint =
                code.endsWith("_client") ? "; check console.oidc.client.id and its secret" : "";
        return failed("the provider responded with " + code + description + hint);
    }

    private static RejectedException failed(String cause) {
        return new RejectedException(
                ErrorCode.UNAUTHENTICATED, "Single sign-on failed: " + cause + ".");
    }
}
