package io.kq.broker.request.admin;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.balancer.Balancer;
import io.kq.metadata.decision.BalanceOperation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Describes and controls the balancer on the active controller. Any thread; never blocks. */
public final class BalanceAdmin {

    private final MetadataChanges changes;
    private final Balancer balancer;

    /** Uses {@code balancer} while this node is the active controller. */
    public BalanceAdmin(MetadataChanges changes, Balancer balancer) {
        this.changes = changes;
        this.balancer = balancer;
    }

    /** The state and up to {@code movesMax} moves; with 0, no plan is made. */
    public CompletableFuture<BalanceStatus> describe(RequestContext context, int movesMax) {
        context.require(Operation.DESCRIBE_CLUSTER);
        if (movesMax < 0 || movesMax > BalanceStatus.MOVES_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "The number of moves to list must be 0 to "
                                    + BalanceStatus.MOVES_MAX
                                    + ", not "
                                    + movesMax
                                    + ".")
                    .with("field", "max_moves");
        }
        return changes.call(
                context,
                MetadataChanges.TIMEOUT,
                voter -> balancer.describe(movesMax),
                (controller, attempt) -> controller.describeBalance(attempt, movesMax),
                status -> image -> true);
    }

    /** Applies a command, and returns what {@link BalanceOperation.Control} replies. */
    public CompletableFuture<Applied<Integer>> alter(
            RequestContext context, UUID requestId, BalanceCommand command) {
        context.require(Operation.ALTER_CLUSTER);
        return context.audited(
                new Change(
                        Operation.ALTER_CLUSTER,
                        List.of(Resource.CLUSTER),
                        command::toString,
                        false),
                () -> changes.submit(context, requestId, new BalanceOperation.Control(command)));
    }
}
