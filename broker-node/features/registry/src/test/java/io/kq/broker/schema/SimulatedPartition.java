package io.kq.broker.schema;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.RandomSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The registry's partition under elections, unknown outcomes and compaction. Faults strike inside
 * each call, so that they fall between the pages of a read and between a decision and its append.
 */
final class SimulatedPartition {

    private static final UUID TOPIC_ID = new UUID(1, 1);

    private record Entry(long offset, int epoch, RegistryRecord record) {}

    private final RandomSource random;
    private final boolean fenced;

    /** Every record that was ever committed, in order. */
    final List<RegistryRecord> history = new ArrayList<>();

    private final List<Entry> committed = new ArrayList<>();

    /** Batches in the leader's log that are not committed yet. */
    private final Deque<List<Entry>> pending = new ArrayDeque<>();

    private int epoch;
    boolean faulty = true;

    /** {@code fenced} is false only to show that the checks notice a missing fence. */
    SimulatedPartition(RandomSource random, boolean fenced) {
        this.random = random;
        this.fenced = fenced;
    }

    /** The log as the present leader has it. It stays usable after the next election. */
    RegistryLog leader() {
        int elected = epoch;
        return new RegistryLog() {
            // A deposed leader stays at the end that it last knew.
            private long knownEnd = history.size();

            @Override
            public LogPage read(LogPosition from) {
                strike();
                if (elected == epoch) {
                    knownEnd = history.size();
                } else if (from.offset() != knownEnd) {
                    throw new RejectedException(ErrorCode.NOT_LEADER, "deposed");
                }
                return page(from, knownEnd);
            }

            @Override
            public boolean mayHaveLostRecords(LogPosition end) {
                return false;
            }

            @Override
            public int append(LogPosition expectedEnd, List<RegistryRecord> records) {
                strike();
                if (elected != epoch) {
                    throw new RejectedException(ErrorCode.NOT_LEADER, "deposed").indefinite();
                }
                return appendAtLeader(expectedEnd, records);
            }
        };
    }

    private LogPage page(LogPosition from, long end) {
        List<Entry> entries =
                committed.stream()
                        .filter(entry -> entry.offset() >= from.offset() && entry.offset() < end)
                        .limit(1 + random.nextInt(20))
                        .toList();
        Entry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        LogPosition next =
                last == null
                        ? new LogPosition(TOPIC_ID, end, from.lastEpoch())
                        : new LogPosition(TOPIC_ID, last.offset() + 1, last.epoch());
        return new LogPage(
                entries.stream().map(Entry::record).toList(), next, false, next.offset() == end);
    }

    private int appendAtLeader(LogPosition expectedEnd, List<RegistryRecord> records) {
        long end = history.size() + pending.stream().mapToLong(List::size).sum();
        if (fenced && expectedEnd.offset() != end) {
            throw new RejectedException(ErrorCode.NOT_READY, "the log ends elsewhere");
        }
        int count = random.nextInt(4) == 0 ? 1 : records.size();
        pending.add(
                IntStream.range(0, count)
                        .mapToObj(i -> new Entry(end + i, epoch, records.get(i)))
                        .toList());
        if (faulty && random.nextInt(6) == 0) {
            throw new RejectedException(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, "timed out")
                    .indefinite();
        }
        commit();
        return count;
    }

    private void strike() {
        switch (faulty ? random.nextInt(16) : 0) {
            case 0, 1 -> commit();
            case 2 -> elect();
            case 3 -> compact();
            default -> {}
        }
    }

    private void commit() {
        while (!pending.isEmpty()) {
            for (Entry entry : pending.remove()) {
                committed.add(entry);
                history.add(entry.record());
            }
        }
    }

    /** The new leader has all that is committed, and perhaps some of the rest. */
    private void elect() {
        epoch++;
        while (!pending.isEmpty() && random.nextInt(2) == 0) {
            pending.removeLast();
        }
    }

    private void compact() {
        Map<String, Long> newest = new HashMap<>();
        committed.forEach(entry -> newest.put(entry.record().key(), entry.offset()));
        committed.removeIf(
                entry -> !Objects.equals(newest.get(entry.record().key()), entry.offset()));
    }
}
