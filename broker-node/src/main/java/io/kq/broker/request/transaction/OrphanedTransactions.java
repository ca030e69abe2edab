package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.log.OpenTransaction;
import io.kq.broker.request.log.Producers;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts the transactions that were open when a cluster was lost, in the cluster restored from its
 * disks. No coordinator knows them, so they would block read_committed consumers forever. Their
 * producer ids tell them from new ones. Any node may come to lead such a partition, so each keeps
 * looking.
 */
public final class OrphanedTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedTransactions.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Supplier<MetadataImage> metadata;
    private final Producers producers;
    private final EventLoop loop;

    /** Needs a loop of its own, because it waits for the locks of logs. */
    public OrphanedTransactions(
            Supplier<MetadataImage> metadata, Producers producers, EventLoop loop) {
        this.metadata = metadata;
        this.producers = producers;
        this.loop = loop;
    }

    /** Looks until the loop is closed. Closes it if the cluster is not a restored one. */
    public void start() {
        loop.schedule(INTERVAL, this::look);
    }

    private void look() {
        MetadataImage image = metadata.get();
        long firstProducerId = RestoredCluster.firstProducerId(image);
        if (firstProducerId > 0) {
            producers.openTransactions().stream()
                    .filter(open -> open.producerId() < firstProducerId)
                    .forEach(this::abort);
        }
        if (firstProducerId > 0 || image.cluster().id().isEmpty()) {
            start();
        } else {
            loop.close();
        }
    }

    /** After a failure the transaction is still open at the next look. */
    private void abort(OpenTransaction open) {
        var unused =
                completedFuture(open)
                        .thenCompose(producers::abort)
                        .thenRun(
                                () ->
                                        LOG.warn(
                                                "Aborted a transaction from before the restore"
                                                    + " partition={} producerId={} firstOffset={}",
                                                open.partition(),
                                                open.producerId(),
                                                open.firstOffset()));
    }
}
