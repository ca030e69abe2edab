package io.kq.cli.groups;

import io.kq.cli.shell.Session;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.protocol.TopicPartition;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A share group's start offsets, which take the place of committed ones.
 *
 * @param partitions also those whose start offset is not known
 */
record ShareOffsets(Set<TopicPartition> partitions, Map<TopicPartition, Long> known) {

    static ShareOffsets of(Session session, String group) {
        Map<TopicPartition, Long> all = new TreeMap<>();
        for (ShareGroupDescription.Partition partition :
                session.await(session.admin().shareGroups().describe(group)).partitions()) {
            all.put(partition.id(), partition.startOffset());
        }
        Map<TopicPartition, Long> known = new TreeMap<>(all);
        known.values().removeIf(offset -> offset < 0);
        return new ShareOffsets(all.keySet(), known);
    }
}
