package io.kq.metadata.completion;

import java.time.Duration;

/**
 * What the transaction coordinators of a node share.
 *
 * @param idExpiration a transactional id is removed after this long without a transaction
 */
public record TransactionEnvironment(
        TransactionLink link, Duration idExpiration, TransactionCounts counts) {

    /** Kafka's default. */
    public static final Duration DEFAULT_ID_EXPIRATION = Duration.ofDays(7);

    /** With a link that is not connected yet. */
    public static TransactionEnvironment of(Duration idExpiration) {
        return new TransactionEnvironment(
                new TransactionLink(), idExpiration, new TransactionCounts());
    }
}
