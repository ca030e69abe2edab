package io.kq.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A log with transactions as a list of its offsets. Every answer is derived from the list anew. */
final class TransactionModel {
    static final long NO_PRODUCER = -1;

    enum Kind {
        RECORD,
        COMMIT,
        ABORT
    }

    /**
     * One offset.
     *
     * @param counter a record's sequence, or a marker's number
     * @param startsBatch whether the log can be truncated here
     */
    record Entry(
            Kind kind, long producer, int epoch, int counter, String text, boolean startsBatch) {}

    /** What a producer sends next. */
    record Next(int epoch, int sequence, int number) {}

    private final List<Entry> entries = new ArrayList<>();

    /** The replica has never seen the offsets below. */
    private int knownFrom;

    int end() {
        return entries.size();
    }

    void add(Entry entry) {
        entries.add(entry);
    }

    Entry at(long offset) {
        return entries.get((int) offset);
    }

    void truncate(long offset) {
        entries.subList((int) offset, entries.size()).clear();
    }

    void knownFrom(long offset) {
        knownFrom = (int) offset;
    }

    /** The start of the batch that contains the offset. */
    long batchStart(long offset) {
        long start = offset;
        while (start < end() && !at(start).startsBatch()) {
            start--;
        }
        return start;
    }

    Next next(long producer) {
        Next next = new Next(0, 0, 1);
        for (Entry entry : entries) {
            if (entry.producer() == producer) {
                next =
                        entry.kind() == Kind.RECORD
                                ? new Next(entry.epoch(), entry.counter() + 1, next.number())
                                : new Next(
                                        entry.epoch(),
                                        entry.epoch() > next.epoch() ? 0 : next.sequence(),
                                        entry.counter() + 1);
            }
        }
        return next;
    }

    /** The producer's newest marker, if the replica has seen it. */
    Optional<Entry> lastMarker(long producer) {
        return entries.subList(knownFrom, end()).stream()
                .filter(entry -> entry.producer() == producer && entry.kind() != Kind.RECORD)
                .reduce((earlier, later) -> later);
    }

    /** The first offset of each transaction that is open in the log below {@code end}. */
    Map<Long, Long> openAt(long end) {
        Map<Long, Long> open = new HashMap<>();
        for (long offset = knownFrom; offset < end; offset++) {
            Entry entry = at(offset);
            if (entry.kind() != Kind.RECORD) {
                open.remove(entry.producer());
            } else if (entry.producer() != NO_PRODUCER) {
                open.putIfAbsent(entry.producer(), offset);
            }
        }
        return open;
    }

    long lastStableOffset(long highWatermark) {
        return openAt(highWatermark).values().stream().min(Long::compare).orElse(highWatermark);
    }

    /**
     * The records in {@code [from, to)} that are not transactional, or whose next marker commits.
     */
    Map<Long, String> committed(long from, long to) {
        Map<Long, String> records = new TreeMap<>();
        Map<Long, Kind> outcomes = new HashMap<>(Map.of(NO_PRODUCER, Kind.COMMIT));
        for (long offset = end() - 1L; offset >= from; offset--) {
            Entry entry = at(offset);
            if (entry.kind() != Kind.RECORD) {
                outcomes.put(entry.producer(), entry.kind());
            } else if (offset < to && outcomes.get(entry.producer()) == Kind.COMMIT) {
                records.put(offset, entry.text());
            }
        }
        return records;
    }
}
