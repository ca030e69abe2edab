package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the transactions that were open when a cluster was lost, in the cluster restored from its
 * disks. No coordinator knows them, so they would block read_committed consumers forever. Their
 * producer ids tell them from new ones. One is committed if another partition has its commit
 * marker, and otherwise aborted. Any node may come to lead such a partition, so each keeps looking.
 */
public final class OrphanedTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedTransactions.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** About once a minute. */
    private static final int FAILURES_PER_WARNING = 30;

    private final LogOperations log;
    private final CommitSearch search;
    private final EventLoop loop;

    /** Loop thread only. */
    private int failureCount;

    /** Needs a loop of its own, because it waits for the locks of logs. */
    public OrphanedTransactions(LogOperations log, CommitSearch search, EventLoop loop) {
        this.log = log;
        this.search = search;
        this.loop = loop;
    }

    /** Looks until the loop is closed. Closes it if the cluster is not a restored one. */
    public void start() {
        loop.schedule(INTERVAL, this::look);
    }

    private void look() {
        MetadataImage image = log.image();
        long firstProducerId = RestoredCluster.firstProducerId(image);
        if (firstProducerId > 0) {
            resolve(
                    image,
                    log.producers().openTransactions().stream()
                            .filter(open -> open.producerId() < firstProducerId)
                            .toList());
        } else if (image.cluster().id().isEmpty()) {
            start();
        } else {
            loop.close();
        }
    }

    private void resolve(MetadataImage image, List<OpenTransaction> orphans) {
        if (orphans.isEmpty()) {
            start();
            return;
        }
        Set<Long> producerIds =
                orphans.stream().map(OpenTransaction::producerId).collect(Collectors.toSet());
        var unused =
                search.run(image, producerIds)
                        .whenCompleteAsync(
                                (commits, failure) -> {
                                    if (failure == null) {
                                        orphans.forEach(open -> end(open, commits));
                                    } else if (failureCount++ % FAILURES_PER_WARNING == 0) {
                                        LOG.warn(
                                                "Transactions from before the restore stay open"
                                                    + " until every partition is available count={}"
                                                    + " cause={}",
                                                orphans.size(),
                                                failure.getMessage());
                                    }
                                    start();
                                },
                                loop::submit);
    }

    /** After a failure the transaction is still open at the next look. */
    private void end(OpenTransaction open, Set<TransactionMarker> commits) {
        Optional<TransactionMarker> commit = commits.stream().filter(open::isCommittedBy).findAny();
        CompletableFuture<Void> ended =
                commit.isPresent()
                        ? log.markers()
                                .writeLocally(
                                        open.partition(), commit.get(), /* epochBumped= */ true)
                        : completedFuture(open).thenCompose(log.producers()::abort);
        var unused =
                ended.thenRun(
                        () ->
                                LOG.warn(
                                        "{} a transaction from before the restore partition={}"
                                                + " producerId={} firstOffset={}",
                                        commit.isPresent() ? "Committed" : "Aborted",
                                        open.partition(),
                                        open.producerId(),
                                        open.firstOffset()));
    }
}
