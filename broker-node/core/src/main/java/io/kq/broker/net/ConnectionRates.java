package io.kq.broker.net;

import io.kq.metadata.image.QuotasImage;
import io.kq.protocol.acl.Hosts;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rates at which clients may connect (KIP-612). The node's rate and a listener's delay a
 * connection, and the quota of an IP address rejects it. Time is passed in. Any thread.
 */
final class ConnectionRates {

    /** Kafka measures a rate over at least ten windows of a second, which allows this burst. */
    private static final Duration BURST = Duration.ofSeconds(10);

    /** Kafka delays one connection by at most one window. */
    static final long DELAY_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    /** The address that connected least recently is forgotten, and so gets a new burst. */
    static final int ADDRESSES_MAX = 10_000;

    /** Each rejected connection that waits holds a file, so only this many a second do. */
    private static final int DELAYED_REJECTIONS_PER_SECOND = 500;

    /** A rate of 0 has no bucket, and delays every connection by the maximum. */
    private record Rate(int perSecond, @Nullable TokenBucket bucket) {
        static Rate of(int perSecond, long nowNanos) {
            return new Rate(
                    perSecond, perSecond == 0 ? null : new TokenBucket(perSecond, BURST, nowNanos));
        }

        /** Returns the delay that results. */
        long take(int connections, long nowNanos) {
            return bucket == null
                    ? DELAY_NANOS_MAX
                    : bucket.waitNanos(bucket.take(connections, nowNanos), nowNanos);
        }
    }

    // All guarded by this.
    private Optional<Rate> ofNode = Optional.empty();
    private final Map<String, Rate> byListener = new HashMap<>();
    private final Map<String, TokenBucket> byAddress = new LinkedHashMap<>(16, 0.75f, true);
    private final TokenBucket delayedRejections;
    private QuotasImage quotas = QuotasImage.EMPTY;

    /** Those of {@link #quotas}, by canonical address or {@link QuotaEntity#DEFAULT}. */
    private final Map<String, Double> addressQuotas = new HashMap<>();

    ConnectionRates(long nowNanos) {
        delayedRejections =
                new TokenBucket(DELAYED_REJECTIONS_PER_SECOND, Duration.ofSeconds(1), nowNanos);
    }

    synchronized void limitNode(Optional<Integer> perSecond, long nowNanos) {
        if (!perSecond.equals(ofNode.map(Rate::perSecond))) {
            ofNode = perSecond.map(rate -> Rate.of(rate, nowNanos));
        }
    }

    synchronized void limitListener(String listener, int perSecond, long nowNanos) {
        byListener.put(listener, Rate.of(perSecond, nowNanos));
    }

    /** Counts a connection to this listener, and returns how long it must wait. */
    synchronized long acceptDelayNanos(String listener, long nowNanos) {
        long delayNanos = 0;
        for (Rate rate : ratesOf(listener)) {
            delayNanos = Math.max(delayNanos, rate.take(1, nowNanos));
        }
        return Math.min(delayNanos, DELAY_NANOS_MAX);
    }

    private List<Rate> ratesOf(String listener) {
        List<Rate> rates = new ArrayList<>(2);
        ofNode.ifPresent(rates::add);
        Optional.ofNullable(byListener.get(listener)).ifPresent(rates::add);
        return rates;
    }

    /**
     * Charges a connection to its address's quota. A rejected one no longer counts for the node and
     * the listener, so that one address cannot use up their rates.
     *
     * @return the quota that it exceeds; empty: it is admitted
     */
    synchronized Optional<Double> exceededQuota(
            String listener, String address, QuotasImage newest, long nowNanos) {
        use(newest);
        Double quota = addressQuotas.getOrDefault(address, addressQuotas.get(QuotaEntity.DEFAULT));
        if (quota == null) {
            byAddress.remove(address);
            return Optional.empty();
        }
        TokenBucket bucket =
                byAddress.computeIfAbsent(address, any -> new TokenBucket(quota, BURST, nowNanos));
        if (byAddress.size() > ADDRESSES_MAX) {
            byAddress.remove(byAddress.keySet().iterator().next());
        }
        bucket.change(quota, nowNanos);
        if (bucket.takeUnlessOwing(1, nowNanos) == 0) {
            return Optional.empty();
        }
        ratesOf(listener).forEach(rate -> rate.take(-1, nowNanos));
        return Optional.of(quota);
    }

    /** How long to keep a rejected connection, so that its client does not retry at once. */
    synchronized long rejectionDelayNanos(String address, long nowNanos) {
        TokenBucket bucket = byAddress.get(address);
        long debtNanos = bucket == null ? 0 : bucket.debtNanos(nowNanos);
        return debtNanos > 0 && delayedRejections.takeUnlessOwing(1, nowNanos) == 0
                ? Math.min(debtNanos, DELAY_NANOS_MAX)
                : 0;
    }

    @SuppressWarnings("ReferenceEquality") // Images share one instance until a quota changes.
    private void use(QuotasImage newest) {
        if (newest == quotas) {
            return;
        }
        quotas = newest;
        addressQuotas.clear();
        newest.quotas()
                .filter(quota -> quota.name().equals(QuotaKind.CONNECTION_CREATION_RATE.key()))
                .forEach(quota ->
                        quota.entity()
                                .ip()
                                .map(ip -> Hosts.address(ip).orElse(ip))
                                .ifPresent(address ->
                                        addressQuotas.merge(address, quota.value(), Math::min)));
    }
}
