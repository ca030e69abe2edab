package io.kq.broker.share.codec;

import io.kq.broker.partition.core.share.StateOwner;
import java.util.Arrays;
import java.util.Map;

/**
 * The stored state of one share partition.
 *
 * @param owner the leader that has claimed the state, and its last write
 * @param snapshot the encoded snapshot, which must not be modified; empty until the owner has
 *     chosen the start offset
 * @param pages the pages of waiting records by id: those that a write changes, without bytes if it
 *     removes them, or those that were read
 */
@SuppressWarnings("ArrayRecordComponent")
public record StoredState(StateOwner owner, byte[] snapshot, Map<Integer, byte[]> pages) {

    /**
     * The id of the page that holds the base snapshot of a {@linkplain DeltaEncoder delta}. The
     * pages of waiting records have ids from 0.
     */
    public static final int BASE_PAGE = -1;

    /** The state of a share partition for which nothing is stored. */
    public static final StoredState NONE = of(StateOwner.NONE);

    public StoredState(StateOwner owner, byte[] snapshot) {
        this(owner, snapshot, Map.of());
    }

    /** A state without a snapshot. */
    public static StoredState of(StateOwner owner) {
        return new StoredState(owner, new byte[0]);
    }

    /**
     * Returns this state with the base appended to its snapshot, which can then be decoded by
     * itself, because protobuf merges concatenated messages.
     */
    public StoredState withBase(byte[] basePage) {
        byte[] both = Arrays.copyOf(snapshot, snapshot.length + basePage.length);
        System.arraycopy(basePage, 0, both, snapshot.length, basePage.length);
        return new StoredState(owner, both);
    }

    public boolean isStarted() {
        return snapshot.length > 0;
    }
}
