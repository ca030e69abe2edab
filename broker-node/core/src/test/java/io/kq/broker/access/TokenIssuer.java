package io.kq.broker.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Whoever issues tokens in a test. */
public final class TokenIssuer {

    public static final String ISSUER = "https://login.example.org";
    public static final String AUDIENCE = "kq";

    private final ECKey key;

    private TokenIssuer(ECKey key) {
        this.key = key;
    }

    /** With a key that nobody else has. */
    public static TokenIssuer make() {
        try {
            return new TokenIssuer(new ECKeyGenerator(Curve.P_256).generate());
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    /** The same, with a key id that its tokens name. */
    public static TokenIssuer make(String keyId) {
        return new TokenIssuer(new ECKey.Builder(make().key).keyID(keyId).build());
    }

    ECKey key() {
        return key;
    }

    /** Publishes its public key. */
    public Path publish(Path file) {
        try {
            return Files.writeString(file, new JWKSet(key.toPublicJWK()).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What a token says that is good for this name until then. */
    static JWTClaimsSet.Builder claims(String name, long endsAtMillis) {
        return new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience(AUDIENCE)
                .subject(name)
                .expirationTime(Date.from(Instant.ofEpochMilli(endsAtMillis)));
    }

    /** A token that is good until then. */
    public String token(String name, long endsAtMillis) {
        return sign(claims(name, endsAtMillis));
    }

    /** The same with as many group ids as Entra lists at most: about 11 KB. */
    public String tokenWithGroups(String name, long endsAtMillis) {
        List<String> groups =
                IntStream.range(0, 200).mapToObj(i -> new UUID(i, i).toString()).toList();
        return token(name, groups, endsAtMillis);
    }

    /** A token that claims these groups. */
    public String token(String name, List<String> groups, long endsAtMillis) {
        return sign(claims(name, endsAtMillis).claim("groups", groups));
    }

    String sign(JWTClaimsSet.Builder claims) {
        SignedJWT token =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                        claims.build());
        try {
            token.sign(new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
        return token.serialize();
    }
}
