package io.kq.client;

import java.time.Duration;

/**
 * The identity and the timeout of a transactional producer.
 *
 * @param transactionalId {@code transactional.id}: the same each time that an instance of the
 *     application starts, and different for instances that run together
 * @param timeout {@code transaction.timeout.ms}: the coordinator aborts a transaction this long
 *     after its first write. At most the nodes' {@code transaction.max.timeout.ms}.
 */
public record TransactionConfig(String transactionalId, Duration timeout) {

    public TransactionConfig {
        if (transactionalId.isEmpty()) {
            throw new IllegalArgumentException("the transactional id must not be empty");
        }
        if (timeout.compareTo(Duration.ofMillis(1)) < 0
                || timeout.compareTo(Duration.ofMillis(Integer.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException(
                    "the transaction timeout must be from 1 to "
                            + Integer.MAX_VALUE
                            + " ms, not "
                            + timeout);
        }
    }

    /** Returns a config with a timeout of 60 s. */
    public static TransactionConfig of(String transactionalId) {
        return new TransactionConfig(transactionalId, Duration.ofSeconds(60));
    }
}
