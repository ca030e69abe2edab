package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AlterGroupConfigs;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.StoreHeap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides changes of group configs. Pure. */
public final class GroupConfigDecisions {

    /**
     * The most groups that may have configs. Every node keeps the configs in memory, and they
     * outlive their groups.
     */
    static final int CONFIGURED_GROUPS_MAX = 10_000;

    private GroupConfigDecisions() {}

    /**
     * Checks that every node can read group configs.
     *
     * @throws RejectedException UPGRADE_NEEDED
     */
    public static void requireSupported(MetadataImage image) {
        Capability.GROUP_CONFIGS.require(image.cluster().metadataVersion(), "A group config");
    }

    /**
     * Writes the configs that differ.
     *
     * @return the number of configs that the operation names
     * @throws RejectedException UPGRADE_NEEDED, LIMIT_EXCEEDED
     */
    public static Decision<Integer> alter(
            AlterGroupConfigs operation, MetadataImage image, StoreHeap heap) {
        requireSupported(image);
        String id = operation.groupId();
        Map<String, String> current = image.groupConfigs().of(id);
        List<MetadataRecord> records = new ArrayList<>();
        for (Map.Entry<String, Optional<String>> change : operation.changes().entrySet()) {
            if (!change.getValue().equals(Optional.ofNullable(current.get(change.getKey())))) {
                records.add(new GroupConfigChanged(id, change.getKey(), change.getValue()));
            }
        }
        if (current.isEmpty() && !records.isEmpty()) {
            requireRoom(image.groupConfigs().byGroup().size(), heap);
        }
        int count = operation.changes().size();
        return records.isEmpty() || operation.validateOnly()
                ? Decision.nothing(count)
                : Decision.of(records, count);
    }

    private static void requireRoom(int groupCount, StoreHeap heap) {
        long limit = heap.limit(groupCount, CONFIGURED_GROUPS_MAX, HeapCost.RULE);
        if (groupCount >= limit) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "At most "
                            + limit
                            + " groups can have configs"
                            + (limit < CONFIGURED_GROUPS_MAX
                                    ? ", because other stores use up max.store.bytes"
                                    : "")
                            + ". Delete those of unused groups.");
        }
    }

    /** Returns the number of groups that have configs, with its limit. */
    public static Usage usage(MetadataImage image) {
        return new Usage(image.groupConfigs().byGroup().size(), CONFIGURED_GROUPS_MAX);
    }
}
