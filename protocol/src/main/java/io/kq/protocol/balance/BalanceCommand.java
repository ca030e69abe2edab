package io.kq.protocol.balance;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;

/**
 * An operator's command to the balancer. Repeating one has no further effect.
 *
 * @param topic only for {@link Action#PIN} and {@link Action#UNPIN}
 * @param brokerIds only for {@link Action#EXCLUDE}
 */
public record BalanceCommand(Action action, String topic, List<Integer> brokerIds) {

    /** What to do. */
    public enum Action {
        /** Balances the cluster once, without waiting for the settle time. Also resumes. */
        RUN,
        /** Starts no further moves. Those in progress finish. */
        PAUSE,
        RESUME,
        /** Ends the run and reverts its moves in progress. Pauses automatic balancing. */
        CANCEL,
        ENABLE_AUTOMATIC,
        DISABLE_AUTOMATIC,
        /** Keeps the topic's present partitions where they are. */
        PIN,
        UNPIN,
        /** Gives these brokers no replicas, until they are undrained or unregistered. */
        EXCLUDE
    }

    /**
     * Checks that the arguments fit the action.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public BalanceCommand {
        brokerIds = List.copyOf(brokerIds);
        require(action, action == Action.PIN || action == Action.UNPIN, !topic.isEmpty(), "topic");
        require(action, action == Action.EXCLUDE, !brokerIds.isEmpty(), "broker_ids");
    }

    /** A command that takes no arguments. */
    public static BalanceCommand of(Action action) {
        return new BalanceCommand(action, "", List.of());
    }

    public static BalanceCommand pin(String topic) {
        return new BalanceCommand(Action.PIN, topic, List.of());
    }

    public static BalanceCommand unpin(String topic) {
        return new BalanceCommand(Action.UNPIN, topic, List.of());
    }

    public static BalanceCommand exclude(List<Integer> brokerIds) {
        return new BalanceCommand(Action.EXCLUDE, "", brokerIds);
    }

    private static void require(Action action, boolean needed, boolean given, String field) {
        if (needed != given) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "The action "
                                    + action
                                    + (needed ? " requires " : " takes no ")
                                    + field
                                    + ".")
                    .with("field", field);
        }
    }
}
