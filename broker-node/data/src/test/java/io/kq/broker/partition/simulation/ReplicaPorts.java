package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.leader.IsrProposal;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;

/** What a replica needs of the node that it is on, and whom it tells what became of it. */
public interface ReplicaPorts {

    long nowNanos();

    /** Of this process, as the controller registered it. */
    long brokerEpoch();

    /** Whether the disk takes writes. */
    boolean takesWrites();

    /** The connection to a leader's node, a new one if there is none. */
    int connect(int leader);

    /** Sends on a connection; nothing happens if that is broken. */
    void send(int connection, int to, Message message);

    /** Asks the controller; {@link Replica#proposalAnswered} follows. */
    void propose(Replica replica, IsrProposal proposal);

    /** Sends the controller a late commit (rule 47); {@code failed} runs unless it is accepted. */
    default void announce(Replica replica, PartitionView view, Runnable failed) {
        throw new IllegalStateException("this cluster records no late commits");
    }

    /** A leader has failed to save its mark; {@code retry} runs a while later. */
    default void markFailed(Runnable retry) {
        throw new IllegalStateException("this cluster has no full disks");
    }

    /** {@link Replica#tickFollower} follows at that time. */
    void wakeAt(Replica replica, long nanos);

    /** {@link Replica#becameDurable} follows. */
    void flush(Replica replica);

    /** Runs work on the replica's files after what was asked for before; now, or a while later. */
    default void changeFiles(Replica replica, Runnable work) {
        work.run();
    }

    /** A producer is told that its record is where it is. */
    void acknowledged(Replica replica, Waiting waiting);

    /** A producer is told that the outcome is not known. */
    void abandoned(Replica replica, Waiting waiting);

    /** What a follower acknowledged made a difference to its leader. */
    void counted(Replica leader, int from, Message.Progress progress);

    /** What a leader said, about a subscription, is about to make a difference to its follower. */
    void believed(Replica follower, long generation, int leaderEpoch);

    /** The remote tier as the leader of this epoch finds it. */
    default Optional<TierPointer> tier(int partition, int leaderEpoch) {
        return Optional.empty();
    }

    /** The elected replica has restarted its log at the tier's end (rule 50). */
    default void restartedAtTier(Replica replica) {}

    /** The replica began to lead. */
    void began(Replica replica);

    /** The replica's high watermark is another one. */
    void watermarkMoved(Replica replica, long from, long to);

    /** A leader has deleted the records from {@code oldStart} up to its log start. */
    void trimmed(Replica replica, long oldStart);

    /**
     * The log is about to be cut, where it parts from a leader's after that one's {@code epoch}.
     */
    void cutting(Replica replica, long end, int epoch);

    /** The log is another one now. */
    void logChanged(Replica replica);

    /** The replica stands still (rule 7). */
    void halted(Replica replica, long cutOffset, long highWatermark);

    /** A leader would acknowledge a deletion of the records before {@code offset}. */
    default void lowWatermark(Replica leader, long offset) {}
}
