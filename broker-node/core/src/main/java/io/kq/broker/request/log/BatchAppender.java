package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.request.LogTraffic;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerTable;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Appends producers' batches to the partitions that this node leads.
 *
 * <p>The caller works in iterations, each a {@link Turn}: it calls {@link #begin}, adds any number
 * of batches, and calls {@link #end}. Within an iteration, batches for the same partition are
 * coalesced into one write (ADR 37) and one push to the followers.
 *
 * <p>An appender is not thread-safe: only one thread may use it at a time.
 */
public final class BatchAppender {

    /**
     * The most batches in one write. It is small because the rest of a write is attempted again
     * after each rejected batch.
     */
    private static final int WRITE_BATCHES_MAX = 16;

    private final LogResources resources;
    private final ProduceRules rules;

    /**
     * Delays a transaction's first batch in a partition until the coordinator has confirmed it
     * (KIP-890).
     */
    private final TransactionGate gate;

    /** Collects wake-ups and acknowledgements, to run them outside the partition locks. */
    private final Turn turn;

    /** The batches that are not appended yet, by partition, in order of first arrival. */
    private final Map<PartitionLeader, PendingWrite> writes = new LinkedHashMap<>();

    // Appended in this iteration, and not yet added to the node's metrics.
    private int batchCount;
    private long recordCount;
    private long bytes;

    /** Batches for one partition with the same acks, timeout and origin, and their listeners. */
    private record PendingWrite(List<PendingAppend> offers, List<Append.Listener> listeners) {}

    BatchAppender(LogResources resources, ProduceRules rules, TransactionGate gate) {
        this.resources = resources;
        this.rules = rules;
        this.gate = gate;
        this.turn = new Turn(resources.clock());
    }

    /** Starts an iteration, and samples the time once for all of its batches. */
    public void begin() {
        turn.begin();
    }

    /** The monotonic time at which the iteration began. */
    public long nowNanos() {
        return turn.nowNanos();
    }

    /** The wall-clock time at which the iteration began. */
    public long nowMillis() {
        return turn.nowMillis();
    }

    /**
     * Adds a batch. Its records are parsed only if its topic or its header requires that. If
     * validation is expensive, the batch goes to a worker thread, and later batches of the same
     * route queue behind it.
     *
     * @param route {@linkplain ProduceRoute#resolve resolved} to this node
     * @throws RejectedException the batch is invalid; its listener is not called
     */
    public void add(ProduceRoute route, Append append) {
        PartitionLeader leader = route.leader();
        if (route.isHolding()
                || leader.validator().isSlow(append.batch())
                || !resources.gate().passes(leader, append.batch())) {
            flush();
            route.hold(append, gate);
            return;
        }
        BatchBytes stored = leader.validator().validateIfNeeded(append.batch(), turn.nowMillis());
        if (leader.reads().holds().isPrepared(leader, stored)) {
            add(leader, append, stored);
        } else {
            flush();
            route.hold(append, gate);
        }
    }

    /**
     * Adds a validated batch. A transactional batch may first wait in the {@link TransactionGate}.
     *
     * @param stored the bytes to append, which validation may have recompressed
     * @throws RejectedException the batch is rejected; its listener is not called
     */
    void add(PartitionLeader leader, Append append, BatchBytes stored) {
        requireReplicable(stored);
        leader.reads().holds().admit(leader, stored);
        Acks acks = append.acks();
        PendingAppend offer =
                new PendingAppend(
                        stored,
                        acks,
                        append.timeoutNanos(),
                        acks == Acks.NONE ? null : append.listener(),
                        rules.needsMinIsr(acks),
                        originOf(stored.header()));
        TransactionClaim transaction = append.transaction();
        if (transaction != null && gate.mustHold(leader, stored.header())) {
            flush(leader);
            gate.hold(leader, offer, append.listener(), transaction);
            return;
        }
        add(leader, offer, append.listener());
        // No request was charged for the memory of a recompressed batch, so append it now.
        if (stored.sizeBytes() != append.batch().sizeBytes()) {
            flush(leader);
        }
    }

    /**
     * Validates a batch that is too expensive for an event loop, waits until it has passed the
     * schema rules and every {@link io.kq.broker.partition.Holder} (a component that keeps records
     * beyond retention) is prepared for it, and appends it in an iteration of its own. Call it on a
     * worker, and do not use this appender until the result completes.
     *
     * @throws RejectedException the batch is invalid. As with a failed result, its listener is not
     *     called.
     */
    CompletableFuture<Void> checkAndAppend(PartitionLeader leader, Append append) {
        BatchBytes stored =
                leader.validator().validate(append.batch(), resources.clock().epochMillis());
        return resources
                .admit(leader, stored)
                .thenRun(() -> {
                    begin();
                    add(leader, append, stored);
                    end();
                });
    }

    /** Adds a batch that has passed all checks except those of the leader and its log. */
    void add(PartitionLeader leader, PendingAppend offer, Append.Listener listener) {
        PendingWrite write =
                writes.computeIfAbsent(
                        leader, first -> new PendingWrite(new ArrayList<>(), new ArrayList<>()));
        if (!write.offers().isEmpty() && !offer.isLike(write.offers().get(0))) {
            flush(leader, write);
        }
        write.offers().add(offer);
        write.listeners().add(listener);
        if (write.offers().size() == WRITE_BATCHES_MAX) {
            flush(leader, write);
        }
    }

    /** A transaction's coordinator confirms its producer, so that id is this cluster's. */
    private AppendOrigin originOf(RecordBatchHeader header) {
        return header.isIdempotent()
                        && !header.isTransactional()
                        && ProducerIdRange.isForeign(
                                header.producerId(), resources.metadata().image())
                ? AppendOrigin.FOREIGN_PRODUCER
                : AppendOrigin.PRODUCER;
    }

    /**
     * Rejects a batch that a follower of an older version could not receive, even if this node's
     * max.message.bytes allows it.
     */
    private void requireReplicable(BatchBytes batch) {
        int limit = MessageLimits.ORDINARY_BATCH_BYTES_MAX;
        if (batch.sizeBytes() > limit
                && !resources.metadata().image().cluster().supports(Capability.LARGE_BATCHES)) {
            throw new RejectedException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "a batch of "
                                    + batch.sizeBytes()
                                    + " bytes is larger than "
                                    + limit
                                    + ", which is the maximum until 'kq cluster upgrade' has run")
                    .with("limit", Integer.toString(limit));
        }
    }

    /** Appends everything that was added so far. */
    public void flush() {
        try {
            writes.forEach(this::flush);
        } finally {
            writes.clear();
        }
    }

    private void flush(PartitionLeader leader) {
        PendingWrite write = writes.get(leader);
        if (write != null) {
            flush(leader, write);
        }
    }

    private void flush(PartitionLeader leader, PendingWrite write) {
        try {
            int done = 0;
            while (done < write.offers().size()) {
                done += appendFrom(done, leader, write);
            }
        } finally {
            write.offers().clear();
            write.listeners().clear();
        }
    }

    /** Returns how many batches, from {@code first} on, were appended or rejected. */
    private int appendFrom(int first, PartitionLeader leader, PendingWrite write) {
        List<PendingAppend> offers = write.offers();
        int count;
        try {
            count = leader.append(first == 0 ? offers : offers.subList(first, offers.size()), turn);
        } catch (RejectedException rejection) {
            if (rejection.metadata().containsKey(ProducerTable.FIRST_BATCH)) {
                return retryWithAnySequence(first, leader, write, rejection);
            }
            // After an indefinite failure, such as a torn write, any of the batches may be in the
            // log. A second attempt would find a failed log, and wrongly report them as not
            // written.
            int end = rejection.definite() ? first + 1 : offers.size();
            write.listeners()
                    .subList(first, end)
                    .forEach(listener -> listener.onRejected(rejection));
            return end - first;
        }
        LogTraffic.RecordCounts topic = resources.traffic().topic(leader.partition().topic());
        for (int i = first; i < first + count; i++) {
            BatchBytes batch = offers.get(i).batch();
            batchCount++;
            recordCount += batch.header().recordCount();
            bytes += batch.sizeBytes();
            topic.produced(batch.header().recordCount(), batch.sizeBytes());
            if (offers.get(i).wanted() == Acks.NONE) {
                write.listeners().get(i).onAppendedWithoutAck();
            }
        }
        return count;
    }

    /**
     * Handles an unknown producer's batch whose sequence is above 0: appends it again with any
     * sequence allowed if its listener agrees, and rejects it otherwise.
     */
    private int retryWithAnySequence(
            int index, PartitionLeader leader, PendingWrite write, RejectedException gap) {
        Append.Listener listener = write.listeners().get(index);
        Optional<RejectedException> rejection =
                listener.checkFirstSequence(gap, leader.leaderEpoch());
        if (rejection.isPresent()) {
            listener.onRejected(rejection.get());
            return 1;
        }
        PendingAppend offer = write.offers().get(index);
        PendingAppend again =
                offer.with(offer.batch(), new AppendOrigin.Continuing(offer.origin()));
        return appendFrom(0, leader, new PendingWrite(List.of(again), List.of(listener)));
    }

    /** Appends the remaining batches, then wakes followers, listeners and consumers. */
    public void end() {
        try {
            flush();
        } finally {
            if (batchCount > 0) {
                resources.traffic().produced(batchCount, recordCount, bytes);
                batchCount = 0;
                recordCount = 0;
                bytes = 0;
            }
            turn.end();
        }
    }
}
