package io.kq.broker.share.state;

import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.StoredState;
import io.kq.protocol.RejectedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One operation on a share partition's stored state. */
public record StateCommand(Kind kind, ShareKey key, StoredState state, int firstPage) {

    private StateCommand(Kind kind, ShareKey key, StoredState state) {
        this(kind, key, state, 0);
    }

    /**
     * The kind of operation. The owner is the leader that has last claimed the state. A claim or
     * write from a leader that was replaced fails with FENCED_STATE_EPOCH.
     */
    public enum Kind {
        /** Returns the state, which may not be committed yet. */
        READ,
        /**
         * Fences earlier owners, and returns the new owner with the snapshot of its state epoch.
         */
        CLAIM,
        WRITE,
        /**
         * Returns as many pages of waiting records, from {@code firstPage} on, as fit into a
         * response. Only the owner may read them.
         */
        READ_PAGES,
        /** Removes the state, unless its state epoch is later than the command's. */
        DELETE
    }

    /**
     * A command's outcome.
     *
     * @param state after a READ, READ_PAGES or CLAIM
     */
    public record Result(StoredState state, @Nullable RejectedException failure) {

        static final Result DONE = new Result(StoredState.NONE, null);

        static Result failed(RejectedException failure) {
            return new Result(StoredState.NONE, failure);
        }
    }

    public static StateCommand read(ShareKey key) {
        return new StateCommand(Kind.READ, key, StoredState.NONE);
    }

    public static StateCommand claim(ShareKey key, long stateEpoch, int leaderEpoch) {
        return new StateCommand(
                Kind.CLAIM, key, StoredState.of(new StateOwner(stateEpoch, leaderEpoch, 0, 0)));
    }

    public static StateCommand write(ShareKey key, StateOwner owner, byte[] snapshot) {
        return new StateCommand(Kind.WRITE, key, new StoredState(owner, snapshot));
    }

    /** Changes the snapshot and these pages together. */
    public static StateCommand write(
            ShareKey key, StateOwner owner, byte[] snapshot, Map<Integer, byte[]> pages) {
        return new StateCommand(Kind.WRITE, key, new StoredState(owner, snapshot, pages));
    }

    public static StateCommand readPages(ShareKey key, StateOwner owner, int firstPage) {
        return new StateCommand(Kind.READ_PAGES, key, StoredState.of(owner), firstPage);
    }

    /** An upper bound on the size of its snapshot and pages in a record batch. */
    int sizeBytes() {
        int bytes = state.snapshot().length;
        for (byte[] page : state.pages().values()) {
            bytes += page.length + PageKey.recordBytes(key);
        }
        return bytes;
    }

    public static StateCommand delete(ShareKey key, StateOwner owner) {
        return new StateCommand(Kind.DELETE, key, StoredState.of(owner));
    }
}
