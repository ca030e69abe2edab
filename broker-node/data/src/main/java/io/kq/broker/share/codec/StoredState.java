package io.kq.broker.share.codec;

import io.kq.broker.partition.core.share.StateOwner;
import java.util.Arrays;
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

    /** The page with the base of a {@linkplain DeltaEncoder delta}. Parked records start at 0. */
    public static final int BASE_PAGE = -1;

    /** What a key without state has. */
    public static final StoredState NONE = of(StateOwner.NONE);

    public StoredState(StateOwner owner, byte[] snapshot) {
        this(owner, snapshot, Map.of());
    }

    /** A state without a snapshot. */
    public static StoredState of(StateOwner owner) {
        return new StoredState(owner, new byte[0]);
    }

    /** With a snapshot that can be decoded by itself: protobuf merges concatenated messages. */
    public StoredState withBase(byte[] basePage) {
        byte[] both = Arrays.copyOf(snapshot, snapshot.length + basePage.length);
        System.arraycopy(basePage, 0, both, snapshot.length, basePage.length);
        return new StoredState(owner, both);
    }

    public boolean isStarted() {
        return snapshot.length > 0;
    }
}
