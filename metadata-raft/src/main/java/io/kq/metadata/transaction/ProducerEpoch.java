package io.kq.metadata.transaction;

import io.kq.runtime.Invariant;

/** A producer id and one of its epochs. Each pair is given to at most one producer instance. */
public record ProducerEpoch(long id, short epoch) {

    /** The first epoch of a new producer id. */
    public static ProducerEpoch first(long id) {
        return new ProducerEpoch(id, (short) 0);
    }

    /** Whether this is the last epoch for a producer. The one above it is reserved for markers. */
    public boolean isExhausted() {
        return epoch >= Short.MAX_VALUE - 1;
    }

    /** The following epoch of the same id. */
    public ProducerEpoch next() {
        Invariant.check(epoch < Short.MAX_VALUE, "producer %s has no further epoch", id);
        return new ProducerEpoch(id, (short) (epoch + 1));
    }

    @Override
    public String toString() {
        return id + "/" + epoch;
    }
}
