package io.kq.metadata.shard;

import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A group's offsets in transactions that have no outcome yet. Immutable.
 *
 * <p>As in Kafka, the offset that was sent last wins, whichever transaction commits last. An offset
 * therefore stops being pending when a later one is committed.
 *
 * @param byPartition each partition's pending offsets, oldest first; no list is empty
 * @param heldBytes an upper bound of the heap that the offsets take on each voter
 */
public record PendingOffsets(
        PSortedMap<TopicIdPartition, List<Pending>> byPartition, long heldBytes) {

    public static final PendingOffsets NONE = new PendingOffsets(TreePMap.empty(), 0);

    /** One offset and its transaction. */
    public record Pending(TransactionKey transaction, CommittedOffset offset) {}

    public boolean isEmpty() {
        return byPartition.isEmpty();
    }

    /** The partitions whose committed offset may still change through an open transaction. */
    public Set<TopicIdPartition> partitions() {
        return byPartition.keySet();
    }

    /** The offsets of one transaction. */
    public Map<TopicIdPartition, CommittedOffset> of(TransactionKey transaction) {
        Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        byPartition.forEach((partition, all) -> {
            int index = indexOf(transaction, all);
            if (index >= 0) {
                offsets.put(partition, all.get(index).offset());
            }
        });
        return offsets;
    }

    PendingOffsets plus(
            TransactionKey transaction, Map<TopicIdPartition, CommittedOffset> offsets) {
        PendingOffsets next = this;
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : offsets.entrySet()) {
            List<Pending> all = others(transaction, one.getKey());
            all.add(new Pending(transaction, one.getValue()));
            next = next.replace(one.getKey(), all);
        }
        return next;
    }

    /**
     * Returns a copy without the transaction's offsets. If the transaction commits, the older
     * pending offsets of the same partitions are removed too.
     */
    PendingOffsets resolve(TransactionKey transaction, boolean commit) {
        PendingOffsets next = this;
        for (TopicIdPartition partition : of(transaction).keySet()) {
            List<Pending> all = at(partition);
            next =
                    next.replace(
                            partition,
                            commit
                                    ? all.subList(indexOf(transaction, all) + 1, all.size())
                                    : others(transaction, partition));
        }
        return next;
    }

    PendingOffsets minus(Set<TopicIdPartition> partitions) {
        if (isEmpty()) {
            return this;
        }
        PendingOffsets next = this;
        for (TopicIdPartition partition : partitions) {
            next = next.replace(partition, List.of());
        }
        return next;
    }

    /** Returns the records that rebuild these offsets in the same order. */
    List<ShardRecord> records(String groupId) {
        List<ShardRecord> records = new ArrayList<>();
        byPartition.forEach((partition, all) -> {
            for (Pending one : all) {
                records.add(
                        new ShardRecord.PendingOffsetsAdded(
                                groupId, one.transaction(), Map.of(partition, one.offset())));
            }
        });
        return records;
    }

    private List<Pending> at(TopicIdPartition partition) {
        return byPartition.getOrDefault(partition, List.of());
    }

    private List<Pending> others(TransactionKey transaction, TopicIdPartition partition) {
        List<Pending> others = new ArrayList<>(at(partition));
        others.removeIf(one -> one.transaction().equals(transaction));
        return others;
    }

    private static int indexOf(TransactionKey transaction, List<Pending> all) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).transaction().equals(transaction)) {
                return i;
            }
        }
        return -1;
    }

    private PendingOffsets replace(TopicIdPartition partition, List<Pending> all) {
        return new PendingOffsets(
                all.isEmpty()
                        ? byPartition.minus(partition)
                        : byPartition.plus(partition, List.copyOf(all)),
                heldBytes + bytesOf(all) - bytesOf(at(partition)));
    }

    private static long bytesOf(List<Pending> all) {
        return all.stream().mapToLong(one -> one.offset().heldBytes()).sum();
    }
}
