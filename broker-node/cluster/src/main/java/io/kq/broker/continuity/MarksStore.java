package io.kq.broker.continuity;

import io.kq.broker.continuity.core.Marks;
import java.io.IOException;
import java.util.UUID;

/** Keeps a node's marks on the same volume as its Raft logs. Blocking; one writer. */
public interface MarksStore {

    /** What was last written, for the node with this name in Raft. */
    Marks read(UUID name);

    /** Durable when it returns. */
    void write(Marks marks) throws IOException;
}
