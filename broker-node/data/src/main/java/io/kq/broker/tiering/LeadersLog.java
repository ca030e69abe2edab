package io.kq.broker.tiering;

import io.kq.broker.partition.CleanupPlan;
import io.kq.broker.partition.Holder;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The {@link LedLog} of a partition that this node leads. */
record LeadersLog(PartitionLeader leader) implements LedLog {

    @Override
    public TopicIdPartition id() {
        return leader.log().partition();
    }

    @Override
    public int leaderEpoch() {
        return leader.leaderEpoch();
    }

    @Override
    public boolean isLeading() {
        try {
            leader.reads().checkNotSuperseded();
            return true;
        } catch (RejectedException superseded) {
            return false;
        }
    }

    @Override
    public long localStartOffset() {
        return leader.reads().localStartOffset();
    }

    @Override
    public long stableEndOffset() {
        return leader.reads().readableEnd(Isolation.READ_COMMITTED);
    }

    @Override
    public long highWatermark() {
        return leader.reads().highWatermark();
    }

    @Override
    public long logEndOffset() {
        return leader.reads().logEndOffset();
    }

    @Override
    public long compactedEndOffset() {
        return leader.log().tiering().compactedEndOffset();
    }

    @Override
    public long bytesFrom(long offset) {
        return leader.log().bytesFrom(offset);
    }

    @Override
    public List<SegmentFacts> segments() {
        return leader.log().tiering().segments();
    }

    @Override
    public LogSlice read(long fromOffset, long toOffset, int maxBytes) {
        return leader.log().transactions().readCommitted(fromOffset, toOffset, maxBytes);
    }

    @Override
    public Optional<ProducerSnapshot> producersAt(long offset) {
        return leader.log().tiering().producersAt(offset);
    }

    @Override
    public CompletableFuture<CleanupPlan> planRetention(
            RetentionPolicy policy, Holder.Search<ObjectStoreException> search)
            throws ObjectStoreException {
        return leader.reads().holds().planRetention(leader, policy, search);
    }

    @Override
    public void onStoreCompared(long generation, Optional<String> laterUploads) {
        leader.onStoreCompared(generation, laterUploads);
    }

    @Override
    public void deleteBefore(long offset) {
        leader.reads().trimming().deleteBefore(offset);
    }
}
