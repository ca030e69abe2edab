package io.kq.client.batch;

import io.kq.runtime.Invariant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The producer id and epoch under which one partition restarts its sequences. On the loop.
 *
 * <p>A request that the producer has given up can still reach the leader. A leader rejects it once
 * it has a batch of the same id with a higher epoch (KIP-360), whereas a new id would leave it
 * valid. So a partition raises its epoch, and changes its id only when all such requests are
 * fenced.
 */
final class ProducerEpochs {

    /** From here on the id is replaced as soon as that is safe. The other half is the reserve. */
    private static final short REPLACEMENT_EPOCH = 1 << 14;

    /** Where the partition's next identity comes from. */
    enum Step {
        /** It has had none, and takes the one that all partitions start with. */
        SHARED_ID,
        NEXT_EPOCH,
        NEW_ID,
        /** Nowhere: a request needs fencing, and no epoch is left. */
        EXHAUSTED
    }

    private @Nullable ProducerIdentity current;

    /** A batch with an unknown outcome has failed, and no later epoch has been acknowledged. */
    private boolean unfenced;

    /** The log has a higher epoch of this id, so the next epoch may have been used as well. */
    private boolean superseded;

    private boolean requested;

    /** The response to the request for a new id, until the partition takes it. */
    private @Nullable ProducerIdentity offered;

    Step nextStep() {
        if (current == null) {
            return Step.SHARED_ID;
        }
        if (isIdWornOut()) {
            return Step.NEW_ID;
        }
        return current.epoch() < Short.MAX_VALUE ? Step.NEXT_EPOCH : Step.EXHAUSTED;
    }

    /** Whether the partition should change its id, and safely can. */
    boolean isIdWornOut() {
        return current != null
                && (superseded || (!unfenced && current.epoch() >= REPLACEMENT_EPOCH));
    }

    /** Starts with an id under which the partition has not written. */
    ProducerIdentity start(ProducerIdentity identity) {
        current = identity;
        unfenced = false;
        superseded = false;
        requested = false;
        offered = null;
        return identity;
    }

    ProducerIdentity raise() {
        ProducerIdentity last = Objects.requireNonNull(current);
        Invariant.check(nextStep() == Step.NEXT_EPOCH, "no epoch follows %s", last);
        current = new ProducerIdentity(last.producerId(), (short) (last.epoch() + 1));
        return current;
    }

    /** Whether a new id is to be requested now: once each time that one is needed. */
    boolean beginRequest() {
        boolean first = !requested;
        requested = true;
        return first;
    }

    void offer(ProducerIdentity identity) {
        offered = identity;
    }

    @Nullable ProducerIdentity offered() {
        return offered;
    }

    /** A batch has failed that a leader may still receive. */
    void onGivenUp() {
        unfenced = true;
    }

    /** A batch of the current epoch is committed, so every future leader rejects older ones. */
    void onAcknowledged() {
        unfenced = false;
    }

    /** The leader knows a higher epoch, which fences all requests so far. */
    void onSuperseded() {
        superseded = true;
    }
}
