package io.kq.metadata.balancer;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.balance.BalanceStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The balancer of one node: idle unless the node is the active controller. Any thread. */
public final class Balancer {

    private final BalancerPorts ports;
    private volatile @Nullable BalancerTerm term;

    public Balancer(BalancerPorts ports) {
        this.ports = ports;
    }

    /** This node has become the active controller. It continues from the replicated state alone. */
    public synchronized void activate() {
        deactivate();
        BalancerTerm next = new BalancerTerm(ports);
        term = next;
        ports.loop().submit(next::tick);
    }

    /** This node is not the active controller. Moves in progress continue without it. */
    public synchronized void deactivate() {
        BalancerTerm ended = term;
        term = null;
        if (ended != null) {
            ended.end();
        }
    }

    /** The moves that have stalled; none unless this node is the active controller. */
    public List<StalledMove> stalledMoves() {
        BalancerTerm active = term;
        return active == null ? List.of() : active.stalledMoves();
    }

    /**
     * The state and, unless {@code movesMax} is 0, the plan.
     *
     * @return fails with NOT_CONTROLLER or UPGRADE_NEEDED
     */
    public CompletableFuture<BalanceStatus> describe(int movesMax) {
        BalancerTerm active = term;
        return active == null
                ? failedFuture(
                        new RejectedException(
                                ErrorCode.NOT_CONTROLLER, "this node is not the active controller"))
                : completedFuture(movesMax)
                        .thenComposeAsync(active::describe, ports.loop()::submit);
    }
}
