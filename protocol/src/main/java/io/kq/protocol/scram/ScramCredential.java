package io.kq.protocol.scram;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A SCRAM credential, which verifies a password (RFC 5802, section 3). It is not enough to log in
 * with, but it allows offline guessing of the password, so it is never logged. Arrays are copied in
 * and out.
 */
@SuppressWarnings("ArrayRecordComponent")
public record ScramCredential(
        ScramMechanism mechanism, int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {

    /** The minimum of RFC 7677, and Kafka's default. */
    public static final int ITERATIONS_MIN = 4_096;

    /** Kafka's maximum. A node pays for each iteration when it verifies a plain password. */
    public static final int ITERATIONS_MAX = 16_384;

    public static final int SALT_BYTES_MAX = 256;

    private static final int SALT_BYTES = 24;

    public ScramCredential {
        salt = salt.clone();
        storedKey = storedKey.clone();
        serverKey = serverKey.clone();
    }

    /**
     * The credential of a password, with a random salt. As in Kafka, the password is encoded as
     * UTF-8 without normalization.
     *
     * @throws IllegalArgumentException the password is empty or the iterations are out of range
     */
    public static ScramCredential ofPassword(
            ScramMechanism mechanism, String password, int iterations) {
        if (password.isEmpty()) {
            throw new IllegalArgumentException("a password must not be empty");
        }
        Optional<String> problem = iterationsProblem(iterations);
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
        RandomSource random = RandomSource.secure();
        ByteBuffer salt = ByteBuffer.allocate(SALT_BYTES);
        while (salt.hasRemaining()) {
            salt.putLong(random.nextLong());
        }
        byte[] salted = saltedPassword(mechanism, password, salt.array(), iterations);
        return ofSaltedPassword(mechanism, iterations, salt.array(), salted);
    }

    /**
     * The credential of a password that was already salted, as Kafka's admin clients send it.
     *
     * @throws IllegalArgumentException its length is not that of the mechanism's hash
     */
    public static ScramCredential ofSaltedPassword(
            ScramMechanism mechanism, int iterations, byte[] salt, byte[] saltedPassword) {
        if (saltedPassword.length != mechanism.keyBytes()) {
            throw new IllegalArgumentException(
                    "a salted password for "
                            + mechanism.saslName()
                            + " must be "
                            + mechanism.keyBytes()
                            + " bytes long");
        }
        try {
            byte[] clientKey = hmac(mechanism, saltedPassword, "Client Key");
            return new ScramCredential(
                    mechanism,
                    iterations,
                    salt,
                    MessageDigest.getInstance("SHA-" + mechanism.bits()).digest(clientKey),
                    hmac(mechanism, saltedPassword, "Server Key"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }

    private static byte[] hmac(ScramMechanism mechanism, byte[] key, String text)
            throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA" + mechanism.bits());
        mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
        return mac.doFinal(text.getBytes(US_ASCII));
    }

    private static byte[] saltedPassword(
            ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        PBEKeySpec spec =
                new PBEKeySpec(password.toCharArray(), salt, iterations, mechanism.bits());
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + mechanism.bits())
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        } finally {
            spec.clearPassword();
        }
    }

    /** Whether this is the credential of the password. Takes milliseconds, by design. */
    public boolean matches(String password) {
        if (password.isEmpty()) {
            return false;
        }
        byte[] salted = saltedPassword(mechanism, password, salt, iterations);
        return MessageDigest.isEqual(
                storedKey, ofSaltedPassword(mechanism, iterations, salt, salted).storedKey);
    }

    /** Returns why a cluster would reject this credential, or empty if it is valid. */
    public Optional<String> problem() {
        if (salt.length == 0 || salt.length > SALT_BYTES_MAX) {
            return Optional.of("a salt must be 1 to " + SALT_BYTES_MAX + " bytes long");
        }
        if (storedKey.length != mechanism.keyBytes() || serverKey.length != mechanism.keyBytes()) {
            return Optional.of(
                    "the keys for "
                            + mechanism.saslName()
                            + " must be "
                            + mechanism.keyBytes()
                            + " bytes long");
        }
        return iterationsProblem(iterations);
    }

    private static Optional<String> iterationsProblem(int iterations) {
        return iterations < ITERATIONS_MIN || iterations > ITERATIONS_MAX
                ? Optional.of(
                        "the number of iterations is "
                                + iterations
                                + "; it must be from "
                                + ITERATIONS_MIN
                                + " to "
                                + ITERATIONS_MAX)
                : Optional.empty();
    }

    @Override
    public byte[] salt() {
        return salt.clone();
    }

    @Override
    public byte[] storedKey() {
        return storedKey.clone();
    }

    @Override
    public byte[] serverKey() {
        return serverKey.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ScramCredential that
                && mechanism == that.mechanism
                && iterations == that.iterations
                && Arrays.equals(salt, that.salt)
                && Arrays.equals(storedKey, that.storedKey)
                && Arrays.equals(serverKey, that.serverKey);
    }

    @Override
    public int hashCode() {
        return Objects.hash(mechanism.saslName(), iterations, Arrays.hashCode(salt));
    }

    /** Omits the salt and the keys. */
    @Override
    public String toString() {
        return mechanism.saslName() + "=iterations=" + iterations;
    }
}
