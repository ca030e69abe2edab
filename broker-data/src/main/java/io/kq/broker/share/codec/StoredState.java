package io.kq.broker.share.codec;

import io.kq.broker.partition.core.share.StateOwner;

/**
 * The stored state of one share partition.
 *
 * @param snapshot encoded, and never modified; empty until the owner has chosen the start offset
 */
@SuppressWarnings("ArrayRecordComponent")
public record StoredState(StateOwner owner, byte[] snapshot) {

    /** What a key without state has. */
    public static final StoredState NONE = of(StateOwner.NONE);

    /** A state without a snapshot. */
    public static StoredState of(StateOwner owner) {
        return new StoredState(owner, new byte[0]);
    }

    public boolean isStarted() {
        return snapshot.length > 0;
    }
}
