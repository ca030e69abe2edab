package io.kq.broker.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.LocalRead;
import io.kq.broker.fetch.PartitionRead;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.SliceRead;
import io.kq.broker.fetch.SliceRequest;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.ReadSource;
import io.kq.broker.partition.Watermarks;
import io.kq.log.producer.AbortedTransaction;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;

/**
 * One fetch from a replica, up to the records that the application gets. The seed picks the
 * protocol.
 */
final class Fetch {

    private static final Duration WAIT = Duration.ofMillis(100);

    record Result(List<BatchRecord> records, long nextOffset, Watermarks marks) {}

    private final Cluster cluster;
    private final FetchTarget target;

    Fetch(Cluster cluster, Topic topic, int nodeId, long offset, Isolation isolation) {
        this.cluster = cluster;
        this.target =
                new FetchTarget(
                        0,
                        topic.name(),
                        0,
                        offset,
                        FetchTarget.Form.PLAIN,
                        512 << cluster.random.nextInt(5),
                        null,
                        FetchTarget.NO_EPOCH,
                        FetchTarget.NO_EPOCH,
                        cluster.bug == PlantedBug.READ_PAST_STABLE_OFFSET
                                ? Isolation.READ_UNCOMMITTED
                                : isolation,
                        new ReadOptions("rack" + nodeId, false, false));
    }

    CompletableFuture<Result> from(Broker broker) {
        if (!(broker.reads.route(target) instanceof ReadReplica replica)) {
            return failedFuture(Wire.unreachable());
        }
        boolean remote = replica.reads().isRemote(target.offset());
        CompletableFuture<Result> response =
                cluster.chance(50) ? asGrpc(broker, replica) : asKafka(broker, replica, remote);
        return response.thenApply(result -> {
            if (!result.records().isEmpty()) {
                noteMilestones(result, remote);
            }
            return result;
        });
    }

    private void noteMilestones(Result result, boolean remote) {
        Watermarks marks = result.marks();
        if (remote) {
            cluster.reached(Milestone.READ_FROM_THE_TIER);
        }
        if (marks.source() == ReadSource.FOLLOWER) {
            cluster.reached(Milestone.READ_FROM_A_FOLLOWER);
        }
        if (result.nextOffset() == marks.end(target.isolation())
                && result.nextOffset() < marks.highWatermark()) {
            cluster.reached(Milestone.READ_STOPPED_AT_STABLE_OFFSET);
        }
    }

    /** The broker removes markers and aborted records. */
    private CompletableFuture<Result> asGrpc(Broker broker, ReadReplica replica) {
        return broker.reads
                .poll(List.of(new LocalRead(target, replica)), target.bytesMax(), WAIT)
                .thenApply(reads -> {
                    PartitionRead read = reads.get(0);
                    if (read.failure() != null) {
                        throw read.failure();
                    }
                    return new Result(
                            read.plain(), read.nextOffset(), requireNonNull(read.marks()));
                });
    }

    /** The broker sends stored batches, and a list of the aborted transactions among them. */
    private CompletableFuture<Result> asKafka(Broker broker, ReadReplica replica, boolean remote) {
        ScheduledExecutorService loop = broker.connectionLoop();
        SliceRequest request =
                new SliceRequest(
                        replica,
                        target.offset(),
                        target.bytesMax(),
                        target.lastEpoch(),
                        target.isolation());
        PollLimits limits = new PollLimits(1, target.bytesMax(), WAIT);
        return broker.reads
                .pollSlices(List.of(request), limits, loop, broker.reads.readAhead(loop))
                .start()
                .thenApply(reads -> decode(reads.get(0), remote));
    }

    private Result decode(SliceRead read, boolean remote) {
        if (read.failure() != null) {
            throw read.failure();
        }
        List<AbortedTransaction> aborted = new ArrayList<>(read.slice().abortedTransactions());
        if (cluster.bug == PlantedBug.EARLIER_ABORTS_OMITTED) {
            aborted.removeIf(listed -> listed.firstOffset() < target.offset());
        }
        if (remote && !aborted.isEmpty()) {
            cluster.reached(Milestone.ABORTED_RECORD_IN_THE_TIER);
        }
        List<BatchRecord> records = new ArrayList<>();
        long nextOffset = target.offset();
        for (BatchBytes batch : BatchBytes.split(Ledger.bytes(read.slice()))) {
            RecordBatchHeader header = batch.header();
            // Kafka's consumer is told where an aborted transaction begins, and looks for its
            // marker.
            Predicate<AbortedTransaction> begun =
                    listed ->
                            listed.producerId() == header.producerId()
                                    && listed.firstOffset() <= header.lastOffset();
            if (header.isControl()) {
                TransactionMarker.read(batch.toContiguous())
                        .filter(marker -> !marker.commit())
                        .ifPresent(abort -> aborted.removeIf(begun));
            } else if (!header.isTransactional() || aborted.stream().noneMatch(begun)) {
                records.addAll(RecordReader.readAll(batch.toContiguous(), 1 << 20));
            }
            nextOffset = header.nextOffset();
        }
        records.removeIf(record -> record.offset() < target.offset());
        return new Result(records, nextOffset, read.marks());
    }
}
