package io.kq.broker.access;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.kq.broker.config.StartRefusedException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.Principal;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenVerifierTest {

    private static final long HOUR = Duration.ofHours(1).toMillis();

    @TempDir private Path directory;

    private final ManualClock clock = new ManualClock();
    private final TokenIssuer issuer = TokenIssuer.make();
    private Path keys;
    private TokenVerifier verifier;

    @BeforeEach
    void open() {
        keys = issuer.publish(directory.resolve("jwks.json"));
        verifier = TokenVerifier.open(rules(keys), clock);
    }

    private static TokenRules rules(Path keys) {
        return new TokenRules(
                keys.toUri(),
                Optional.empty(),
                TokenIssuer.ISSUER,
                TokenIssuer.AUDIENCE,
                "sub",
                "aud",
                "groups");
    }

    private long inAnHour() {
        return clock.epochMillis() + HOUR;
    }

    private void assertRefused(String token, String why) {
        assertThatThrownBy(() -> verifier.verify(token))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.UNAUTHENTICATED))
                .hasMessageContaining(why);
    }

    @Test
    void tokenStandsForItsSubjectUntilItEnds() {
        String token = issuer.token("alice", inAnHour());
        assertThat(verifier.verify(token).principal()).isEqualTo(new Principal("alice"));
        clock.advance(Duration.ofHours(1));
        assertThat(verifier.verify(token).principal()).isEqualTo(new Principal("alice"));
        clock.advance(Duration.ofSeconds(31));
        assertRefused(token, "it has expired");
    }

    @Test
    void onlyWhatTheIssuerSignedForThisServiceHolds() {
        assertRefused(TokenIssuer.make().token("alice", inAnHour()), "signature");
        assertRefused(
                issuer.sign(TokenIssuer.claims("alice", inAnHour()).issuer("https://other")),
                "iss");
        assertRefused(
                issuer.sign(TokenIssuer.claims("alice", inAnHour()).audience("another")), "aud");
        assertRefused(
                issuer.sign(TokenIssuer.claims("alice", inAnHour()).expirationTime(null)), "exp");
        assertRefused(
                issuer.sign(
                        TokenIssuer.claims("alice", inAnHour())
                                .notBeforeTime(
                                        Date.from(
                                                Instant.ofEpochMilli(
                                                        clock.epochMillis() + HOUR / 2)))),
                "before");
        assertRefused("nonsense", "not a JWT");
        assertRefused("", "not a JWT");
        for (String bomb : List.of("[".repeat(6_000), "{\"a\":".repeat(1_000), "1".repeat(6_000))) {
            String part = Base64URL.encode(bomb).toString();
            assertRefused(part + "." + part + "." + part, "not a JWT");
        }
    }

    /** The two classic ways in: no signature, and the public key as a shared secret. */
    @Test
    void whoeverMadeTheTokenDoesNotChooseHowItIsChecked() throws JOSEException {
        assertRefused(
                new PlainJWT(TokenIssuer.claims("alice", inAnHour()).build()).serialize(),
                "rejected");
        SignedJWT shared =
                new SignedJWT(
                        new JWSHeader(JWSAlgorithm.HS256),
                        TokenIssuer.claims("alice", inAnHour()).build());
        shared.sign(new MACSigner(issuer.key().toPublicJWK().toString()));
        assertRefused(shared.serialize(), "rejected");
    }

    @Test
    void acceptsAllRsaAndEcAlgorithms() throws Exception {
        JWK rsa = new RSAKeyGenerator(2048).generate();
        for (String name : "RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384 ES512".split(" ", -1)) {
            JWSAlgorithm algorithm = JWSAlgorithm.parse(name);
            JWK key =
                    name.startsWith("ES")
                            ? new ECKeyGenerator(Curve.forJWSAlgorithm(algorithm).iterator().next())
                                    .generate()
                            : rsa;
            Files.writeString(keys, new JWKSet(key).toString());
            SignedJWT token =
                    new SignedJWT(
                            new JWSHeader(algorithm), TokenIssuer.claims(name, inAnHour()).build());
            token.sign(new DefaultJWSSignerFactory().createJWSSigner(key, algorithm));

            assertThat(TokenVerifier.open(rules(keys), clock).verify(token.serialize()).principal())
                    .isEqualTo(new Principal(name));
        }
    }

    @Test
    void readsAFileWithAByteOrderMark() throws IOException {
        String json = "\ufeff" + Files.readString(keys) + "\r\n";
        String token = issuer.token("alice", inAnHour());
        for (Charset charset : List.of(UTF_8, UTF_16LE)) {
            Files.writeString(keys, json, charset);
            assertThat(TokenVerifier.open(rules(keys), clock).holds(token)).isTrue();
        }
    }

    @Test
    void malformedKeySetIsRejectedWithItsPath() throws IOException {
        for (String json :
                List.of("", "null", "[]", "{}", "{\"keys\":[null]}", "{\"keys\":[{}]}")) {
            Files.writeString(keys, json);
            assertThatThrownBy(() -> TokenVerifier.open(rules(keys), clock))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining(keys + " is not a JSON Web Key Set");
        }
    }

    @Test
    void namesThatMeanSomethingElseNameNobody() {
        for (String name : List.of("*", "ANONYMOUS", " ", "a\nb")) {
            assertRefused(issuer.token(name, inAnHour()), "not a valid user name");
        }
    }

    @Test
    void replacedKeysCountAndUnusableOnesDoNot() throws IOException {
        String token = issuer.token("alice", inAnHour());
        assertThat(verifier.verify(token)).isNotNull();
        Files.writeString(keys, "{");
        Files.setLastModifiedTime(keys, FileTime.fromMillis(1));
        assertThat(verifier.refresh()).isFalse();
        assertThat(verifier.refusesNewer()).isTrue();
        assertThat(verifier.verify(token)).isNotNull();
        assertThat(verifier.known(token)).isPresent();

        TokenIssuer next = TokenIssuer.make();
        next.publish(keys);
        Files.setLastModifiedTime(keys, FileTime.fromMillis(2));
        assertThat(verifier.refresh()).isTrue();
        assertRefused(token, "signature");
        assertThat(verifier.known(token)).isEmpty();
        assertThat(verifier.holds(token)).isFalse();
        assertThat(verifier.verify(next.token("bob", inAnHour())).principal())
                .isEqualTo(new Principal("bob"));
        assertThat(verifier.refusesNewer()).isFalse();
    }

    @Test
    void theLastKeyCanBeRevokedToo() throws IOException {
        String token = issuer.token("alice", inAnHour());
        assertThat(verifier.holds(token)).isTrue();
        Files.writeString(keys, "{\"keys\":[]}");
        Files.setLastModifiedTime(keys, FileTime.fromMillis(1));
        assertThat(verifier.refresh()).isTrue();
        assertThat(verifier.holds(token)).isFalse();
    }

    @Test
    void refusesToStartWithoutPublicKeys() throws IOException {
        Path secrets =
                Files.writeString(
                        directory.resolve("secret.json"),
                        "{\"keys\":[{\"kty\":\"oct\",\"k\":\"c2VjcmV0\"}]}");
        for (Path file : List.of(secrets, directory.resolve("nowhere"))) {
            assertThatThrownBy(() -> TokenVerifier.open(rules(file), clock))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining(file.toString());
        }
    }

    @Test
    void typeMayBeAFullMediaTypeOfAnAccessToken() throws JOSEException {
        for (String type :
                List.of("at+jwt", "application/at+JWT", "application/jwt", "logout+jwt")) {
            SignedJWT token =
                    new SignedJWT(
                            new JWSHeader.Builder(JWSAlgorithm.ES256)
                                    .type(new JOSEObjectType(type))
                                    .build(),
                            TokenIssuer.claims("alice", inAnHour()).build());
            token.sign(new ECDSASigner(issuer.key()));
            assertThat(verifier.holds(token.serialize()))
                    .as(type)
                    .isEqualTo(!type.startsWith("logout"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "client_id, kq, true",
        "client_id, not kq, false",
        "scope, openid kq, true",
        "scope, kq2, false",
        "scope, , false",
        "aud, not kq, false",
        "aud, , false"
    })
    void audienceIsTakenFromTheConfiguredClaim(String claim, String value, boolean holds) {
        TokenRules rules =
                new TokenRules(
                        keys.toUri(),
                        Optional.empty(),
                        TokenIssuer.ISSUER,
                        "kq",
                        "sub",
                        claim,
                        "groups");
        String token =
                issuer.sign(
                        TokenIssuer.claims("alice", inAnHour())
                                .claim("aud", null)
                                .claim(claim, value));

        assertThat(TokenVerifier.open(rules, clock).holds(token)).isEqualTo(holds);
    }
}
