package io.kq.protocol.balance;

import io.kq.protocol.TopicPartition;
import java.util.List;

/**
 * The balancer's state and plan.
 *
 * @param summary the state and its cause, as a sentence
 * @param moves the moves in progress, then the planned ones, up to the requested number
 * @param brokers sorted by id; empty if no plan was requested
 * @param notes what the balancer cannot fix, as sentences
 */
public record BalanceStatus(
        State state,
        boolean automatic,
        String summary,
        Progress progress,
        List<Move> moves,
        List<BrokerLoad> brokers,
        List<String> notes) {

    /** The most moves that one status lists. */
    public static final int MOVES_MAX = 1_000;

    public BalanceStatus {
        moves = List.copyOf(moves);
        brokers = List.copyOf(brokers);
        notes = List.copyOf(notes);
    }

    /** The balancer's state. */
    public enum State {
        /** No run is in progress. */
        IDLE,
        RUNNING,
        /** The balancer is postponing its moves, for example because of a rolling restart. */
        WAITING,
        PAUSED,
        /** A newer node reported a state that this client does not know. */
        UNKNOWN
    }

    /**
     * The moves of the present run, and the bytes that they copy.
     *
     * @param running whether a run has started and not ended; if not, the completed moves are those
     *     of the last run
     * @param remainingMoves in progress or planned
     * @param truncated more moves will be planned after these
     */
    public record Progress(
            boolean running,
            long completedMoves,
            long completedBytes,
            long remainingMoves,
            long remainingBytes,
            boolean truncated) {}

    /**
     * A change of one partition's replicas.
     *
     * @param explanation the facts behind the reason
     * @param bytes to copy, estimated when the move was planned
     */
    public record Move(
            TopicPartition partition,
            List<Integer> before,
            List<Integer> after,
            MoveReason reason,
            String explanation,
            long bytes,
            boolean inProgress) {

        public Move {
            before = List.copyOf(before);
            after = List.copyOf(after);
        }
    }

    /** A broker's load when the plan was made, and once it is carried out. */
    public record BrokerLoad(int brokerId, Load before, Load after) {}

    /**
     * What a broker hosts.
     *
     * @param leaders partitions whose preferred leader it is
     */
    public record Load(int replicas, int leaders, long bytes) {}
}
