package io.kq.broker.restore;

import io.kq.broker.partition.CopyTarget;
import io.kq.broker.partition.TierLinks;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualEventLoop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A download blocks until its append is done. On a single thread, that has to run first. */
record InlineDownloads(TierLinks real, ManualEventLoop loop) implements TierLinks {

    @Override
    public CompletableFuture<?> download(
            TopicIdPartition partition, TierPointer backup, CopyTarget target) {
        return real.download(partition, backup, new Target(target, loop));
    }

    @Override
    public CompletableFuture<Boolean> requireNotAhead(
            TopicIdPartition partition, TierPointer tier) {
        return real.requireNotAhead(partition, tier);
    }

    @Override
    public CompletableFuture<Boolean> upload(TopicIdPartition partition, long endOffset) {
        return real.upload(partition, endOffset);
    }

    @Override
    public CompletableFuture<?> advanceStart(
            TopicIdPartition partition, int leaderEpoch, long offset) {
        return real.advanceStart(partition, leaderEpoch, offset);
    }

    @Override
    public CompletableFuture<ProducerSnapshot> producersAtEnd(
            TopicIdPartition partition, TierPointer tier) {
        return real.producersAtEnd(partition, tier);
    }

    @Override
    public CompletableFuture<Optional<ProducerSnapshot>> producersOfLeader(
            TopicIdPartition partition, long offset) {
        return real.producersOfLeader(partition, offset);
    }

    private record Target(CopyTarget real, ManualEventLoop loop) implements CopyTarget {
        @Override
        public LogEnds ends() {
            return real.ends();
        }

        @Override
        public boolean mayResume() {
            return real.mayResume();
        }

        @Override
        public void restartAt(long offset) {
            real.restartAt(offset);
        }

        @Override
        public CompletableFuture<?> append(List<BatchBytes> batches, long nowMillis) {
            CompletableFuture<?> done = real.append(batches, nowMillis);
            loop.runDue();
            return done;
        }
    }
}
