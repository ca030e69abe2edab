package io.kq.broker.share.state;

import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.StoredState;
import io.kq.protocol.RejectedException;
import org.jspecify.annotations.Nullable;

/** One operation on a share partition's stored state. */
public record StateCommand(Kind kind, ShareKey key, StoredState state) {

    /** What it does. A claim or write of a fenced owner fails with FENCED_STATE_EPOCH. */
    public enum Kind {
        /** Returns the state, which may not be committed yet. */
        READ,
        /**
         * Fences earlier owners, and returns the new owner with the snapshot of its state epoch.
         */
        CLAIM,
        WRITE,
        /** Removes the state, unless its state epoch is later than the command's. */
        DELETE
    }

    /**
     * A command's outcome.
     *
     * @param state after a READ or CLAIM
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

    public static StateCommand delete(ShareKey key, StateOwner owner) {
        return new StateCommand(Kind.DELETE, key, StoredState.of(owner));
    }
}
