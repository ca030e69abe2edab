package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderEffect;
import io.kq.broker.partition.core.leader.LeaderEffect.Push;
import io.kq.broker.partition.core.leader.LeaderEffect.Refuse;
import io.kq.broker.partition.core.leader.LeaderEffect.TellDiverged;
import io.kq.broker.partition.core.leader.LeaderInput.Unsubscribed;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A leader's follower subscriptions, at most one per follower. They are notified on every append
 * and change rarely, so they are a copy-on-write array: written under the partition lock, and read
 * without it.
 */
final class ReplicaLinks {

    private static final Entry[] NONE = {};

    private record Entry(int replica, long brokerEpoch, long generation, ReplicaLink link) {}

    private final TopicPartition partition;
    private final int leaderEpoch;
    private volatile Entry[] entries = NONE;

    private volatile boolean singleReplica;

    /** The ISR is at or below min ISR, so nothing could be committed without this leader. */
    private volatile boolean atMinIsr;

    /** The high watermark at the last {@link #tick}. Confined to the thread that calls it. */
    private long highWatermark;

    /** The bytes appended in this epoch, which a follower must copy to keep its lag constant. */
    private final AtomicLong appendedBytes = new AtomicLong();

    ReplicaLinks(TopicPartition partition, int leaderEpoch) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    boolean isEmpty() {
        return entries.length == 0;
    }

    boolean isSubscribed(int replica) {
        for (Entry entry : entries) {
            if (entry.replica() == replica) {
                return true;
            }
        }
        return false;
    }

    /** Whether the leader is the only replica, so that the ISR never needs a proposal. */
    boolean isSingleReplica() {
        return singleReplica;
    }

    void isrChanged(IsrView isr) {
        singleReplica = isr.replicas().size() == 1;
        atMinIsr = isr.committed().size() <= isr.minimum();
    }

    /** Applies the core's response to a subscription. {@link Turn#end} notifies {@code link}. */
    void answer(
            LeaderEffect effect, ReplicaSubscription subscription, ReplicaLink link, Turn turn) {
        if (effect instanceof Push push) {
            endPrevious(subscription.replica(), turn);
            add(subscription, link);
            turn.then(() -> link.onTaken(push.fromOffset()));
        } else if (effect instanceof TellDiverged diverged) {
            endPrevious(subscription.replica(), turn);
            turn.then(() -> link.onDiverged(diverged.epoch(), diverged.endOffset()));
        } else if (effect instanceof Refuse refuse) {
            RejectedException reason = Refusals.of(refuse.reason(), partition, leaderEpoch);
            turn.then(() -> link.onEnded(reason));
        }
    }

    private void endPrevious(int replica, Turn turn) {
        ReplicaLink older = remove(replica);
        if (older != null) {
            RejectedException reason =
                    new RejectedException(
                            ErrorCode.FENCED_LEADER_EPOCH,
                            "the follower resubscribed to " + partition);
            turn.then(() -> older.onEnded(reason));
        }
    }

    /** Removes a subscription that the core has ended. {@link Turn#end} notifies its link. */
    void end(Refuse refuse, Turn turn) {
        ReplicaLink link = remove(refuse.replica(), refuse.generation());
        if (link != null) {
            RejectedException reason = Refusals.of(refuse.reason(), partition, leaderEpoch);
            turn.then(() -> link.onEnded(reason));
        }
    }

    private void add(ReplicaSubscription subscription, ReplicaLink link) {
        List<Entry> all = new ArrayList<>(List.of(entries));
        all.add(
                new Entry(
                        subscription.replica(),
                        subscription.brokerEpoch(),
                        subscription.generation(),
                        link));
        entries = all.toArray(NONE);
    }

    /** Removes a subscription, and returns the input for the core. Null if it has already ended. */
    @SuppressWarnings("ReferenceEquality")
    @Nullable Unsubscribed remove(ReplicaLink link) {
        for (Entry entry : entries) {
            if (entry.link() == link) {
                ReplicaLink _ = remove(entry);
                return new Unsubscribed(entry.replica(), entry.brokerEpoch(), entry.generation());
            }
        }
        return null;
    }

    private @Nullable ReplicaLink remove(int replica) {
        for (Entry entry : entries) {
            if (entry.replica() == replica) {
                return remove(entry);
            }
        }
        return null;
    }

    /** Removes a subscription, and returns its link. Null if it has already ended. */
    @Nullable ReplicaLink remove(int replica, long generation) {
        for (Entry entry : entries) {
            if (entry.replica() == replica && entry.generation() == generation) {
                return remove(entry);
            }
        }
        return null;
    }

    private ReplicaLink remove(Entry removed) {
        List<Entry> rest = new ArrayList<>(List.of(entries));
        rest.remove(removed);
        entries = rest.toArray(NONE);
        return removed.link();
    }

    /** Removes all subscriptions, and returns their links. */
    List<ReplicaLink> close() {
        List<ReplicaLink> all = new ArrayList<>();
        for (Entry entry : entries) {
            all.add(entry.link());
        }
        entries = NONE;
        return all;
    }

    /** Under the partition's lock, so there is one writer. */
    void countAppended(AppendOutcome outcome, int bytes) {
        if (!outcome.duplicate()) {
            appendedBytes.setRelease(appendedBytes.getPlain() + bytes);
        }
    }

    long appendedBytes() {
        return appendedBytes.get();
    }

    void onAppended() {
        Entry[] current = entries;
        for (int i = 0; i < current.length; i++) {
            current[i].link().onAppended();
        }
    }

    void onWatermarksMoved() {
        for (Entry entry : entries) {
            entry.link().onWatermarksMoved();
        }
    }

    /**
     * Sends a new high watermark at once in two cases: the follower has consumers, or the ISR is at
     * or below min ISR. In the second case, a successor below min ISR could not advance its own
     * high watermark, and its consumers would wait until enough replicas are back.
     */
    void onCommitted() {
        Entry[] current = entries;
        for (int i = 0; i < current.length; i++) {
            if (atMinIsr || current[i].link().hasConsumers()) {
                current[i].link().onWatermarksMoved();
            }
        }
    }

    /**
     * Sends a high watermark that has changed since the last tick. It normally travels with the
     * next records, but none may follow.
     */
    void tick(long committedEnd) {
        if (committedEnd != highWatermark) {
            highWatermark = committedEnd;
            onWatermarksMoved();
        }
    }
}
