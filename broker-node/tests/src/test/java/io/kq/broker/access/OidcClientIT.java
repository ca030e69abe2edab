package io.kq.broker.access;

import static io.kq.protocol.acl.AclClient.UNLISTED_GROUPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import io.kq.broker.InJvmNode;
import io.kq.broker.access.OidcClient.Attempt;
import io.kq.broker.rest.RestClient;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.acl.Principal;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a faulty or misconfigured provider sends. A real one runs in the console's browser checks.
 */
class OidcClientIT {

    private final TokenIssuer signer = TokenIssuer.make();
    private final Attempt attempt = Attempt.start(URI.create("http://localhost/kq/"));
    private KeySetServer provider;
    private KeySetServer userInfo;
    private String issuer;
    private OidcClient client;
    private String grantedScopes = "openid https://login.example.org/userinfo.email groups";

    private record ListedSignOuts(List<VerifiedToken> tokens) implements SignOuts {
        @Override
        public boolean covers(VerifiedToken token) {
            return tokens.contains(token);
        }

        @Override
        public void add(VerifiedToken token) {
            tokens.add(token);
        }
    }

    @BeforeEach
    void start() throws IOException {
        provider = KeySetServer.http();
        userInfo = KeySetServer.http();
        issuer = provider.url().toString();
        client = newClient(true);
    }

    private OidcClient newClient(boolean groupsRequired) {
        TokenRules rules =
                new TokenRules(
                        provider.url(), Optional.empty(), issuer, "kq", "email", "aud", "groups");
        return new OidcClient(
                new OidcConfig(
                        rules,
                        Optional.of("secret"),
                        "email,groups",
                        OidcConfig.parseParameters("access_type=offline&prompt=consent"),
                        Optional.of(groupsRequired)),
                new ListedSignOuts(new ArrayList<>()),
                () -> MetadataImage.EMPTY,
                Clock.system());
    }

    @AfterEach
    void stop() {
        provider.close();
        userInfo.close();
    }

    /** One document serves as the discovery's and as the key set. */
    private void discover(String claimedIssuer, String authorizationEndpoint) {
        provider.respond(
                200,
                new Gson()
                        .toJson(
                                Map.of(
                                        "issuer",
                                        claimedIssuer,
                                        "authorization_endpoint",
                                        authorizationEndpoint,
                                        "token_endpoint",
                                        issuer,
                                        "userinfo_endpoint",
                                        userInfo.url().toString(),
                                        "jwks_uri",
                                        issuer,
                                        "subject_types_supported",
                                        List.of("public"),
                                        "keys",
                                        List.of(signer.key().toPublicJWK().toJSONObject()))));
        var _ = client.verifier().refresh();
    }

    private String issue(String claim, @Nullable String value) {
        long now = System.currentTimeMillis();
        String token =
                signer.sign(
                        TokenIssuer.claims("1", now + 600_000)
                                .issuer(issuer)
                                .claim("iat", now / 1000)
                                .claim("nonce", attempt.nonce())
                                .claim("email", "a@example.org")
                                .claim("email_verified", true)
                                .claim(claim, value));
        provider.respond(
                200,
                new Gson()
                        .toJson(
                                Map.of(
                                        "token_type",
                                        "Bearer",
                                        "access_token",
                                        "opaque",
                                        "scope",
                                        grantedScopes,
                                        "id_token",
                                        token)));
        return token;
    }

    private OidcClient.Tokens complete() {
        return client.complete(attempt, "code=c&state=" + attempt.state());
    }

    @Test
    void aLoginGivesATokenThatNamesTheUserAndItsGroups() {
        discover(issuer, issuer);
        String token = issue("groups", "ops");

        assertThat(client.authorizationUrl(attempt, false).toString())
                .contains("code_challenge_method=S256", "scope=openid+email+groups")
                .contains("access_type=offline", "prompt=consent")
                .doesNotContain(attempt.codeVerifier());
        assertThat(complete().credential()).isEqualTo(token);
        assertThat(client.verifier().verify(token).groups())
                .containsExactly(Principal.group("ops"));
    }

    private void serveUserInfo(Map<String, ?> claims) {
        userInfo.respond(200, new Gson().toJson(claims));
    }

    private VerifiedToken signIn() {
        return client.verifier().verify(complete().credential());
    }

    @ParameterizedTest
    @ValueSource(strings = {"email", "email_verified", "groups"})
    void userInfoSuppliesWhatTheIdTokenLacks(String claim) {
        discover(issuer, issuer);
        issue(claim, null);
        serveUserInfo(
                Map.of(
                        "sub",
                        "1",
                        "email",
                        "a@example.org",
                        "email_verified",
                        true,
                        "groups",
                        List.of("ops")));

        VerifiedToken user = signIn();

        assertThat(user.principal().name()).isEqualTo("a@example.org");
        assertThat(user.groups()).containsExactly(Principal.group("ops"));
    }

    @Test
    void groupsAreUnknownUnlessTheProviderListsThemForThisUser() {
        discover(issuer, issuer);
        issue("groups", null);

        assertThat(signIn().groups()).as("UserInfo fails").containsExactly(UNLISTED_GROUPS);
        assertThat(complete().warning()).contains("did not list your groups", "HTTP 503");
        serveUserInfo(Map.of("sub", "1"));
        assertThat(signIn().groups()).containsExactly(UNLISTED_GROUPS);
        serveUserInfo(Map.of("sub", "2", "groups", List.of()));
        assertThat(signIn().groups()).containsExactly(UNLISTED_GROUPS);
        serveUserInfo(Map.of("sub", "1", "groups", List.of()));
        assertThat(signIn().groups()).isEmpty();
    }

