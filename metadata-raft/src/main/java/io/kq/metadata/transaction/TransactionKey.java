package io.kq.metadata.transaction;

/**
 * Identifies one transaction in the whole cluster.
 *
 * <p>The producer epoch cannot do that, because it stays the same between the transactions of a
 * client on the explicit path. A participant compares numbers instead, and so tells a late marker
 * or a late write from one of the current transaction.
 *
 * @param number starts at 1 for each producer id, and grows by one with each transaction
 */
public record TransactionKey(long producerId, int number) {

    /** Precedes the first transaction of a producer id. */
    static TransactionKey none(long producerId) {
        return new TransactionKey(producerId, 0);
    }
}
