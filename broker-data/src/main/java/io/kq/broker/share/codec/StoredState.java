package io.kq.broker.share.codec;

import io.kq.broker.partition.core.share.StateOwner;
import java.util.Map;

/**
 * The stored state of one share partition.
 *
 * @param snapshot encoded, and never modified; empty until the owner has chosen the start offset
 * @param pages by id: those that a write changes, without bytes if it removes them, or those that
 *     were read
 */
@SuppressWarnings("ArrayRecordComponent")
public record StoredState(StateOwner owner, byte[] snapshot, Map<Integer, byte[]> pages) {

    /** What a key without state has. */
    public static final StoredState NONE = of(StateOwner.NONE);

    public StoredState(StateOwner owner, byte[] snapshot) {
        this(owner, snapshot, Map.of());
    }

    /** A state without a snapshot. */
    public static StoredState of(StateOwner owner) {
        return new StoredState(owner, new byte[0]);
    }

    public boolean isStarted() {
        return snapshot.length > 0;
    }
}
