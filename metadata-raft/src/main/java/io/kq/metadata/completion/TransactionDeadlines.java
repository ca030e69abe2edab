package io.kq.metadata.completion;

import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * When the open transactions of a shard time out, on the monotonic clock. The wall clock matters
 * only for a transaction that an earlier coordinator opened, and never extends its timeout. Loop
 * thread only.
 */
public final class TransactionDeadlines {

    /** An abort that has not taken effect by then is requested again. */
    private static final Duration REPEAT = Duration.ofSeconds(1);

    private record Deadline(TransactionKey transaction, long atNanos) {}

    private final Clock clock;
    private final Map<String, Deadline> byId = new LinkedHashMap<>();

    public TransactionDeadlines(Clock clock) {
        this.clock = clock;
    }

    /** Starts or stops the timer of a transactional id, as its committed status requires. */
    public void follow(String id, TransactionStatus status) {
        if (status.state() != TransactionState.ONGOING) {
            byId.remove(id);
            return;
        }
        Deadline known = byId.get(id);
        if (known == null || !known.transaction().equals(status.latest())) {
            long elapsedMillis = Math.max(0, clock.epochMillis() - status.startedAtMillis());
            Duration left = Duration.ofMillis(Math.max(0, status.timeoutMillis() - elapsedMillis));
            byId.put(id, new Deadline(status.latest(), clock.nanoTime() + left.toNanos()));
        }
    }

    /** The transactions to abort now, by transactional id. */
    public Map<String, TransactionKey> takeExpired() {
        long now = clock.nanoTime();
        Map<String, TransactionKey> expired = new LinkedHashMap<>();
        for (Map.Entry<String, Deadline> one : byId.entrySet()) {
            if (now - one.getValue().atNanos() >= 0) {
                TransactionKey transaction = one.getValue().transaction();
                expired.put(one.getKey(), transaction);
                one.setValue(new Deadline(transaction, now + REPEAT.toNanos()));
            }
        }
        return expired;
    }
}
