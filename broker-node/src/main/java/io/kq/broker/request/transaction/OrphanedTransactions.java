package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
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
 * marker, and otherwise aborted. One with uploaded records ends as the remote tier says. Any node
 * may come to lead such a partition, so each keeps looking.
 */
public final class OrphanedTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedTransactions.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** About once a minute. */
    private static final int FAILURES_PER_WARNING = 30;

    private final LogOperations log;
    private final CommitSearch search;
    private final UploadedOutcomes uploaded;
    private final EventLoop loop;

    /** Loop thread only. */
    private int failureCount;

    /** Those whose outcome is being downloaded. Loop thread only. */
    private final Set<OpenTransaction> reading = new HashSet<>();

    /** Needs a loop of its own, because it waits for the locks of logs. */
    public OrphanedTransactions(
            LogOperations log, CommitSearch search, UploadedOutcomes uploaded, EventLoop loop) {
        this.uploaded = uploaded;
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
            List<OpenTransaction> local = new ArrayList<>();
            for (OpenTransaction open : log.producers().openTransactions()) {
                if (open.producerId() < firstProducerId) {
                    image.tiers()
                            .pointer(open.partition())
                            .filter(
                                    tier ->
                                            !tier.isEmpty()
                                                    && open.firstOffset() < tier.endOffset())
                            .ifPresentOrElse(
                                    tier -> endAsUploaded(open, tier), () -> local.add(open));
                }
            }
            resolve(image, local);
        } else if (image.cluster().id().isEmpty()) {
            start();
        } else {
            loop.close();
        }
    }

    private void endAsUploaded(OpenTransaction open, TierPointer tier) {
        if (!reading.add(open)) {
            return;
        }
        // The same epoch, because a bumped one would tell the search of a commit in all partitions.
        TransactionMarker commit =
                new TransactionMarker(
                        open.producerId(), open.producerEpoch(), true, open.coordinatorEpoch() + 1);
        var unused =
                uploaded.isCommitted(open.partition(), tier, open.producerId(), open.firstOffset())
                        .whenCompleteAsync(
                                (committed, failure) -> {
                                    reading.remove(open);
                                    if (failure == null) {
                                        end(open, Optional.of(commit).filter(marker -> committed));
                                    } else if (failureCount++ % FAILURES_PER_WARNING == 0) {
                                        LOG.warn(
                                                "A transaction from before the restore stays open"
                                                        + " until its outcome can be read from the"
                                                        + " store partition={} cause={}",
                                                open.partition(),
                                                failure.getMessage());
                                    }
                                },
                                loop::submit);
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
                                        orphans.forEach(
                                                open ->
                                                        end(
                                                                open,
                                                                commits.stream()
                                                                        .filter(open::isCommittedBy)
                                                                        .findAny()));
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
    private void end(OpenTransaction open, Optional<TransactionMarker> commit) {
        CompletableFuture<Void> ended =
                commit.isPresent()
                        ? log.markers()
                                .writeLocally(
                                        open.partition(),
                                        commit.get(),
                                        commit.get().producerEpoch() != open.producerEpoch())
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
