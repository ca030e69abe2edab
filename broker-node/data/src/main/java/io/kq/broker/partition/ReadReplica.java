package io.kq.broker.partition;

import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica on this node as consumers see it, in one role and one leader epoch. When either changes
 * it ends, and the consumer is routed again. Any thread.
 */
public final class ReadReplica implements ReadRoute {

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final LeaderLog reads;
    private final WatcherList watchers = new WatcherList();
    private final Runnable onDownload = watchers::onAdvanced;

    /** Guarded by this. */
    private @Nullable RejectedException ended;

    /** On a follower, the last high watermark that its leader sent. */
    private volatile long leaderHighWatermark;

    ReadReplica(TopicPartition partition, int leaderEpoch, LeaderLog reads) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.reads = reads;
    }

    public TopicPartition partition() {
        return partition;
    }

    /** The epoch in which it leads or follows. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    public LeaderLog reads() {
        return reads;
    }

    public ReadSource source() {
        return reads.source();
    }

    /**
     * Registers a watcher, which is notified of new records and of the end of this role.
     *
     * @throws RejectedException if the role has already ended
     */
    public synchronized void addWatcher(PartitionWatcher watcher) {
        if (ended != null) {
            throw ended;
        }
        watchers.add(watcher);
    }

    /**
     * Wakes the watchers when the remote data that a read missed is ready. Returns false if the
     * read can be retried at once.
     */
    public boolean wakesAfter(RemoteMissException miss) {
        return miss.await(onDownload);
    }

    /** Idempotent. */
    public void removeWatcher(PartitionWatcher watcher) {
        watchers.remove(watcher);
    }

    /**
     * Rejects an offset after a follower's log end as KIP-392 specifies. Call it before the check
     * for log divergence, which would mistake a log that is merely shorter for a diverging one.
     *
     * @throws RejectedException OFFSET_NOT_AVAILABLE if the offset is known to be committed, else
     *     OFFSET_OUT_OF_RANGE
     */
    public void checkReplicated(long offset) {
        if (!lacks(offset)) {
            return;
        }
        if (offset <= leaderHighWatermark) {
            throw new RejectedException(
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    "this follower has not replicated offset " + offset + " of " + partition);
        }
        reads.checkOffset(offset);
    }

    /** Whether it is a follower whose log ends before the offset. */
    boolean lacks(long offset) {
        return source() == ReadSource.FOLLOWER && offset > reads.logEndOffset();
    }

    void setLeaderHighWatermark(long offset) {
        leaderHighWatermark = offset;
    }

    boolean isWatched() {
        return !watchers.isEmpty();
    }

    /**
     * Notifies the watchers that there is more to read. Do not call it under a partition's lock.
     */
    void wake() {
        watchers.onAdvanced();
    }

    /** Fails all further reads. Returns the watchers, for the caller to tell without a lock. */
    synchronized List<PartitionWatcher> end(RejectedException reason) {
        ended = reason;
        reads.end(reason);
        return watchers.close();
    }
}
