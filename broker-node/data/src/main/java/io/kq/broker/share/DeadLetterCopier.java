package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.fetch.BatchScan;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.share.state.ShareKey;
import io.kq.log.compaction.BatchLook;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the dead letters of one share partition. If the group's config asks for copies, it first
 * reads the original records from the log. The work runs on {@code thread}, because reads block.
 */
record DeadLetterCopier(
        ShareKey key,
        PartitionLeader leader,
        GroupRules group,
        DeadLetterTopics topics,
        Executor thread,
        ShareEnvironment environment)
        implements DeadLetterWriter {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterCopier.class);

    private static final Duration DOWNLOAD_WAIT = Duration.ofSeconds(2);

    @Override
    public CompletableFuture<Long> write(List<Range> records) {
        DownloadWait download =
                new DownloadWait(
                        environment,
                        thread,
                        environment.clock().nanoTime() + DOWNLOAD_WAIT.toNanos());
        return completedFuture(records)
                .thenComposeAsync(first -> download.run(() -> writeNow(first)), thread);
    }

    private CompletableFuture<Long> writeNow(List<Range> records) {
        ShareGroupConfig.DeadLetters target =
                group.config()
                        .deadLetters()
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.NOT_READY,
                                        "The group has no dead-letter topic."));
        DeadLetterBatch batch =
                new DeadLetterBatch(
                        key,
                        leader.partition().topic(),
                        records,
                        environment.clock().epochMillis());
        boolean copies = target.copyRecord() && mayCopy(target);
        if (copies) {
            copyAvailableRecords(batch);
        } else {
            batch.addWithoutCopiesBefore(Long.MAX_VALUE);
        }
        long end = batch.offset();
        CompletableFuture<Void> written = append(target, batch.build());
        // Only a single record needs these fallbacks. After a batch of several has failed,
        // DeadLetterLoop retries them one by one.
        if (copies && batch.isSingle()) {
            written = ifTooLarge(written, () -> append(target, batch.buildCompressed()));
            written = ifTooLarge(written, () -> append(target, withoutCopy(records, end)));
        }
        return written.thenApply(done -> end);
    }

    /**
     * Whether the user who set the dead-letter topic may read the source topic. It is checked for
     * each batch, because the group may have subscribed to the topic after that config was set.
     */
    private boolean mayCopy(ShareGroupConfig.DeadLetters target) {
        AclClient author = target.setBy().orElse(null);
        if (author == null || group.mayRead(author, leader.partition().topic())) {
            return true;
        }
        LOG.warn(
                "Failed to copy records into their dead letters, because the user who set the"
                        + " dead-letter topic may not read them; a redrive will read the source"
                        + " group={} partition={} user={}",
                key.groupId(),
                leader.partition(),
                author.principal());
        return false;
    }

    private CompletableFuture<Void> append(ShareGroupConfig.DeadLetters target, ByteBuffer batch) {
        return topics.append(target, key.partition().partition(), batch);
    }

    private CompletableFuture<Void> ifTooLarge(
            CompletableFuture<Void> attempt, Supplier<CompletableFuture<Void>> smaller) {
        return attempt.exceptionallyComposeAsync(
                failure ->
                        Failures.rejection(failure).code() == ErrorCode.MESSAGE_TOO_LARGE
                                ? smaller.get()
                                : attempt,
                thread);
    }

    private ByteBuffer withoutCopy(List<Range> records, long end) {
        LOG.warn(
                "Failed to copy a record into its dead letter, which exceeds max.message.bytes; a"
                        + " redrive will read the source group={} partition={} offset={}",
                key.groupId(),
                leader.partition(),
                end - 1);
        DeadLetterBatch batch =
                new DeadLetterBatch(
                        key,
                        leader.partition().topic(),
                        records,
                        environment.clock().epochMillis());
        batch.addWithoutCopiesBefore(end);
        return batch.build();
    }

    /**
     * Copies records until the batch is full or the next record must be downloaded from remote
     * storage. Stopping there means that the cache never has to hold all of them at once.
     */
    private void copyAvailableRecords(DeadLetterBatch batch) {
        long firstOffset = batch.offset();
        try {
            while (batch.hasRoom()) {
                copyNextBatch(batch);
            }
        } catch (RemoteMissException miss) {
            if (batch.offset() == firstOffset) {
                throw miss;
            }
        }
    }

    /** A record that is deleted or cannot be decoded gets a dead letter without a copy. */
    private void copyNextBatch(DeadLetterBatch batch) {
        long offset = batch.offset();
        long logStart = leader.reads().logStartOffset();
        if (offset < logStart) {
            batch.addWithoutCopiesBefore(logStart);
            return;
        }
        try (BatchCopy source = read(offset)) {
            copy(source.bytes(), batch);
        }
    }

    private static void copy(ByteBuffer source, DeadLetterBatch batch) {
        try {
            boolean _ = BatchLook.into(source, batch::copyFrom);
        } catch (RejectedException rejection) {
            if (rejection.code().isRetriable()) {
                throw rejection;
            }
        }
        batch.addWithoutCopiesBefore(RecordBatchHeader.read(source, 0).nextOffset());
    }

    private BatchCopy read(long offset) {
        LeaderLog log = leader.reads();
        if (log.isRemote(offset)) {
            // Unlike a scan, a read throws RemoteMissException, which DownloadWait can wait on.
            log.read(offset, log.committedWatermarks(), Isolation.READ_UNCOMMITTED, 1).close();
        }
        try (BatchScan scan =
                BatchScan.read(leader.readReplica(), offset, Isolation.READ_UNCOMMITTED, 1)) {
            if (scan.headers().isEmpty()) {
                throw new RejectedException(
                        ErrorCode.OFFSET_NOT_AVAILABLE,
                        scan.isPending()
                                ? "The record is being downloaded from remote storage."
                                : "The leader does not know its high watermark yet.");
            }
            return BatchCopy.of(scan);
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    leader.partition() + " cannot be read: " + e.getMessage());
        }
    }
}
