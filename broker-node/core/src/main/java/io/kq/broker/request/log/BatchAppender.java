package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.Offer;
import io.kq.broker.request.LogTraffic;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerTable;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Appends a producer's batches to the partitions that this node leads, in turns: {@link #begin},
 * any number of batches, {@link #end}. The batches of a turn for the same partition share a write
 * (ADR 37) and a push to its followers. One thread at a time.
 */
public final class BatchAppender {

    /** After a rejection the rest of a write is offered again, which must stay cheap. */
    private static final int WRITE_BATCHES_MAX = 16;

    private final LogResources resources;
    private final ProduceRules rules;
    private final TransactionGate gate;
    private final Turn turn;

    /** The batches that wait for the end of the turn, in the order of their first arrival. */
    private final Map<PartitionLeader, Write> writes = new LinkedHashMap<>();

    // Appended in this turn, and not yet added to the node's totals.
    private int batchCount;
    private long recordCount;
    private long bytes;

    /** Batches with the same acks and timeout, for one partition. */
    private record Write(List<Offer> offers, List<Append.Listener> listeners) {}

    BatchAppender(LogResources resources, ProduceRules rules, TransactionGate gate) {
        this.resources = resources;
        this.rules = rules;
        this.gate = gate;
        this.turn = new Turn(resources.clock());
    }

    /** Starts a turn, and samples the time for all its batches. */
    public void begin() {
        turn.begin();
    }

    /** The monotonic time of the turn. */
    public long nowNanos() {
        return turn.nowNanos();
    }

    /** The wall-clock time of the turn. */
    public long nowMillis() {
        return turn.nowMillis();
    }

    /**
     * Adds a batch, whose records are read only if its topic or its header requires it.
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
        add(leader, append, leader.validator().validateIfNeeded(append.batch(), turn.nowMillis()));
    }

    /** Adds {@code stored}, which is what validation made of the batch. Throws as above. */
    void add(PartitionLeader leader, Append append, BatchBytes stored) {
        requireReplicable(stored);
        leader.reads().holds().admit(leader, stored);
        Acks acks = append.acks();
        Offer offer =
                new Offer(
                        stored,
                        acks,
                        append.timeoutNanos(),
                        acks == Acks.NONE ? null : append.listener(),
                        rules.needsMinIsr(acks),
                        AppendOrigin.PRODUCER);
        TransactionClaim transaction = append.transaction();
        if (transaction != null && gate.mustHold(leader, stored.header())) {
            flush(leader);
            gate.hold(leader, offer, append.listener(), transaction);
            return;
        }
        add(leader, offer, append.listener());
        // A recompressed batch takes memory that no request was charged for.
        if (stored.sizeBytes() != append.batch().sizeBytes()) {
            flush(leader);
        }
    }

    /** Adds a batch that has passed every check but those of its log. */
    void add(PartitionLeader leader, Offer offer, Append.Listener listener) {
        Write write =
                writes.computeIfAbsent(
                        leader, first -> new Write(new ArrayList<>(), new ArrayList<>()));
        if (!write.offers().isEmpty() && !offer.isLike(write.offers().get(0))) {
            flush(leader, write);
        }
        write.offers().add(offer);
        write.listeners().add(listener);
        if (write.offers().size() == WRITE_BATCHES_MAX) {
            flush(leader, write);
        }
    }

    /** The node's own max.message.bytes can allow a batch that an older follower cannot receive. */
    private void requireReplicable(BatchBytes batch) {
        int limit = MessageLimits.ORDINARY_BATCH_BYTES_MAX;
        if (batch.sizeBytes() > limit
                && resources.metadata().image().cluster().metadataVersion()
                        < FeatureLevel.METADATA_KAFKA) {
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
        Write write = writes.get(leader);
        if (write != null) {
            flush(leader, write);
        }
    }

    private void flush(PartitionLeader leader, Write write) {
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
    private int appendFrom(int first, PartitionLeader leader, Write write) {
        List<Offer> offers = write.offers();
        int count;
        try {
            count = leader.append(first == 0 ? offers : offers.subList(first, offers.size()), turn);
        } catch (RejectedException rejection) {
            if (rejection.metadata().containsKey(ProducerTable.FIRST_BATCH)) {
                return retryAsContinuing(first, leader, write, rejection);
            }
            // After a torn write any of them may be in the log. Offered again, they would meet a
            // failed log and be rejected as definitely not written.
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

    /** Offers one batch again if its listener allows it any first sequence, or else rejects it. */
    private int retryAsContinuing(
            int index, PartitionLeader leader, Write write, RejectedException gap) {
        Append.Listener listener = write.listeners().get(index);
        Optional<RejectedException> rejection = listener.judgeFirstBatch(gap, leader.leaderEpoch());
        if (rejection.isPresent()) {
            listener.onRejected(rejection.get());
            return 1;
        }
        Offer offer = write.offers().get(index);
        Offer again = offer.with(offer.batch(), new AppendOrigin.Continuing(offer.origin()));
        return appendFrom(0, leader, new Write(List.of(again), List.of(listener)));
    }

    /** Appends what is left, then wakes followers, listeners and consumers. */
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
