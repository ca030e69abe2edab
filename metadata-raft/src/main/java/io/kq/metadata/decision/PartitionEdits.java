package io.kq.metadata.decision;

import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Collects the partition changes of one operation, so that each change sees the earlier ones. Not
 * thread-safe.
 */
final class PartitionEdits {

    private final MetadataImage image;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final Map<Key, PartitionImage> edited = new LinkedHashMap<>();

    private record Key(UUID topicId, int partition) {}

    PartitionEdits(MetadataImage image) {
        this.image = image;
    }

    /** Returns the partition's state with the edits so far. The partition must exist. */
    PartitionImage get(TopicImage topic, int partition) {
        PartitionImage changed = edited.get(new Key(topic.id(), partition));
        return changed == null ? topic.partitions().get(partition) : changed;
    }

    /** Records a change. Its partition epoch must be one above that of {@link #get}. */
    void put(TopicImage topic, int partition, PartitionImage next) {
        edited.put(new Key(topic.id(), partition), next);
        records.add(new PartitionChanged(topic.id(), partition, next.toState()));
    }

    /**
     * Returns the records of all edits. A change of replicas can lower a partition's effective
     * {@code min.insync.replicas}. Later commits then need not reach its ELR members, so the ELR is
     * cleared in the same batch.
     */
    List<MetadataRecord> records() {
        if (records.isEmpty()) {
            return records;
        }
        List<MetadataRecord> all = new ArrayList<>(records);
        MetadataImage after = ImageTransition.applyStrictly(image, records).after();
        edited.keySet().stream()
                .map(Key::topicId)
                .distinct()
                .forEach(id ->
                        all.addAll(
                                elrClearingRecords(
                                        image.topic(id).orElseThrow(),
                                        after.topic(id).orElseThrow())));
        return all;
    }

    /** Returns the records that clear the ELRs that a lower min ISR has made unsafe. */
    static List<MetadataRecord> elrClearingRecords(TopicImage before, TopicImage after) {
        List<MetadataRecord> changes = new ArrayList<>();
        for (int i = 0; i < before.partitions().size(); i++) {
            PartitionImage partition = after.partitions().get(i);
            int minIsr = after.minIsr(partition);
            if (minIsr < before.minIsr(before.partitions().get(i))) {
                Optional<PartitionImage> next =
                        new PartitionChange(partition).forgetEligible(minIsr).ifChanged();
                if (next.isPresent()) {
                    changes.add(new PartitionChanged(after.id(), i, next.get().toState()));
                }
            }
        }
        return changes;
    }
}
