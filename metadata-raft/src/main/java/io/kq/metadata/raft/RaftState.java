package io.kq.metadata.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The replicated state machine of one Raft group, without any Ratis types. Ratis' state machine
 * updater thread applies the entries in log order.
 */
interface RaftState {

    /** The name in log and error messages, such as "metadata". */
    String name();

    /**
     * Applies a committed entry.
     *
     * @return whether the entry was ignored as stale, for example because it was decided in another
     *     term
     * @throws RuntimeException if the entry cannot be applied; the process must then halt
     */
    boolean apply(ByteBuffer entry, long index, long term);

    /** The index of the last applied entry, or -1 if there is none. */
    long appliedIndex();

    /**
     * Replaces the state with the contents of a snapshot.
     *
     * @throws IOException if the snapshot is corrupt or has an unknown format
     */
    void load(Path snapshot) throws IOException;

    /** Captures the current state, so that it can be written while later entries are applied. */
    Snapshot capture();

    /** An immutable copy of the state. Any thread. */
    @FunctionalInterface
    interface Snapshot {

        /** Writes the file atomically, so that a crash leaves no partial snapshot. Blocking. */
        void write(Path file) throws IOException;
    }
}
