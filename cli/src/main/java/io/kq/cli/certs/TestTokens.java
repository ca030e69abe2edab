package io.kq.cli.certs;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import java.util.List;

/**
 * Issues tokens (JWT with ES256, RFC 7515 and 7518) as an identity provider would: nodes are given
 * its public key. One thread.
 */
final class TestTokens {

    static final String ISSUER = "kq-test-authority";
    static final String AUDIENCE = "kq";

    /** Long enough to try things out, and to see a token end. */
    private static final Duration LIFETIME = Duration.ofDays(30);

    private final Path directory;

    TestTokens(Path directory) {
        this.directory = directory;
    }

    /** The public key, as nodes read it. */
    Path keys() {
        return directory.resolve("jwks.json");
    }

    private Path secret() {
        return directory.resolve("jwks.key");
    }

    /**
     * A new token for a client; one that it had counts on until its end.
     *
     * @param name already checked: letters, digits and the like
     * @return the files that are new
     */
    List<Path> issue(String name) throws IOException {
        try {
            boolean first = !Files.exists(secret()) || !Files.exists(keys());
            if (first) {
                generate();
            }
            Path token = directory.resolve("token-" + name + ".jwt");
            TestAuthority.writePrivately(token, signed(name) + "\n");
            return first ? List.of(keys(), token) : List.of(token);
        } catch (GeneralSecurityException | JOSEException e) {
            throw new IOException(secret() + " cannot be used: " + e.getMessage(), e);
        }
    }

    private void generate() throws IOException, JOSEException {
        ECKey key =
                new ECKeyGenerator(Curve.P_256)
                        .algorithm(JWSAlgorithm.ES256)
                        .keyUse(KeyUse.SIGNATURE)
                        .generate();
        TestAuthority.writePrivately(
                secret(), Base64.getEncoder().encodeToString(key.toPrivateKey().getEncoded()));
        Files.writeString(keys(), new JWKSet(key.toPublicJWK()) + "\n");
    }

    @SuppressWarnings("JavaUtilDate") // the library's
    private String signed(String name) throws IOException, GeneralSecurityException, JOSEException {
        long nowMillis = Clock.system().epochMillis();
        SignedJWT token =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.ES256).type(JOSEObjectType.JWT).build(),
                        new JWTClaimsSet.Builder()
                                .issuer(ISSUER)
                                .audience(AUDIENCE)
                                .subject(name)
                                .issueTime(new Date(nowMillis))
                                .expirationTime(new Date(nowMillis + LIFETIME.toMillis()))
                                .build());
        byte[] pkcs8 = Base64.getDecoder().decode(Files.readString(secret()).strip());
        PrivateKey key =
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        token.sign(new ECDSASigner(key, Curve.P_256));
        return token.serialize();
    }
}
