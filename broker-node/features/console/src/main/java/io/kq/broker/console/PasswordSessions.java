package io.kq.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Spares a browser from storing a password. A session is the password's {@code Authorization}
 * header, a serial number and an expiry time, encrypted with a key that never leaves this process.
 * The node stores only the numbers of closed sessions, and the services check the password on every
 * request. After a Kerberos sign-in, the principal stands in place of the header. Any thread.
 */
final class PasswordSessions {

    static final int CLOSED_MAX = 10_000;

    private static final String SCHEME = "Session ";
    private static final Duration LIFETIME = Duration.ofHours(12);

    /** Shorter, because nothing tells the node when the KDC disables a principal. */
    private static final Duration PRINCIPAL_LIFETIME = Duration.ofHours(1);

    private static final String PRINCIPAL = "Principal ";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final Clock clock;
    private final RandomSource random;
    private final SecretKeySpec key;
    private final AtomicLong lastSerial = new AtomicLong();

    /** Guarded by this, as is {@link #closedThrough}. */
    private final NavigableSet<Long> closed = new TreeSet<>();

    /** The last number that was dropped from {@link #closed}. No session up to it is accepted. */
    private long closedThrough;

    private record Session(long serial, long expiryMillis, String authorization) {}

    PasswordSessions(Clock clock, RandomSource random) {
        this.clock = clock;
        this.random = random;
        this.key = new SecretKeySpec(randomBytes(random, KEY_BYTES), "AES");
    }

    /** The header of a new session that stands for {@code authorization}. */
    String open(String authorization) {
        return open(authorization, LIFETIME);
    }

    /** The header of a new session for a Kerberos principal that has just been verified. */
    String openFor(String principal) {
        return open(PRINCIPAL + principal, PRINCIPAL_LIFETIME);
    }

    /**
     * The principal of a session from {@link #openFor}; empty for any other header.
     *
     * @throws RejectedException as {@link #resolve}
     */
    Optional<String> principal(String authorization) {
        return Optional.of(authorization)
                .filter(header -> header.startsWith(SCHEME))
                .map(this::resolve)
                .filter(content -> content.startsWith(PRINCIPAL))
                .map(content -> content.substring(PRINCIPAL.length()));
    }

    private String open(String authorization, Duration lifetime) {
        byte[] header = authorization.getBytes(UTF_8);
        byte[] plain =
                ByteBuffer.allocate(2 * Long.BYTES + header.length)
                        .putLong(lastSerial.incrementAndGet())
                        .putLong(clock.epochMillis() + lifetime.toMillis())
                        .put(header)
                        .array();
        byte[] nonce = randomBytes(random, NONCE_BYTES);
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, nonce, plain);
        byte[] both =
                ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
        return SCHEME + Base64.getUrlEncoder().encodeToString(both);
    }

    /**
     * The header that a session stands for. Any other header is returned unchanged.
     *
     * @throws RejectedException UNAUTHENTICATED if the session has ended or is not this process's
     */
    String resolve(String authorization) {
        if (!authorization.startsWith(SCHEME)) {
            return authorization;
        }
        Session session = decrypt(authorization);
        if (session.expiryMillis() < clock.epochMillis()) {
            throw new RejectedException(
                    ErrorCode.UNAUTHENTICATED,
                    session.authorization().startsWith(PRINCIPAL)
                            ? "The session has expired after an hour."
                            : "The session has expired after " + LIFETIME.toHours() + " hours.");
        }
        if (isClosed(session.serial())) {
            throw new RejectedException(
                    ErrorCode.UNAUTHENTICATED, "The session has been signed out.");
        }
        return session.authorization();
    }

    /**
     * Ends a session, and so all copies of its header.
     *
     * @throws RejectedException INVALID_ARGUMENT for another kind of header, UNAUTHENTICATED if the
     *     session is not this process's
     */
    void close(String authorization) {
        if (!authorization.startsWith(SCHEME)) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "Signing out needs the header 'Authorization: Session'.");
        }
        close(decrypt(authorization).serial());
    }

    private synchronized void close(long serial) {
        if (serial > closedThrough && closed.add(serial) && closed.size() > CLOSED_MAX) {
            closedThrough = closed.first();
            closed.remove(closedThrough);
        }
    }

    private synchronized boolean isClosed(long serial) {
        return serial <= closedThrough || closed.contains(serial);
    }

    private Session decrypt(String authorization) {
        byte[] both;
        try {
            both = Base64.getUrlDecoder().decode(authorization.substring(SCHEME.length()));
        } catch (IllegalArgumentException malformed) {
            throw unknown();
        }
        if (both.length < NONCE_BYTES + TAG_BYTES) {
            throw unknown();
        }
        ByteBuffer plain =
                ByteBuffer.wrap(
                        crypt(
                                Cipher.DECRYPT_MODE,
                                Arrays.copyOf(both, NONCE_BYTES),
                                Arrays.copyOfRange(both, NONCE_BYTES, both.length)));
        return new Session(plain.getLong(), plain.getLong(), UTF_8.decode(plain).toString());
    }

    private byte[] crypt(int mode, byte[] nonce, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
            return cipher.doFinal(input);
        } catch (AEADBadTagException otherKey) {
            throw unknown();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support AES-GCM", e);
        }
    }

    private static RejectedException unknown() {
        return new RejectedException(
                ErrorCode.UNAUTHENTICATED,
                "This node does not know the session: it has restarted, or another node issued"
                        + " it.");
    }

    private static byte[] randomBytes(RandomSource random, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            bytes.putInt((int) random.nextLong());
        }
        return bytes.array();
    }
}
