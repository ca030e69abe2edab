package io.kq.system.check;

import io.kq.runtime.ManualClock;
import io.kq.system.history.Event;
import io.kq.system.history.Event.Mark;
import io.kq.system.history.HistoryWriter;
import io.kq.system.history.TransactionEvent;
import io.kq.system.history.TransactionEvent.Cleanup;
import io.kq.system.history.TransactionEvent.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes a transactional history together with a model of the cluster, from which scans read. A
 * test plants an anomaly by changing the model behind the clients' backs.
 */
final class ScriptedTransactions {

    static final int INPUT = 0;
    static final int OUTPUT = 1;
    static final int COMPACTED = 2;
    static final int TRIMMED = 3;
    static final int DROPPED = 4;

    private static final List<Cleanup> CLEANUPS =
            List.of(Cleanup.NONE, Cleanup.NONE, Cleanup.COMPACT, Cleanup.DELETE, Cleanup.DROP);

    private record Sent(int transaction, int partition) {}

    private final List<Event> events = new ArrayList<>();
    private final Map<Long, Sent> sent = new TreeMap<>();
    private final Map<Long, Long> offsets = new HashMap<>();
    private final Map<Integer, Long> pendingOffsets = new HashMap<>();
    private final Set<Long> visible = new HashSet<>();
    private final long[] starts = new long[CLEANUPS.size()];
    private final long[] ends = new long[CLEANUPS.size()];
    private long groupOffset = -1;
    private int numbers;

    ScriptedTransactions() {
        for (int partition = 0; partition < CLEANUPS.size(); partition++) {
            add(new TransactionEvent.Declared(0, partition, "t-0", CLEANUPS.get(partition)));
        }
    }

    void add(Event event) {
        events.add(event);
    }

    void mark(Mark mark) {
        add(new Event.Marked(0, mark, "a fault", List.of()));
    }

    int initializing(String id) {
        add(new TransactionEvent.Initializing(0, ++numbers, id));
        return numbers;
    }

    int init(String id) {
        int instance = initializing(id);
        add(new TransactionEvent.Initialized(0, instance));
        return instance;
    }

    int begin(int instance) {
        add(new TransactionEvent.Begun(0, ++numbers, instance));
        return numbers;
    }

    /** Of a new instance with an id of its own. */
    int begin() {
        return begin(init("producer-" + numbers));
    }

    /** Returns the value of a record that is not acknowledged. */
    long send(int transaction, int partition, int key, long source) {
        long value = ++numbers;
        add(new TransactionEvent.Writing(0, transaction, value, partition, key, source));
        sent.put(value, new Sent(transaction, partition));
        return value;
    }

    /** Appends the record without an acknowledgement. */
    long append(long value) {
        offsets.put(value, ends[partitionOf(value)]++);
        return value;
    }

    long acknowledge(long value) {
        add(new TransactionEvent.Stored(0, value, offsetOf(append(value))));
        return value;
    }

    long write(int transaction, int partition) {
        return write(transaction, partition, numbers);
    }

    long write(int transaction, int partition, int key) {
        return acknowledge(send(transaction, partition, key, TransactionEvent.NO_SOURCE));
    }

    long copy(int transaction, long source) {
        return acknowledge(send(transaction, OUTPUT, 0, source));
    }

    /** Sends the offset after that input. */
    void sendOffset(int transaction, long input) {
        add(new TransactionEvent.SendingOffset(0, transaction, INPUT, offsetOf(input) + 1));
        add(new TransactionEvent.OffsetsAccepted(0, transaction));
        pendingOffsets.put(transaction, offsetOf(input) + 1);
    }

    /** Tells the producer something, and leaves the model as it is. */
    void tell(int transaction, boolean commit, Result result) {
        add(new TransactionEvent.Ending(0, transaction, commit));
        add(new TransactionEvent.Ended(0, transaction, commit, result));
    }

    /** Commits in the model, and tells the producer nothing. */
    void apply(int transaction) {
        sent.forEach((value, one) -> {
            if (one.transaction() == transaction && offsets.containsKey(value)) {
                visible.add(value);
            }
        });
        groupOffset = pendingOffsets.getOrDefault(transaction, groupOffset);
    }

    void commit(int transaction) {
        tell(transaction, true, Result.OK);
        apply(transaction);
    }

    void abort(int transaction) {
        tell(transaction, false, Result.OK);
    }

    /** Returns the value of a new record in a transaction of its own. */
    long committed(int partition) {
        int transaction = begin();
        long value = write(transaction, partition);
        commit(transaction);
        return value;
    }

    /** Returns a transaction that has copied the input and sent its offset. */
    int copying(long input) {
        int transaction = begin();
        copy(transaction, input);
        sendOffset(transaction, input);
        return transaction;
    }

    void hide(long value) {
        visible.remove(value);
    }

    void setGroupOffset(long offset) {
        groupOffset = offset;
    }

    /** Moves the log start past that record. */
    void deleteThrough(long value) {
        starts[partitionOf(value)] = offsetOf(value) + 1;
    }

    /** Truncates the log, so that the record's offset is its end. */
    void truncate(long value) {
        hide(value);
        ends[partitionOf(value)] = offsetOf(value);
    }

    long offsetOf(long value) {
        return offsets.getOrDefault(value, -1L);
    }

    private int partitionOf(long value) {
        return sent.getOrDefault(value, new Sent(-1, -1)).partition();
    }

    /** A consumer that has skipped nothing returns the record. */
    void read(long value, boolean committed) {
        read("reader", committed, offsetOf(value), value);
    }

    void read(String reader, boolean committed, long position, long value) {
        add(
                new TransactionEvent.Read(
                        0,
                        reader,
                        committed,
                        partitionOf(value),
                        position,
                        offsetOf(value),
                        value));
    }

    /** A read_committed consumer reads all partitions as the model has them. */
    void scan() {
        String reader = "scan-" + ++numbers;
        for (int partition = 0; partition < DROPPED; partition++) {
            long position = 0;
            for (long value : sent.keySet()) {
                if (partitionOf(value) == partition
                        && visible.contains(value)
                        && offsetOf(value) >= starts[partition]) {
                    read(reader, true, position, value);
                    position = offsetOf(value) + 1;
                }
            }
            long end = ends[partition];
            add(new TransactionEvent.Scanned(0, reader, partition, starts[partition], end, end));
        }
    }

    void finish() {
        mark(Mark.FINAL);
        add(new TransactionEvent.FinalOffset(0, INPUT, groupOffset));
        scan();
    }

    /** Checks the history as it is, through a file. */
    Verdict check(Path directory) throws IOException {
        Path file = directory.resolve("history.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file, new ManualClock())) {
            events.forEach(event -> writer.write(t -> event));
        }
        return HistoryCheck.check(file, Map.of(), 2);
    }
}
