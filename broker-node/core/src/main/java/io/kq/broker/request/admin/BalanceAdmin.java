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
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Describes and controls the balancer on the active controller. Any thread; never blocks. */
public final class BalanceAdmin {

    /** Matches a partition's name in the status text of a controller of any version. */
    private static final Pattern PARTITION = Pattern.compile("([\\w.-]{1,249})-\\d+\\b");

    private final MetadataChanges changes;
    private final Balancer balancer;

    /** Uses {@code balancer} while this node is the active controller. */
    public BalanceAdmin(MetadataChanges changes, Balancer balancer) {
        this.changes = changes;
        this.balancer = balancer;
    }

    /**
     * Returns the balancer's state and up to {@code movesMax} moves. With 0, it computes no plan.
     */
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
                        new ControllerRequest.DescribeBalance(movesMax),
                        status -> image -> true)
                .thenApply(status ->
                        showing(status, topic -> context.mayDescribe(Resource.topic(topic))));
    }

    /**
     * Hides topics that are not visible: their moves are only counted, and their partitions are not
     * named.
     */
    static BalanceStatus showing(BalanceStatus status, Predicate<String> visible) {
        return new BalanceStatus(
                status.state(),
                status.automatic(),
                masked(status.summary(), visible),
                status.progress(),
                status.moves().stream()
                        .filter(move -> visible.test(move.partition().topic()))
                        .toList(),
                status.brokers(),
                status.notes().stream().map(note -> masked(note, visible)).toList());
    }

    private static String masked(String sentence, Predicate<String> visible) {
        return PARTITION
                .matcher(sentence)
                .replaceAll(name -> visible.test(name.group(1)) ? name.group() : "a partition");
    }

    /**
     * Submits a command to the balancer, and returns the reply of {@link BalanceOperation.Control}.
     */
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
