package io.kq.broker.partition;

import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.WaitingAck;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the callbacks of one unit of work on a thread, such as the appends of one event loop
 * iteration, so that they run in a batch and outside the partition locks.
 *
 * <p>The owner calls {@link #begin}, appends to any number of partitions, and calls {@link #end}.
 * It may then reuse the instance. Not thread-safe. Under a partition lock, work is only added.
 */
public final class Turn {

    private final Clock clock;
    private final List<WaitingAck> released = new ArrayList<>();
    private final List<AckListener> completed = new ArrayList<>();
    private final List<PartitionLeader> advanced = new ArrayList<>();
    private final List<PartitionLeader> appended = new ArrayList<>();
    private final List<Runnable> deferred = new ArrayList<>();
    private long nowNanos;
    private long nowMillis;

    public Turn(Clock clock) {
        this.clock = clock;
    }

    /** Reads the clocks once for the whole turn. */
    public void begin() {
        nowNanos = clock.nanoTime();
        nowMillis = clock.epochMillis();
    }

    /** Monotonic, as of {@link #begin}. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Wall clock, as of {@link #begin}. */
    public long nowMillis() {
        return nowMillis;
    }

    /**
     * Wakes the followers of logs that grew, lets the completed listeners send their responses,
     * wakes consumers, and runs the deferred actions, in this order.
     */
    public void end() {
        for (int i = 0; i < appended.size(); i++) {
            appended.get(i).wakeFollowers();
        }
        appended.clear();
        for (int i = 0; i < completed.size(); i++) {
            completed.get(i).onTurnEnd();
        }
        completed.clear();
        for (int i = 0; i < advanced.size(); i++) {
            advanced.get(i).wakeReaders();
        }
        advanced.clear();
        for (int i = 0; i < deferred.size(); i++) {
            deferred.get(i).run();
        }
        deferred.clear();
    }

    /** The pending appends that a leader has dequeued under its lock, to complete after it. */
    List<WaitingAck> released() {
        return released;
    }

    /**
     * Notes that the leader's high watermark advanced, so that {@link #end} wakes its consumers.
     */
    void advanced(PartitionLeader leader) {
        if (advanced.isEmpty() || advanced.get(advanced.size() - 1) != leader) {
            advanced.add(leader);
        }
    }

    /** Notes that the leader's log grew, so that {@link #end} wakes its followers. */
    void appended(PartitionLeader leader) {
        if (appended.isEmpty() || appended.get(appended.size() - 1) != leader) {
            appended.add(leader);
        }
    }

    /** Defers an action until {@link #end}, when no lock is held. */
    void then(Runnable action) {
        deferred.add(action);
    }

    /** Acknowledges the {@link #released} appends. Not under a lock. */
    void answerReleased(long logStartOffset) {
        for (int i = 0; i < released.size(); i++) {
            WaitingAck ack = released.get(i);
            ack.listener().onAcknowledged(ack.outcome(), logStartOffset);
            completed.add(ack.listener());
        }
        released.clear();
    }

    /** Fails the {@link #released} appends with an unknown outcome. Not under a lock. */
    void abandonReleased(RejectedException reason) {
        RejectedException unknown = reason.indefinite();
        for (int i = 0; i < released.size(); i++) {
            AckListener listener = released.get(i).listener();
            listener.onAbandoned(unknown);
            completed.add(listener);
        }
        released.clear();
    }
}
