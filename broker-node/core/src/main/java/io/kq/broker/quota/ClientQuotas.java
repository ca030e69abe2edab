package io.kq.broker.quota;

import io.kq.metadata.image.QuotasImage;
import io.kq.metadata.image.QuotasImage.Limit;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Clock;
import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The quotas of all clients of this node, by the newest metadata. Other nodes hold the same clients
 * to the same quotas by themselves, as Kafka's brokers do. Any thread.
 */
public final class ClientQuotas {

    private final Supplier<QuotasImage> quotas;
    private final Clock clock;
    private final Map<Payer, Account> accounts = new ConcurrentHashMap<>();

    /** Who pays for what. */
    private record Payer(QuotaKind kind, QuotaEntity who) {}

    /** What is shared by the calls of one payer. */
    static final class Account {
        private final Payer payer;
        private final TokenBucket bucket;

        /** Guarded by the map's entry. */
        private int spenders;

        private Account(Payer payer, TokenBucket bucket) {
            this.payer = payer;
            this.bucket = bucket;
        }

        TokenBucket bucket() {
            return bucket;
        }
    }

    /**
     * @param quotas of the newest metadata: quick, and the same object while nothing changes
     */
    public ClientQuotas(Supplier<QuotasImage> quotas, Clock clock) {
        this.quotas = quotas;
        this.clock = clock;
    }

    /**
     * What a call may spend. To be closed with it.
     *
     * @param clientId empty: the client does not say
     */
    public Spender spender(QuotaKind kind, String user, String clientId) {
        return new Spender(this, kind, user, clientId);
    }

    QuotasImage quotas() {
        return quotas.get();
    }

    long nowNanos() {
        return clock.nanoTime();
    }

    /** The account that pays within this limit; to be given back by {@link #leave}. */
    Account join(QuotaKind kind, Limit limit) {
        Payer payer = new Payer(kind, limit.payer());
        Account its =
                accounts.compute(
                        payer,
                        (key, known) -> {
                            Account account =
                                    known == null
                                            ? new Account(
                                                    key,
                                                    new TokenBucket(
                                                            limit.rate(), burst(kind), nowNanos()))
                                            : known;
                            account.spenders++;
                            return account;
                        });
        its.bucket.change(limit.rate(), nowNanos());
        return its;
    }

    /** For how long an idle client saves up. Those of requests and mutations are Kafka's. */
    private static Duration burst(QuotaKind kind) {
        return switch (kind) {
            case PRODUCER_BYTE_RATE, CONSUMER_BYTE_RATE -> Duration.ofSeconds(1);
            case REQUEST_PERCENTAGE, CONNECTION_CREATION_RATE -> Duration.ofSeconds(10);
            case CONTROLLER_MUTATION_RATE -> Duration.ofSeconds(11);
        };
    }

    /** What is owed stays owed: nobody gets rid of it by calling anew. */
    void leave(Account account) {
        accounts.computeIfPresent(
                account.payer,
                (key, known) -> {
                    known.spenders--;
                    return isOfUse(known) ? known : null;
                });
    }

    /** Forgets who owes nothing any more. To be done now and then. */
    public void sweep() {
        accounts.keySet()
                .forEach(payer ->
                        accounts.computeIfPresent(
                                payer, (key, known) -> isOfUse(known) ? known : null));
    }

    private boolean isOfUse(Account account) {
        return account.spenders > 0 || !account.bucket.isFull(nowNanos());
    }

    /** Payers that are remembered. */
    int payerCount() {
        return accounts.size();
    }
}
