package io.kq.broker.kerberos;

import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the tokens that reach the JDK, which keeps about 300 bytes of each for five minutes to
 * detect replays. Each address has a share of a reserve. Beyond it, addresses compete for a common
 * budget. Any thread.
 */
final class TicketBudget {

    static final int COMMON_PER_SECOND = 500;
    static final int SHARE_PER_SECOND = 20;

    private static final int RESERVE_PER_SECOND = 500;
    private static final int ADDRESSES_MAX = 4_096;
    private static final Duration BURST = Duration.ofSeconds(20);

    private final TokenBucket common;
    private final TokenBucket reserve;

    /** In order of use. An evicted address gets a new share, but the reserve limits them all. */
    private final Map<String, TokenBucket> shares = new LinkedHashMap<>(16, 0.75f, true);

    TicketBudget(long nowNanos) {
        common = new TokenBucket(COMMON_PER_SECOND, BURST, nowNanos);
        reserve = new TokenBucket(RESERVE_PER_SECOND, BURST, nowNanos);
    }

    /** The time until a token of this address may be verified; 0 if it may now. */
    synchronized long waitNanos(String address, long nowNanos) {
        TokenBucket share = shares.get(address);
        long shareNanos = share == null ? 0 : share.debtNanos(nowNanos);
        return Math.min(
                common.debtNanos(nowNanos), Math.max(shareNanos, reserve.debtNanos(nowNanos)));
    }

    /**
     * A rejected token counts too, since the JDK keeps some, such as those of expired tickets. It
     * leaves the reserve alone, so that clients without a ticket cannot lock the others out.
     */
    synchronized void charge(String address, boolean isAccepted, long nowNanos) {
        TokenBucket share =
                shares.computeIfAbsent(
                        address, _ -> new TokenBucket(SHARE_PER_SECOND, BURST, nowNanos));
        if (shares.size() > ADDRESSES_MAX) {
            shares.remove(shares.keySet().iterator().next());
        }
        if (share.takeUnlessOwing(1, nowNanos) > 0
                || (isAccepted && reserve.takeUnlessOwing(1, nowNanos) > 0)) {
            common.take(1, nowNanos);
        }
    }
}
