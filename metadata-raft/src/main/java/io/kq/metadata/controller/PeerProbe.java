package io.kq.metadata.controller;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls node ports over the connections that replication uses. Any thread; never blocks. */
public interface PeerProbe {

    /** Whether the node responds to this node in time. Fails if its address is unknown. */
    CompletableFuture<Boolean> reaches(int nodeId, Duration timeout);

    /**
     * Asks a third node, the witness, whether it can reach the node. Fails if the witness does not
     * respond, or runs a version without this call.
     */
    CompletableFuture<Boolean> reachesFrom(int witnessId, int nodeId, Duration timeout);
}
