package io.kq.broker.admin;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;

/** A group's committed offset and lag in one partition. */
record GroupPartition(String group, String topic, int partition, long committed, long lag) {

    static final Comparator<GroupPartition> LARGEST_LAG_FIRST =
            Comparator.comparingLong(GroupPartition::lag)
                    .reversed()
                    .thenComparing(GroupPartition::group)
                    .thenComparing(GroupPartition::topic)
                    .thenComparingInt(GroupPartition::partition);

    /**
     * @param groupLabel the name of the group's label
     */
    Labels labels(String groupLabel) {
        return Labels.of(
                groupLabel, group, "topic", topic, "partition", Integer.toString(partition));
    }
}
