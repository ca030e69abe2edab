package io.kq.broker.continuity;

import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.continuity.core.VoterStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells another node this node's status and gets its status back. Any thread; never blocks. */
@FunctionalInterface
public interface MarkExchange {

    /**
     * Fails if the node does not respond within a few seconds.
     *
     * @return empty if the node runs a version without marks
     */
    CompletableFuture<Optional<VoterStatus>> exchange(Peer peer, VoterStatus own);
}