    @Test
    void aProviderMayOmitTheClaimForUsersWithoutGroups() {
        client = newClient(false);
        discover(issuer, issuer);
        issue("groups", null);

        assertThat(signIn().groups()).as("UserInfo fails").containsExactly(UNLISTED_GROUPS);
        serveUserInfo(Map.of("sub", "1"));
        assertThat(signIn().groups()).isEmpty();
        assertThat(complete().warning()).isEmpty();
        issue("hasgroups", "true");
        assertThat(signIn().groups()).containsExactly(UNLISTED_GROUPS);
    }

    @Test
    void aUserWhoWithholdsAScopeHasUnknownGroups() {
        client = newClient(false);
        discover(issuer, issuer);
        grantedScopes = "openid email";
        issue("groups", null);
        serveUserInfo(Map.of("sub", "1"));

        assertThat(signIn().groups()).containsExactly(UNLISTED_GROUPS);
    }

    @Test
    void claimsFromUserInfoHoldOnAnotherNodeButOnlyWithTheirIdToken() {
        discover(issuer, issuer);
        String other = issue("email", "b@example.org");
        String own = issue("groups", null);
        serveUserInfo(Map.of("sub", "1", "groups", List.of("ops")));
        String credential = complete().credential();

        client = newClient(false);
        discover(issuer, issuer);

        TokenVerifier verifier = client.verifier();
        assertThat(verifier.verify(credential).groups()).containsExactly(Principal.group("ops"));
        assertThat(verifier.verify(own).groups()).containsExactly(UNLISTED_GROUPS);
        assertThat(
                        List.of(
                                credential.replace(own, other),
                                credential.replaceFirst("~.*~", "~e30~"),
                                credential + "~",
                                own + "~"))
                .noneMatch(verifier::holds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offline", "a=1,b=2", "a=%zz", "a=1&", "state=x", "scope=groups"})
    void malformedAndReservedParametersAreRefused(String query) {
        assertThatThrownBy(() -> OidcConfig.parseParameters(query))
                .hasMessageContaining("console.oidc.parameters has");
    }

    @Test
    void userInfoVerifiesOnlyItsOwnAddress() {
        discover(issuer, issuer);
        issue("email_verified", null);
        serveUserInfo(Map.of("sub", "1", "email", "b@example.org", "email_verified", true));

        assertThatThrownBy(this::complete).hasMessageContaining("email_verified");
    }

    @ParameterizedTest
    @CsvSource({
        "aud, other",
        "azp, other",
        "iss, other",
        "email,",
        "email_verified, false",
        "email_verified,"
    })
    void aTokenForAnotherClientOrWithoutAUserIsRejected(String claim, @Nullable String value) {
        discover(issuer, issuer);
        String token = issue(claim, value);

        assertThatThrownBy(this::complete).hasMessageContaining("Single sign-on failed");
        assertThat(client.verifier().holds(token)).isFalse();
    }

    @Test
    void aTokenThatWasVerifiedBeforeIsRejectedAfterItsSignOut() {
        discover(issuer, issuer);
        String token = issue("groups", "ops");
        assertThat(client.verifier().verify(token).issuedAtMillis()).isPositive();

        client.signOut(token);

        assertThatThrownBy(() -> client.verifier().verify(token))
                .hasMessageContaining("signed out");
        assertThat(client.verifier().holds(issue("email", "b@example.org"))).isTrue();
    }

    @Test
    void aResponseToAnotherAttemptIsRejected() {
        discover(issuer, issuer);
        issue("nonce", "other");

        assertThatThrownBy(this::complete).hasMessageContaining("nonce");
        assertThatThrownBy(() -> client.complete(attempt, "code=c&state=other"))
                .hasMessageContaining("another sign-in");
    }

    @Test
    void anIssuerWithAnotherSpellingIsNamed() {
        discover(issuer + "/", issuer);

        assertThatThrownBy(this::complete)
                .hasMessageContaining("the provider's issuer is " + issuer + "/");
    }

    @Test
    void theBrowserIsSentOnlyToHttps() {
        discover(issuer, "javascript:void(0)");

        assertThatThrownBy(() -> client.authorizationUrl(attempt, false))
                .hasMessageContaining("is not https");
    }

    @Test
    void anOpenClustersAdminPortAdmitsNobodyAnonymously(@TempDir Path directory) {
        RestClient anonymous = new RestClient(FreePorts.next());
        try (InJvmNode node =
                InJvmNode.start(
                        directory,
                        List.of(
                                "coordination.shards=1",
                                "admin.listener=127.0.0.1:" + anonymous.port(),
                                "console.oidc.issuer=" + issuer,
                                "console.oidc.client.id=kq"))) {
            assertThat(anonymous.get("/api/v1/topics").status()).isEqualTo(401);
            assertThat(anonymous.delete("/subjects/orders-value").status()).isEqualTo(401);
            assertThat(anonymous.get("/livez").status()).isEqualTo(200);
            assertThat(node.faults()).isEmpty();
        }
    }
}
