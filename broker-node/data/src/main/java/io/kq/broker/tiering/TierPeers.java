package io.kq.broker.tiering;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The other nodes, as tiering needs them. Any thread; never blocks. */
public interface TierPeers {

    /** Asks the controller. For each commit: why it was rejected, or empty. */
    CompletableFuture<List<Optional<RejectedException>>> commit(CommitTiers commits);

    /** Asks a partition's leader; empty if its log no longer has the offset. */
    CompletableFuture<Optional<ProducerSnapshot>> producersAt(
            int leaderId, TopicIdPartition partition, long offset);

    /** Completes with true when this node's image meets the condition, or with false much later. */
    CompletableFuture<Boolean> whenApplied(Predicate<MetadataImage> condition);
}
