package io.kq.broker.request.transaction.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerTable;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A partition whose leader decides with the real {@link ProducerTable}. Replication takes time, and
 * a new leader may lack anything above the high watermark. Its log may also start after a
 * producer's last committed marker.
 */
final class Partition {

    final TopicIdPartition id;

    private final World world;
    private final List<Entry> log = new ArrayList<>();
    private final List<Ack> acks = new ArrayList<>();

    /** Of the whole log, for consumers and checks. */
    private ProducerTable table = new ProducerTable();

    /** What the leader knows. */
    private ProducerTable leader = new ProducerTable();

    /** By producer id, the first offset that the leader knows of. */
    private final Map<Long, Integer> knownFrom = new HashMap<>();

    private int leaderEpoch;
    private int highWatermark;
    private boolean deleted;

    /** A batch of one record, or a marker. */
    private sealed interface Entry {
        long producerId();
    }

    private record Batch(RecordBatchHeader header, History.Value value) implements Entry {
        @Override
        public long producerId() {
            return header.producerId();
        }
    }

    private record Control(TransactionMarker marker) implements Entry {
        @Override
        public long producerId() {
            return marker.producerId();
        }
    }

    private record Ack(int endOffset, CompletableFuture<Void> done) {}

    Partition(World world, TopicIdPartition id) {
        this.world = world;
        this.id = id;
    }

    /**
     * Appends a transactional batch with acks=all.
     *
     * @param enlist asks the coordinator for the transaction's number, which may be stale or not
     */
    CompletableFuture<Void> produce(
            ProducerEpoch producer,
            int sequence,
            History.Value value,
            Function<Boolean, CompletableFuture<Integer>> enlist) {
        requireExists();
        if (!leader.needsEnlisting(header(producer, sequence))) {
            return append(producer, sequence, value, AppendOrigin.PRODUCER);
        }
        int askedIn = leaderEpoch;
        boolean acceptsStale = leader.detectsStaleConfirmation(producer.id());
        return enlist.apply(
                        acceptsStale || world.bug == Bug.NEW_REPLICA_TRUSTS_A_DEPOSED_COORDINATOR)
                .thenCompose(number ->
                        askedIn == leaderEpoch
                                ? append(producer, sequence, value, enlisted(number, acceptsStale))
                                : failedFuture(World.unreachable()));
    }

    private AppendOrigin enlisted(int number, boolean mayBeStale) {
        return new AppendOrigin.Enlisted(
                world.bug == Bug.PARTITION_IGNORES_AN_EARLIER_MARKER ? Integer.MAX_VALUE : number,
                Integer.MAX_VALUE,
                mayBeStale);
    }

    private CompletableFuture<Void> append(
            ProducerEpoch producer, int sequence, History.Value value, AppendOrigin origin) {
        requireExists();
        RecordBatchHeader header = header(producer, sequence);
        if (leader.judge(header, origin).isEmpty()) {
            add(new Batch(header, value));
        }
        return replicated();
    }

    private RecordBatchHeader header(ProducerEpoch producer, int sequence) {
        short transactional = 0x10;
        return new RecordBatchHeader(
                log.size(),
                100,
                0,
                RecordBatchHeader.MAGIC,
                0,
                transactional,
                0,
                0,
                0,
                producer.id(),
                producer.epoch(),
                sequence,
                1);
    }

    CompletableFuture<Void> writeMarker(TransactionMarker marker, boolean epochBumped) {
        requireExists();
        AppendOrigin origin =
                new AppendOrigin.Coordinator(
                        epochBumped && world.bug != Bug.MARKER_HIDES_ITS_EPOCH_BUMP);
        boolean isNew = leader.judge(marker, origin).isPresent();
        if (!isNew && table.openTransactions().containsKey(marker.producerId())) {
            world.history.saw("a late marker during the next transaction");
        }
        if (isNew || world.bug == Bug.PARTITION_APPENDS_REPEATED_MARKERS) {
            add(new Control(marker));
        }
        CompletableFuture<Void> replicated = replicated();
        return world.bug == Bug.MARKER_IS_CONFIRMED_BEFORE_REPLICATION
                ? completedFuture(null)
                : replicated;
    }

    private void add(Entry entry) {
        apply(entry, table);
        if (log.size() >= knownFrom.getOrDefault(entry.producerId(), 0)) {
            apply(entry, leader);
        }
        log.add(entry);
    }

    private void apply(Entry entry, ProducerTable to) {
        if (entry instanceof Batch batch) {
            to.appended(batch.header(), world.clock.epochMillis());
        } else if (entry instanceof Control control) {
            to.appended(control.marker(), log.size(), world.clock.epochMillis());
        }
    }

    private CompletableFuture<Void> replicated() {
        Ack ack = new Ack(log.size(), new CompletableFuture<>());
        acks.add(ack);
        world.within(world.fault(5) ? 600 : 15, () -> advance(ack.endOffset()));
        return ack.done();
    }

    private void advance(int offset) {
        highWatermark = Math.max(highWatermark, Math.min(offset, log.size()));
        List<Ack> due = acks.stream().filter(ack -> ack.endOffset() <= highWatermark).toList();
        acks.removeAll(due);
        due.forEach(ack -> ack.done().complete(null));
    }

    /** The new leader was copied after retention had deleted each producer's ended transactions. */
    void changeToNewReplica() {
        for (int offset = 0; offset < highWatermark; offset++) {
            if (log.get(offset) instanceof Control control) {
                knownFrom.put(control.producerId(), offset + 1);
                world.history.saw("a leader that lacks a marker");
            }
        }
        changeLeader();
    }

    void changeLeader() {
        List<Entry> kept =
                List.copyOf(
                        log.subList(
                                0,
                                highWatermark
                                        + world.random.nextInt(log.size() - highWatermark + 1)));
        if (kept.size() < log.size()) {
            world.history.saw("a truncation");
        }
        log.clear();
        leaderEpoch++;
        table = new ProducerTable();
        leader = new ProducerTable();
        if (!knownFrom.isEmpty()) {
            leader.mayHaveForgotten();
        }
        kept.forEach(this::add);
        List<Ack> lost = List.copyOf(acks);
        acks.clear();
        lost.forEach(ack -> ack.done().completeExceptionally(World.unreachable()));
    }

    void delete() {
        changeLeader();
        deleted = true;
    }

    boolean isDeleted() {
        return deleted;
    }

    private void requireExists() {
        if (deleted) {
            throw new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "deleted");
        }
    }

    /** The producers with an open transaction. */
    Set<Long> openProducers() {
        return deleted ? Set.of() : table.openTransactions().keySet();
    }

    /** Whether a read_committed consumer can read to the end of the log. */
    boolean isStable() {
        return deleted || table.lastStableOffset(highWatermark) == log.size();
    }

    /** What a consumer gets that filters by the last stable offset and the aborted transactions. */
    List<History.Value> readCommitted() {
        long end = table.lastStableOffset(highWatermark);
        List<AbortedTransaction> aborts = table.aborts(0, end);
        List<History.Value> values = new ArrayList<>();
        for (int offset = 0; offset < end; offset++) {
            if (log.get(offset) instanceof Batch batch && !isAborted(batch.header(), aborts)) {
                values.add(batch.value());
            }
        }
        return values;
    }

    private static boolean isAborted(RecordBatchHeader header, List<AbortedTransaction> aborts) {
        for (AbortedTransaction abort : aborts) {
            if (abort.producerId() == header.producerId()
                    && abort.firstOffset() <= header.baseOffset()
                    && header.baseOffset() < abort.markerOffset()) {
                return true;
            }
        }
        return false;
    }
}
