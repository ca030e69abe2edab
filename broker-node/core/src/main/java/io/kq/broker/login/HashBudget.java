package io.kq.broker.login;

import io.kq.broker.access.LoginPauses;
import io.kq.protocol.scram.ScramCredential;
import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the CPU time that unauthenticated clients can make a node spend on hashing passwords. An
 * address that keeps failing is paused, so that it cannot use up the budget of the others. Any
 * thread; time is passed in.
 */
final class HashBudget {

    /** With the default number of iterations. */
    static final int HASHES_PER_SECOND = 50;

    private static final int ADDRESSES_MAX = 1_024;

    /** Addresses whose last attempt failed, least recently used first. Guarded by this. */
    private final Map<String, LoginPauses> failing = new LinkedHashMap<>(16, 0.75f, true);

    /** One token per iteration. */
    private final TokenBucket bucket;

    HashBudget(long nowNanos) {
        this.bucket =
                new TokenBucket(
                        HASHES_PER_SECOND * ScramCredential.ITERATIONS_MIN,
                        Duration.ofSeconds(1),
                        nowNanos);
    }

    /**
     * Takes the budget for a hash.
     *
     * @throws io.kq.protocol.RejectedException QUOTA_EXCEEDED, with the time to wait
     */
    synchronized void take(String address, int iterations, long nowNanos) {
        LoginPauses pauses = failing.get(address);
        Duration pause = pauses == null ? Duration.ZERO : pauses.left(nowNanos);
        if (!pause.isZero()) {
            throw ClientAuthenticator.retryAfter(
                    "Too many wrong passwords from this address", pause);
        }
        long owedNanos = bucket.takeUnlessOwing(iterations, nowNanos);
        if (owedNanos > 0) {
            throw ClientAuthenticator.retryAfter(
                    "The node has too many passwords to check", Duration.ofNanos(owedNanos));
        }
    }

    synchronized void failed(String address, long nowNanos) {
        failing.computeIfAbsent(address, first -> new LoginPauses()).failed(nowNanos);
        if (failing.size() > ADDRESSES_MAX) {
            failing.remove(failing.keySet().iterator().next());
        }
    }

    synchronized void succeeded(String address) {
        failing.remove(address);
    }
}
