package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.Retries;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.log.remote.format.UploadedOutcome;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.protocol.ErrorCode;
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
 * Ends the transactions that no coordinator will end, and that would block read_committed consumers
 * forever. Any node may come to lead such a partition, so each keeps looking.
 *
 * <p>One with uploaded records has lost its marker, in an unclean election or with a disk. It ends
 * as the remote tier says.
 *
 * <p>The others were open when a cluster was lost, and are in the cluster restored from its disks.
 * Their producer ids tell them from new ones. One is committed if another partition has its commit
 * marker, and otherwise aborted.
 */
public final class OrphanedTransactions {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedTransactions.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** About once a minute. */
    private static final int FAILURES_PER_WARNING = 30;

    private final LogOperations log;
    private final CommitSearch search;
    private final Optional<UploadedOutcomes> uploaded;
    private final EventLoop loop;

    /** Loop thread only. */
    private int failureCount;

    /** Those whose outcome is being downloaded or written. Loop thread only. */
    private final Set<OpenTransaction> ending = new HashSet<>();

    /** Those that the tier cannot end. Loop thread only. */
    private final Set<OpenTransaction> undecided = new HashSet<>();

    /**
     * Needs a loop of its own, because it waits for the locks of logs.
     *
     * @param uploaded empty on a node without a store
     */
    public OrphanedTransactions(
            LogOperations log,
            CommitSearch search,
            Optional<UploadedOutcomes> uploaded,
            EventLoop loop) {
        this.uploaded = uploaded;
        this.log = log;
        this.search = search;
        this.loop = loop;
    }

    /** Looks until the loop is closed. Closes it if there is neither a store nor a restore. */
    public void start() {
        loop.schedule(INTERVAL, this::look);
    }

    private void look() {
        MetadataImage image = log.image();
        long firstProducerId = ProducerIdRange.restoredStart(image);
        if (firstProducerId == 0 && uploaded.isEmpty() && !image.cluster().id().isEmpty()) {
            loop.close();
            return;
        }
        List<OpenTransaction> all = log.producers().openTransactions();
        undecided.retainAll(all);
        List<OpenTransaction> orphans = new ArrayList<>();
        for (OpenTransaction open : all) {
            Optional<TierPointer> tier =
                    image.tiers()
                            .pointer(open.partition())
                            .filter(at -> !at.isEmpty() && open.firstOffset() < at.endOffset());
            if (tier.isPresent() && !undecided.contains(open)) {
                uploaded.ifPresent(outcomes -> endAsUploaded(open, tier.get(), outcomes));
            } else if (open.producerId() < firstProducerId) {
                orphans.add(open);
            }
        }
        resolve(image, orphans);
    }

    private void endAsUploaded(OpenTransaction open, TierPointer tier, UploadedOutcomes outcomes) {
        if (!ending.add(open)) {
            return;
        }
        var _ =
                outcomes.find(open.partition(), tier, open.producerId(), open.firstOffset())
                        .thenComposeAsync(outcome -> writeMarker(open, outcome), loop::submit)
                        .whenCompleteAsync(
                                (done, failure) -> {
                                    ending.remove(open);
                                    if (failure != null) {
                                        onNotEnded(open, failure);
                                    }
                                },
                                loop::submit);
    }

    private CompletableFuture<Void> writeMarker(
            OpenTransaction open, Optional<UploadedOutcome> outcome) {
        if (outcome.isEmpty()) {
            undecided.add(open);
            return CompletableFuture.allOf();
        }
        return log.markers()
                .endAsUploaded(open, outcome.get())
                .thenRun(() ->
                        LOG.warn(
                                "{} an uploaded transaction whose marker was lost"
                                        + " partition={} producerId={} firstOffset={}",
                                outcome.get().committed() ? "Committed" : "Aborted",
                                open.partition(),
                                open.producerId(),
                                open.firstOffset()));
    }

    private void onNotEnded(OpenTransaction open, Throwable failure) {
        if (Retries.rejection(failure)
                .filter(rejection -> rejection.code() == ErrorCode.INVALID_TXN_STATE)
                .isPresent()) {
            undecided.add(open);
        } else if (failureCount++ % FAILURES_PER_WARNING == 0) {
            LOG.warn(
                    "Failed to end an uploaded transaction whose marker was lost, retrying"
                            + " partition={} cause={}",
                    open.partition(),
                    failure.getMessage());
        }
    }

    private void resolve(MetadataImage image, List<OpenTransaction> orphans) {
        if (orphans.isEmpty()) {
            start();
            return;
        }
        Set<Long> producerIds =
                orphans.stream().map(OpenTransaction::producerId).collect(Collectors.toSet());
        var _ =
                search.run(image, producerIds)
                        .whenCompleteAsync(
                                (commits, failure) -> {
                                    if (failure == null) {
                                        orphans.forEach(open ->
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
        var _ =
                ended.thenRun(() ->
                        LOG.warn(
                                "{} a transaction from before the restore partition={}"
                                        + " producerId={} firstOffset={}",
                                commit.isPresent() ? "Committed" : "Aborted",
                                open.partition(),
                                open.producerId(),
                                open.firstOffset()));
    }
}
