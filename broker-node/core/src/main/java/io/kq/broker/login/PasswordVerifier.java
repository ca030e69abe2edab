package io.kq.broker.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Checks passwords against the users' SCRAM credentials. Hashing one takes milliseconds on an event
 * loop, so a correct password is hashed once per credential, and the rest is rate-limited. Any
 * thread.
 */
public final class PasswordVerifier {

    private static final String HMAC = "HmacSHA512";
    private static final int CACHED_MAX = 10_000;
    private static final int DECOY_SALT_BYTES = 24;

    private final Function<String, Collection<ScramCredential>> users;
    private final Supplier<Optional<UUID>> clusterSecret;
    private final Clock clock;
    private final HashBudget budget;

    /** Random for each process. It keys the cached digests. */
    private final SecretKeySpec secret;

    /** A digest of the password that matched each credential. */
    private final Map<ScramCredential, byte[]> cached = new ConcurrentHashMap<>();

    /**
     * @param users a user's credentials in the newest metadata; quick, any thread
     * @param clusterSecret keys the decoys' salts, so that they are the same on every node and
     *     after a restart; while it is empty, this process's secret does
     */
    public PasswordVerifier(
            Function<String, Collection<ScramCredential>> users,
            Supplier<Optional<UUID>> clusterSecret,
            Clock clock,
            RandomSource random) {
        this.users = users;
        this.clusterSecret = clusterSecret;
        this.clock = clock;
        this.budget = new HashBudget(clock.nanoTime());
        this.secret =
                new SecretKeySpec(
                        (random.nextUuid() + " " + random.nextUuid()).getBytes(UTF_8), HMAC);
    }

    /**
     * The user's credential that the password matches; empty: none does.
     *
     * @param kinds of the credentials that count
     * @throws io.kq.protocol.RejectedException QUOTA_EXCEEDED: it was not checked
     */
    Optional<ScramCredential> verify(
            String user, String password, Set<ScramMechanism> kinds, String address) {
        Collection<ScramCredential> credentials =
                users.apply(user).stream().filter(one -> kinds.contains(one.mechanism())).toList();
        byte[] digest = keyedDigest(secret, "password " + password);
        for (ScramCredential credential : credentials) {
            if (MessageDigest.isEqual(cached.get(credential), digest)) {
                return Optional.of(credential);
            }
        }
        // An unknown user costs a hash too, or the response time would reveal it.
        Collection<ScramCredential> candidates =
                credentials.isEmpty() ? List.of(decoy(user, Collections.min(kinds))) : credentials;
        budget.take(
                address,
                candidates.stream().mapToInt(ScramCredential::iterations).sum(),
                clock.nanoTime());
        Optional<ScramCredential> matched =
                candidates.stream().filter(one -> one.matches(password)).findFirst();
        if (matched.isEmpty()) {
            budget.failed(address, clock.nanoTime());
            return matched;
        }
        budget.succeeded(address);
        if (cached.size() >= CACHED_MAX) {
            cached.clear();
        }
        cached.put(matched.get(), digest);
        return matched;
    }

    boolean isCurrent(String user, ScramCredential credential) {
        return users.apply(user).contains(credential);
    }

    ScramCredential credentialOrDecoy(String user, ScramMechanism mechanism) {
        return users.apply(user).stream()
                .filter(credential -> credential.mechanism() == mechanism)
                .findFirst()
                .orElseGet(() -> decoy(user, mechanism));
    }

    /** Its salt is the same on each attempt, like a real one. Its keys are no hash's output. */
    private ScramCredential decoy(String user, ScramMechanism mechanism) {
        SecretKeySpec saltKey =
                clusterSecret
                        .get()
                        .map(key -> new SecretKeySpec(key.toString().getBytes(UTF_8), HMAC))
                        .orElse(secret);
        byte[] salt =
                Arrays.copyOf(
                        keyedDigest(saltKey, "salt " + mechanism + " " + user), DECOY_SALT_BYTES);
        byte[] key = new byte[mechanism.keyBytes()];
        return new ScramCredential(mechanism, ScramCredential.ITERATIONS_MIN, salt, key, key);
    }

    private static byte[] keyedDigest(SecretKeySpec key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no " + HMAC, e);
        }
    }
}
