package io.kq.metadata.transaction;

import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.Optional;

/**
 * What a coordinator stores of a transactional id, apart from the participants. Immutable.
 *
 * @param producer the only id and epoch that may write
 * @param predecessor the id and epoch before it, if their holder is entitled to {@code producer}
 * @param latest the open transaction, or else the last one
 * @param markerEpoch the producer epoch in the markers of {@code latest}
 * @param startedAtMillis when {@code latest} was opened, wall clock; -1 if the state is EMPTY
 * @param updatedAtMillis wall clock; the id expires from here
 */
public record TransactionStatus(
        TransactionState state,
        ProducerEpoch producer,
        Optional<Predecessor> predecessor,
        TransactionKey latest,
        short markerEpoch,
        int timeoutMillis,
        long startedAtMillis,
        long updatedAtMillis) {

    /** An id and epoch that were replaced without fencing their holder, and by which request. */
    public record Predecessor(ProducerEpoch producer, Cause cause) {}

    /** Why an epoch was bumped. */
    public enum Cause {
        /** The producer initialized again (KIP-360). */
        INIT,
        /** The producer ended its transaction (KIP-890). */
        END,
        /** The coordinator aborted the transaction; the producer may recover (KIP-588). */
        ABORT
    }

    /** The marker of a transaction that is completing. */
    public Marker marker() {
        Invariant.check(state.isCompleting(), "a transaction in state %s has no marker", state);
        return new Marker(
                latest,
                markerEpoch,
                state == TransactionState.PREPARE_COMMIT,
                predecessor.isPresent());
    }

    /** The status once every participant has the marker. */
    public TransactionStatus completed() {
        return new TransactionStatus(
                marker().commit()
                        ? TransactionState.COMPLETE_COMMIT
                        : TransactionState.COMPLETE_ABORT,
                producer,
                predecessor,
                latest,
                markerEpoch,
                timeoutMillis,
                startedAtMillis,
                updatedAtMillis);
    }

    /** Whether the id has been unused for that long. */
    public boolean isExpired(Duration expiration, long nowMillis) {
        return state.isIdle() && nowMillis - updatedAtMillis >= expiration.toMillis();
    }

    /** Why {@code sender} was replaced; empty if it is not the predecessor. */
    Optional<Cause> replacementOf(ProducerEpoch sender) {
        return predecessor.filter(one -> one.producer().equals(sender)).map(Predecessor::cause);
    }

    /** Whether the producer id has no transaction number left. */
    boolean isOutOfNumbers() {
        return latest.producerId() == producer.id() && latest.number() == Integer.MAX_VALUE;
    }

    /** The status with a new open transaction. */
    TransactionStatus opened(long nowMillis) {
        int number = latest.producerId() == producer.id() ? latest.number() + 1 : 1;
        return new TransactionStatus(
                TransactionState.ONGOING,
                producer,
                predecessor,
                new TransactionKey(producer.id(), number),
                producer.epoch(),
                timeoutMillis,
                nowMillis,
                nowMillis);
    }
}
