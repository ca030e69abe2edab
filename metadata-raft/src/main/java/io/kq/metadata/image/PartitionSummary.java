package io.kq.metadata.image;

import java.util.List;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Totals and indexes over all partitions that would otherwise take a scan (ADR 81). They are
 * derived from the image's topics, and never stored or sent. An update costs time proportional to
 * the changed partitions.
 *
 * @param configBytes the estimated heap of the topics' configs
 * @param loads the load by broker id, without brokers that have no replica
 * @param displaced the sorted indexes, by topic name, of the partitions that their preferred leader
 *     does not lead, including those without a leader. Topics with none are left out
 */
public record PartitionSummary(
        int partitionCount,
        long configBytes,
        PSortedMap<Integer, Load> loads,
        PSortedMap<String, List<Integer>> displaced) {

    public static final PartitionSummary EMPTY =
            new PartitionSummary(0, 0, TreePMap.empty(), TreePMap.empty());

    /** What is assigned to one broker, whether or not it is up. */
    public record Load(int replicas, int preferredLeaders) {
        static final Load NONE = new Load(0, 0);
    }

    /** Scans all of {@code topics}, which are keyed by name. */
    public static PartitionSummary of(Map<String, TopicImage> topics) {
        SummaryChanges changes = new SummaryChanges(EMPTY);
        topics.forEach((name, topic) -> changes.add(name, 0, topic.partitions()));
        topics.values().forEach(topic -> changes.replaceConfigs(Map.of(), topic.configs()));
        return changes.result();
    }

    public Load load(int brokerId) {
        return loads.getOrDefault(brokerId, Load.NONE);
    }
}
