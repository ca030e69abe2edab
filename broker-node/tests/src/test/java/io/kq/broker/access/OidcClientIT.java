package io.kq.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import io.kq.broker.InJvmNode;
import io.kq.broker.access.OidcClient.Attempt;
import io.kq.broker.rest.RestClient;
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

/**
 * What a faulty or misconfigured provider sends. A real one runs in the console's browser checks.
 */
class OidcClientIT {

    private final TokenIssuer signer = TokenIssuer.make();
    private final Attempt attempt = Attempt.start(URI.create("http://localhost/kq/"));
    private KeySetServer provider;
    private String issuer;
    private OidcClient client;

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
        issuer = provider.url().toString();
        TokenRules rules =
                new TokenRules(
                        provider.url(), Optional.empty(), issuer, "kq", "email", "aud", "groups");
        client =
                new OidcClient(
                        new OidcConfig(rules, Optional.empty(), "email,groups"),
                        new ListedSignOuts(new ArrayList<>()),
                        Clock.system());
    }

    @AfterEach
    void stop() {
        provider.close();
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
                                        "jwks_uri",
                                        issuer,
                                        "subject_types_supported",
                                        List.of("public"),
                                        "keys",
                                        List.of(signer.key().toPublicJWK().toJSONObject()))));
        var unused = client.verifier().refresh();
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
                .doesNotContain(attempt.codeVerifier());
        assertThat(complete().idToken()).isEqualTo(token);
        assertThat(client.verifier().verify(token).groups())
                .containsExactly(Principal.group("ops"));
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
