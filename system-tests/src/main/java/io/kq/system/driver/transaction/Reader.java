package io.kq.system.driver.transaction;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.system.driver.Progress;
import io.kq.system.driver.transaction.TransactionalClients.Delivered;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A consumer that reads partitions from their start and records what it gets. One thread. */
final class Reader implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    private final Run run;
    private final String name;
    private final boolean committed;
    private final List<TopicPartition> partitions;
    private final TransactionalClients.Consumer consumer;
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private boolean assigned;

    /** Its name in the history begins with {@code role}, and is unique. */
    Reader(Run run, String role, boolean committed, List<TopicPartition> partitions) {
        this.run = run;
        this.name = role + "-" + run.nextNumber();
        this.committed = committed;
        this.partitions = partitions;
        consumer = run.clients().consumer(run.bootstrap(), name, committed);
    }

    String name() {
        return name;
    }

    /** Reads until the workload stops, or throws. */
    void follow() {
        while (!run.isStopped()) {
            if (!poll().isEmpty()) {
                run.reach(Milestone.READ);
            }
        }
    }

    /**
     * Reads until it has passed these offsets or the time is up, and returns the values.
     *
     * @param positions receives how far it got
     */
    Set<Long> readUpTo(
            Map<TopicPartition, Long> ends, Duration timeout, Map<TopicPartition, Long> positions) {
        Set<Long> values = new HashSet<>();
        Clock clock = Clock.system();
        long deadlineNanos = clock.nanoTime() + timeout.toNanos();
        partitions.forEach(partition -> positions.put(partition, 0L));
        do {
            try {
                values.addAll(poll());
                partitions.forEach(one -> positions.put(one, consumer.position(one)));
            } catch (RejectedException error) {
                run.recordError(name, error);
                Progress.await(POLL, () -> false);
            }
        } while (!hasPassed(positions, ends) && clock.nanoTime() - deadlineNanos < 0);
        return values;
    }

    static boolean hasPassed(Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream()
                .allMatch(end -> positions.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    private List<Long> poll() {
        if (!assigned) {
            consumer.assignFromStart(partitions);
            assigned = true;
        }
        List<Long> values = new ArrayList<>();
        for (Delivered record : consumer.poll(POLL)) {
            long position = nextOffsets.getOrDefault(record.partition(), 0L);
            values.add(run.recordRead(name, committed, position, record));
            nextOffsets.put(record.partition(), record.offset() + 1);
        }
        return values;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
