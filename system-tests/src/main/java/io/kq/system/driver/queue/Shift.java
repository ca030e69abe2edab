package io.kq.system.driver.queue;

import io.kq.protocol.TopicPartition;
import io.kq.system.driver.Progress;
import io.kq.system.driver.transaction.TransactionWorkload;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** What the workers share: whether they may work, and who has yet to make progress. Any thread. */
final class Shift {

    private final AtomicInteger numbers = new AtomicInteger();
    private final Set<String> awaited = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> accepts = new ConcurrentHashMap<>();
    private volatile boolean over;
    private volatile boolean onBreak;

    /** A number for a member or a delivery. */
    int nextNumber() {
        return numbers.incrementAndGet();
    }

    boolean isOver() {
        return over;
    }

    void end() {
        over = true;
    }

    void setOnBreak(boolean value) {
        onBreak = value;
    }

    void awaitEndOfBreak() {
        Progress.await(TransactionWorkload.TIMEOUT, () -> over || !onBreak);
    }

    /** From now on, an accept is awaited of each worker, and of each group in each partition. */
    void expect(
            List<ShareGroup> groups,
            Collection<String> workers,
            Collection<TopicPartition> partitions) {
        awaited.addAll(workers);
        for (ShareGroup group : groups) {
            partitions.forEach(partition -> awaited.add(name(group, partition)));
        }
        awaited.forEach(name -> accepts.putIfAbsent(name, 0L));
    }

    void accepted(String worker, ShareGroup group, TopicPartition partition) {
        for (String name : List.of(worker, name(group, partition))) {
            awaited.remove(name);
            accepts.computeIfPresent(name, (same, count) -> count + 1);
        }
    }

    /** The confirmed accepts of all that were ever awaited; none while the workers rest. */
    Map<String, Long> counters() {
        return over || onBreak ? Map.of() : Map.copyOf(accepts);
    }

    Set<String> awaited() {
        return Set.copyOf(awaited);
    }

    private static String name(ShareGroup group, TopicPartition partition) {
        return group.id() + " in " + partition;
    }
}
