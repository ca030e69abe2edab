package io.kq.system.check.ledger.transaction;

import io.kq.system.history.Event;
import io.kq.system.history.QueueEvent;
import io.kq.system.history.TransactionEvent.Begun;
import io.kq.system.history.TransactionEvent.Cleanup;
import io.kq.system.history.TransactionEvent.Declared;
import io.kq.system.history.TransactionEvent.Ended;
import io.kq.system.history.TransactionEvent.Ending;
import io.kq.system.history.TransactionEvent.FinalOffset;
import io.kq.system.history.TransactionEvent.Initialized;
import io.kq.system.history.TransactionEvent.Initializing;
import io.kq.system.history.TransactionEvent.OffsetsAccepted;
import io.kq.system.history.TransactionEvent.Read;
import io.kq.system.history.TransactionEvent.Rejected;
import io.kq.system.history.TransactionEvent.Scanned;
import io.kq.system.history.TransactionEvent.SendingOffset;
import io.kq.system.history.TransactionEvent.Stored;
import io.kq.system.history.TransactionEvent.Writing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A transactional history so far. It takes each event before the rules see it. */
public final class TransactionHistory {

    private record Reading(String reader, int partition) {}

    private final Map<Integer, Cleanup> partitions = new TreeMap<>();
    private final Map<Integer, Instance> instances = new HashMap<>();
    private final Map<Integer, Transaction> transactions = new LinkedHashMap<>();
    private final Map<Long, Write> writes = new LinkedHashMap<>();
    private final Map<Reading, Set<Long>> readings = new HashMap<>();
    private final List<Scan> scans = new ArrayList<>();
    private final Map<Integer, Long> finalOffsets = new TreeMap<>();
    private boolean finished;

    /**
     * Takes the next event.
     *
     * @throws IllegalArgumentException if it refers to something that no earlier event introduced
     */
    public void take(Event event, int line) {
        switch (event) {
            case Read read -> read(read);
            case QueueEvent.Delivered e ->
                    writeOf(e.partition(), e.value()).ifPresent(write -> write.seen(e.offset()));
            case Scanned e -> {
                Set<Long> values = readings.remove(new Reading(e.reader(), e.partition()));
                scans.add(new Scan(e, values == null ? Set.of() : values, finished, line));
            }
            case Declared e -> partitions.put(e.partition(), e.cleanup());
            case FinalOffset e -> finalOffsets.put(e.partition(), e.offset());
            case Event.Marked e -> finished |= e.mark() == Event.Mark.FINAL;
            default -> takeOfProducer(event, line);
        }
    }

    private void takeOfProducer(Event event, int line) {
        if (event instanceof Initializing e) {
            instances.put(e.instance(), new Instance(e.id(), line));
        } else if (event instanceof Initialized e) {
            known(instances, e.instance(), "instance").initialized(line, instances.values());
        } else if (event instanceof Begun e) {
            Instance instance = known(instances, e.instance(), "instance");
            transactions.put(e.transaction(), new Transaction(e.transaction(), instance));
        } else if (event instanceof Writing e) {
            Write write = new Write(transaction(e.transaction()), e, line);
            writes.put(e.value(), write);
            write.transaction().writes().add(write);
        } else if (event instanceof Stored e) {
            known(writes, e.value(), "value").acknowledged(e.offset());
        } else if (event instanceof Rejected e) {
            known(writes, e.value(), "value").rejected();
        } else if (event instanceof SendingOffset e) {
            transaction(e.transaction()).sendingOffset(e.partition(), e.offset(), line);
        } else if (event instanceof OffsetsAccepted e) {
            transaction(e.transaction()).acceptOffsets();
        } else if (event instanceof Ending e && e.commit()) {
            transaction(e.transaction()).committing(line);
        } else if (event instanceof Ended e) {
            transaction(e.transaction()).ended(e);
        }
    }

    private void read(Read read) {
        Optional<Write> write = writeOf(read);
        write.ifPresent(found -> found.seen(read.offset()));
        if (write.isPresent() && read.committed()) {
            write.get().transaction().becameVisible();
            readings.computeIfAbsent(
                            new Reading(read.reader(), read.partition()), none -> new HashSet<>())
                    .add(read.value());
        }
    }

    private static <K, V> V known(Map<K, V> all, K key, String kind) {
        V found = all.get(key);
        if (found == null) {
            throw new IllegalArgumentException("the history has no " + kind + " " + key);
        }
        return found;
    }

    /** The write that a consumer returned; empty if nobody has sent that to the partition. */
    public Optional<Write> writeOf(Read read) {
        return writeOf(read.partition(), read.value());
    }

    /** The same for a record that a share group has delivered. */
    public Optional<Write> writeOf(int partition, long value) {
        return Optional.ofNullable(writes.get(value))
                .filter(write -> write.partition() == partition);
    }

    public Write write(long value) {
        return known(writes, value, "value");
    }

    public Transaction transaction(int number) {
        return known(transactions, number, "transaction");
    }

    public Cleanup cleanup(int partition) {
        return known(partitions, partition, "partition");
    }

    public Set<Integer> partitions() {
        return partitions.keySet();
    }

    public Collection<Transaction> transactions() {
        return transactions.values();
    }

    public Collection<Write> writes() {
        return writes.values();
    }

    public List<Scan> scans() {
        return scans;
    }

    /** The group's offset in each of its input partitions at the end; -1 if it has none. */
    public Map<Integer, Long> finalOffsets() {
        return finalOffsets;
    }

    /**
     * The committed writes of a partition that compaction must keep, or all without compaction.
     * Meaningful only at the end of the history.
     */
    public List<Write> durableWrites(int partition) {
        List<Write> committed =
                writes.values().stream()
                        .filter(write -> write.partition() == partition)
                        .filter(write -> write.transaction().isCommitted())
                        .toList();
        if (cleanup(partition) != Cleanup.COMPACT) {
            return committed;
        }
        Map<Integer, Write> latest = new TreeMap<>();
        for (Write write : committed) {
            latest.merge(write.key(), write, (a, b) -> a.offset() > b.offset() ? a : b);
        }
        return List.copyOf(latest.values());
    }
}
