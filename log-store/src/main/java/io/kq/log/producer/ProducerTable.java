package io.kq.log.producer;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of one partition and what they sent last (KIP-98). Belongs to whoever
 * holds the log's lock.
 *
 * <p>A producer that is not known here must begin with sequence 0, so that a first batch that was
 * refused cannot be overtaken by its second one. Only where something may have been forgotten (a
 * producer expired, or the records that would tell were deleted before a snapshot told it) any
 * first sequence is taken, as Kafka does since KIP-360. The same holds for a producer that is
 * {@linkplain AppendOrigin.Continuing continuing} from another log.
 *
 * <p>A batch is a duplicate only of one with the same records: a producer that comes from another
 * cluster can have the id of one that runs here. If its id may be {@linkplain
 * AppendOrigin#FOREIGN_PRODUCER foreign}, the timestamps must match too. For other ids they need
 * not, because KafkaJS and Sarama stamp each attempt with the current time.
 *
 * <p>A restored topic starts with <em>inherited</em> batches, after which a client may continue its
 * sequence, skip ahead or start at 0. Until its first batch here, such a producer counts as
 * unknown. No batch is a duplicate of an inherited one: a replay has the same bytes as a retry.
 */
public final class ProducerTable {
    /** Marks an OUT_OF_ORDER_SEQUENCE error for a producer of which the log has no batch. */
    public static final String FIRST_BATCH = "first_batch";

    /** In that error, the offset of a batch with the same sequences but other bytes. */
    public static final String SAME_SEQUENCES_AT = "same_sequences_at";

    /** For so long a marker must be remembered: requests of its transaction may still arrive. */
    private static final long MARKER_KEPT_MILLIS = Duration.ofMinutes(5).toMillis();

    /** Who was heard of last is last. */
    private final Map<Long, ProducerState> producers = new LinkedHashMap<>(16, 0.75f, true);

    /** Some producer may have been forgotten. Never goes back to false. */
    private boolean forgetful;

    /** Null until the log has a transaction. */
    private @Nullable TransactionLedger ledger;

    /** The time of the last append. */
    private long appendedMillis;

    /** The batches before this offset are inherited. Not in snapshots: the metadata has it. */
    private long inheritedEndOffset;

    /** The state in a snapshot. */
    public static ProducerTable from(ProducerSnapshot snapshot) {
        ProducerTable table = new ProducerTable();
        snapshot.producers().entrySet().stream()
                .sorted(Comparator.comparingLong(known -> known.getValue().lastAppendMillis()))
                .forEach(known -> table.producers.put(known.getKey(), known.getValue()));
        table.forgetful = snapshot.forgetful();
        if (snapshot.hasTransactions()) {
            table.ledger = new TransactionLedger(snapshot.transactions());
        }
        return table;
    }

    /** Judges from now on as if the batches before an offset had been sent to another topic. */
    public void inheritBefore(long offset) {
        inheritedEndOffset = offset;
    }

    /**
     * Judges a client's batch against what its producer sent before.
     *
     * @return the earlier batch that this one repeats; empty if it is new and may be appended
     * @throws RejectedException OUT_OF_ORDER_SEQUENCE, FENCED_PRODUCER_EPOCH, INVALID_TXN_STATE
     */
    public Optional<SequencedBatch> judge(RecordBatchHeader header, AppendOrigin origin) {
        return origin instanceof AppendOrigin.Continuing continuing
                ? judge(header, continuing.producer(), true)
                : judge(header, origin, false);
    }

    private Optional<SequencedBatch> judge(
            RecordBatchHeader header, AppendOrigin origin, boolean continuing) {
        Optional<SequencedBatch> repeated =
                judgeSequence(header, continuing, origin.equals(AppendOrigin.FOREIGN_PRODUCER));
        if (repeated.isEmpty() && (ledger != null || header.isTransactional())) {
            TransactionRules rules = rulesFor(header.producerId());
            rules.check(header, origin);
            if (!rules.open()
                    && header.isTransactional()
                    && origin instanceof AppendOrigin.Enlisted enlisted) {
                ledger().onConfirmed(header.producerId(), enlisted.transactionNumber());
            }
        }
        return repeated;
    }

    /** The same for a batch that cannot open a transaction. */
    public Optional<SequencedBatch> judge(RecordBatchHeader header) {
        return judge(header, AppendOrigin.PRODUCER);
    }

    /**
     * Judges a marker.
     *
     * @return the marker to append; empty if the log already has its effect
     * @throws RejectedException FENCED_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED, only for an
     *     operator; INVALID_TXN_STATE, only for the tier
     */
    public Optional<TransactionMarker> judge(TransactionMarker marker, AppendOrigin origin) {
        Optional<TransactionMarker> admitted = admit(marker, origin);
        admitted.ifPresent(written ->
                Invariant.check(
                        written.producerId() == marker.producerId()
                                && (marker.commit() || !written.commit()),
                        "%s would be written for %s",
                        written,
                        marker));
        return admitted;
    }

    private Optional<TransactionMarker> admit(TransactionMarker marker, AppendOrigin origin) {
        TransactionRules rules = rulesFor(marker.producerId());
        if (origin instanceof AppendOrigin.Tier tier) {
            return Optional.of(rules.fromTier(marker, tier.endOffset()));
        }
        return origin instanceof AppendOrigin.Coordinator coordinator
                ? rules.fromCoordinator(
                        marker,
                        coordinator.epochBumped(),
                        ledger == null ? 0 : ledger.confirmedNumber(marker.producerId()))
                : rules.fromOperator(marker);
    }

    /**
     * Whether a transactional batch needs its coordinator's confirmation. One that is fenced does
     * not: it is rejected anyway.
     */
    public boolean needsEnlisting(RecordBatchHeader header) {
        TransactionRules rules = rulesFor(header.producerId());
        ProducerState known = rules.known();
        return !rules.continues(header)
                && (known == null || header.producerEpoch() >= known.epoch());
    }

    /** Whether {@link #judge} can tell that a confirmed transaction of the producer has ended. */
    public boolean detectsStaleConfirmation(long producerId) {
        return rulesFor(producerId).hasLaterMarkers();
    }

    private TransactionRules rulesFor(long producerId) {
        ProducerState known = producers.get(producerId);
        return new TransactionRules(
                known,
                isOpen(producerId),
                known != null && known.wroteOnlyBefore(inheritedEndOffset));
    }

    private boolean isOpen(long producerId) {
        return ledger != null && ledger.isOpen(producerId);
    }

    private Optional<SequencedBatch> judgeSequence(
            RecordBatchHeader header, boolean continuing, boolean foreign) {
        if (!header.isIdempotent()) {
            return Optional.empty();
        }
        ProducerState known = producers.get(header.producerId());
        if (known == null) {
            return judgeFirst(header, continuing || forgetful);
        }
        boolean inherited = known.wroteOnlyBefore(inheritedEndOffset);
        // Only a coordinator's epochs hold across topics: others can lag in a single partition.
        if (header.producerEpoch() < known.epoch() && (!inherited || header.isTransactional())) {
            throw new RejectedException(
                    ErrorCode.FENCED_PRODUCER_EPOCH,
                    "producer "
                            + header.producerId()
                            + " epoch "
                            + header.producerEpoch()
                            + " was replaced by epoch "
                            + known.epoch());
        }
        if (inherited) {
            return judgeFirst(header, continuing);
        }
        if (header.producerEpoch() > known.epoch()) {
            requireFirst(header, header.baseSequence() == 0, "sequence 0 for a new epoch");
            return Optional.empty();
        }
        // Only a marker is known, and batches before it may have been forgotten.
        return known.lastBatches().isEmpty()
                ? judgeFirst(header, continuing || forgetful)
                : judgeNext(header, known, foreign);
    }

    private static Optional<SequencedBatch> judgeFirst(
            RecordBatchHeader header, boolean anySequence) {
        if (header.baseSequence() != 0 && !anySequence) {
            throw outOfOrder(header, "sequence 0 for the first batch").with(FIRST_BATCH, "true");
        }
        return Optional.empty();
    }

    /** Whether any table that has just taken {@code last} is certain to judge {@code next} new. */
    public static boolean isNewAfter(RecordBatchHeader last, RecordBatchHeader next) {
        return !next.isIdempotent()
                || (next.producerId() == last.producerId()
                        && next.producerEpoch() == last.producerEpoch()
                        && next.isTransactional() == last.isTransactional()
                        && next.baseSequence() == Sequence.after(last.lastSequence()));
    }

    private Optional<SequencedBatch> judgeNext(
            RecordBatchHeader header, ProducerState known, boolean foreign) {
        int expected = Sequence.after(known.lastSequence());
        if (header.baseSequence() == expected) {
            return Optional.empty();
        }
        for (SequencedBatch batch : known.lastBatches()) {
            if (batch.baseOffset() >= inheritedEndOffset && batch.hasSequencesOf(header)) {
                // A foreign batch is never transactional, and fingerprints omit that flag.
                if (foreign
                        && (hasTransacted(header.producerId(), known)
                                || !batch.hasFingerprintOf(header))) {
                    throw outOfOrder(
                            header, expected + " or the same records and timestamps as before");
                }
                if (batch.mayHaveRecordsOf(header)) {
                    return Optional.of(batch);
                }
                throw outOfOrder(header, expected + " or the same records as before")
                        .with(SAME_SEQUENCES_AT, Long.toString(batch.baseOffset()));
            }
        }
        throw outOfOrder(header, String.valueOf(expected));
    }

    private boolean hasTransacted(long producerId, ProducerState known) {
        return known.lastMarker() != null || isOpen(producerId);
    }

    /** Whether the batch repeats one that the log has. */
    public boolean hasBatch(RecordBatchHeader header) {
        ProducerState known = header.isIdempotent() ? producers.get(header.producerId()) : null;
        return known != null
                && header.producerEpoch() == known.epoch()
                && known.lastBatches().stream()
                        .filter(batch -> batch.baseOffset() >= inheritedEndOffset)
                        .filter(batch -> batch.hasSequencesOf(header))
                        .anyMatch(batch -> batch.mayHaveRecordsOf(header));
    }

    private static void requireFirst(RecordBatchHeader header, boolean holds, String expected) {
        if (!holds) {
            throw outOfOrder(header, expected);
        }
    }

    static RejectedException outOfOrder(RecordBatchHeader header, String expected) {
        return new RejectedException(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                "producer "
                        + header.producerId()
                        + " epoch "
                        + header.producerEpoch()
                        + ": expected "
                        + expected
                        + ", got sequence "
                        + header.baseSequence());
    }

    /** Remembers a batch that was appended: judged before, or found in the log, or replicated. */
    public void appended(RecordBatchHeader header, long nowMillis) {
        if (!header.isIdempotent() || header.isControl()) {
            return;
        }
        SequencedBatch batch = SequencedBatch.of(header);
        Long producer = header.producerId();
        ProducerState known = producers.get(producer);
        producers.put(
                producer,
                known != null && known.epoch() == header.producerEpoch()
                        ? known.plus(batch, nowMillis)
                        : new ProducerState(
                                header.producerEpoch(),
                                List.of(batch),
                                nowMillis,
                                known == null ? null : known.lastMarker()));
        appendedMillis = nowMillis;
        if (header.isTransactional()) {
            ledger().onBatch(header.producerId(), header.baseOffset());
        }
    }

    /** Remembers a marker that was appended, found in the log, or replicated. */
    public void appended(TransactionMarker marker, long offset, long nowMillis) {
        Long producer = marker.producerId();
        producers.put(
                producer, ProducerState.after(producers.get(producer), marker, offset, nowMillis));
        appendedMillis = nowMillis;
        ledger().onMarker(marker, offset);
    }

    private TransactionLedger ledger() {
        if (ledger == null) {
            ledger = new TransactionLedger(TransactionSnapshot.NONE);
        }
        return ledger;
    }

    /** The batches that follow are in the segment that starts at this offset. */
    public void onSegmentStart(long baseOffset) {
        if (ledger != null) {
            ledger.onSegmentStart(baseOffset);
        }
    }

    /** If not, the last stable offset is the high watermark, and nothing is aborted. */
    public boolean hasTransactions() {
        return ledger != null;
    }

    /**
     * The first offset of the oldest transaction whose marker is not below the high watermark, or
     * else the high watermark. Markers below it count as replicated from now on.
     */
    public long lastStableOffset(long highWatermark) {
        return ledger == null ? highWatermark : ledger.lastStableOffset(highWatermark);
    }

    /** Where the records below {@code endOffset} end, if the log's newest markers follow them. */
    public long withoutLastMarkers(long endOffset) {
        return ledger == null ? endOffset : ledger.withoutLastMarkers(endOffset);
    }

    /** The first offset of each open transaction, by producer id. */
    public Map<Long, Long> openTransactions() {
        return ledger == null ? Map.of() : ledger.open();
    }

    /** The offset of the newest marker that aborted records; -1: there is none. */
    public long lastAbortOffset() {
        return ledger == null ? -1 : ledger.lastAbortOffset();
    }

    /** How many transactions were aborted in the active segment. */
    public int abortCount() {
        return ledger == null ? 0 : ledger.aborts().size();
    }

    /** Those of them that overlap {@code [fromOffset, toOffset)}, in the order of their markers. */
    public List<AbortedTransaction> aborts(long fromOffset, long toOffset) {
        List<AbortedTransaction> found = new ArrayList<>();
        if (ledger != null) {
            AbortedTransaction.collect(ledger.aborts(), fromOffset, toOffset, found);
        }
        return found;
    }

    /** Forgets producers that were silent for {@code expiry} and have no open transaction. */
    public void expire(long nowMillis, Duration expiry) {
        long oldest = nowMillis - expiry.toMillis();
        if (producers
                .entrySet()
                .removeIf(known ->
                        known.getValue().lastAppendMillis() < oldest && !isOpen(known.getKey()))) {
            forgetful = true;
        }
    }

    int size() {
        return producers.size();
    }

    /** Forgets those that have been silent longest, until so many are left or none may go. */
    public void forgetAllBut(int count) {
        Iterator<Map.Entry<Long, ProducerState>> silent = producers.entrySet().iterator();
        while (producers.size() > count && silent.hasNext()) {
            Map.Entry<Long, ProducerState> known = silent.next();
            if (!isOpen(known.getKey()) && !hasRecentMarker(known.getValue())) {
                silent.remove();
                forgetful = true;
            }
        }
    }

    private boolean hasRecentMarker(ProducerState state) {
        return state.lastMarker() != null
                && appendedMillis - state.lastAppendMillis() < MARKER_KEPT_MILLIS;
    }

    /** Takes note that producers may exist that it knows nothing of. */
    public void mayHaveForgotten() {
        forgetful = true;
    }

    /** There is nothing that a snapshot would have to keep. */
    public boolean isBlank() {
        return producers.isEmpty() && !forgetful;
    }

    /** Base offsets of all batches that it would know again, and of the last markers. */
    public Set<Long> rememberedBatches() {
        Set<Long> offsets = new HashSet<>();
        for (ProducerState state : producers.values()) {
            state.lastBatches().forEach(batch -> offsets.add(batch.baseOffset()));
            if (state.lastMarker() != null) {
                offsets.add(state.lastMarker().offset());
            }
        }
        return offsets;
    }

    /** The state as a value. */
    public ProducerSnapshot snapshot(long offset) {
        return new ProducerSnapshot(
                offset,
                forgetful,
                producers,
                ledger == null ? TransactionSnapshot.NONE : ledger.snapshot());
    }
}
