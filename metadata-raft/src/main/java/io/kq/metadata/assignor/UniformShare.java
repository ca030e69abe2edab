package io.kq.metadata.assignor;

import io.kq.protocol.TopicIdPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What one member has while partitions are shared out. What it got last goes first: what it had
 * before stays if it can. Single thread.
 */
final class UniformShare {

    /** The epoch of a partition that the member does not have yet. */
    static final int UNASSIGNED = Integer.MAX_VALUE;

    private record Entry(UUID topic, int partition, int assignedEpoch) {}

    /** By topic, in the order in which they came; no topic without any. */
    private final SortedMap<UUID, Deque<Entry>> partitions = new TreeMap<>();

    private int size;

    int size() {
        return size;
    }

    /** Those of which it has partitions, in order. */
    Set<UUID> topics() {
        return partitions.keySet();
    }

    void add(UUID topic, int partition) {
        add(topic, partition, UNASSIGNED);
    }

    /** The partitions of a topic must be added in the order of their epochs. */
    void add(UUID topic, int partition, int assignedEpoch) {
        partitions
                .computeIfAbsent(topic, id -> new ArrayDeque<>())
                .addLast(new Entry(topic, partition, assignedEpoch));
        size++;
    }

    /** Removes the newest partitions of any topic, until at most {@code sizeMax} are left. */
    List<TopicIdPartition> shrinkTo(int sizeMax) {
        if (size <= sizeMax) {
            return List.of();
        }
        List<Entry> newestFirst = new ArrayList<>(size);
        partitions
                .values()
                .forEach(
                        entries -> entries.descendingIterator().forEachRemaining(newestFirst::add));
        newestFirst.sort(Comparator.comparingInt(Entry::assignedEpoch).reversed());
        List<TopicIdPartition> removed = new ArrayList<>();
        for (Entry entry : newestFirst.subList(0, size - sizeMax)) {
            removed.add(new TopicIdPartition(entry.topic(), removeNewest(entry.topic())));
        }
        return Collections.unmodifiableList(removed);
    }

    /** Of one of its topics. */
    int removeNewest(UUID topic) {
        Deque<Entry> numbers = partitions.get(topic);
        if (numbers == null) {
            throw new IllegalStateException("nothing of " + topic + " to move");
        }
        int newest = numbers.removeLast().partition();
        if (numbers.isEmpty()) {
            partitions.remove(topic);
        }
        size--;
        return newest;
    }

    Set<TopicIdPartition> partitions() {
        Set<TopicIdPartition> all = new LinkedHashSet<>();
        partitions.forEach((topic, numbers) ->
                numbers.forEach(p -> all.add(new TopicIdPartition(topic, p.partition()))));
        return all;
    }
}
