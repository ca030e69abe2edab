package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsAdded;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;

/**
 * The part of {@link ImageTransition} that applies topic and partition records. Each method that
 * applies a record returns whether it had an effect.
 *
 * <p>A leader epoch never decreases (invariant M4), and each topic has one id (M7). A record that
 * would break either has no effect, so no log can fail these assertions when it is replayed.
 */
final class TopicsTransition {

    private final MetadataImage before;
    private PSortedMap<String, TopicImage> topics;
    private PMap<UUID, String> names;

    /** The partition totals and indexes, which are updated with each change. */
    private final SummaryChanges summary;

    private int defaultMinIsr;

    /**
     * Mutable partition lists by topic name, so that a list is copied once per batch however many
     * partitions change. Every name is also in {@link #topics}.
     */
    private final Map<String, List<PartitionImage>> editedPartitions = new TreeMap<>();

    /** The names of the topics that a record was applied to. The net change may be none. */
    private final Set<String> touched = new TreeSet<>();

    /** The ids of the deleted topics, including any that this batch also created. */
    private final Set<UUID> removed = new TreeSet<>();

    TopicsTransition(MetadataImage before) {
        this.before = before;
        this.topics = before.topics();
        this.names = before.topicNames();
        this.summary = new SummaryChanges(before.summary());
        this.defaultMinIsr = before.brokerConfigs().defaultMinIsr();
    }

    boolean create(TopicCreated record) {
        if (topics.containsKey(record.name()) || names.containsKey(record.topicId())) {
            return false;
        }
        touched.add(record.name());
        List<PartitionImage> partitions = images(record.partitions());
        summary.add(record.name(), 0, partitions);
        summary.replaceConfigs(Map.of(), record.configs());
        topics =
                topics.plus(
                        record.name(),
                        new TopicImage(
                                record.topicId(),
                                record.name(),
                                partitions,
                                record.configs(),
                                record.internal(),
                                record.createdAtMillis(),
                                defaultMinIsr));
        names = names.plus(record.topicId(), record.name());
        return true;
    }

    boolean change(PartitionChanged record) {
        TopicImage topic = byId(record.topicId());
        if (topic == null) {
            return false;
        }
        List<PartitionImage> partitions = editablePartitions(topic);
        if (record.partition() < 0 || record.partition() >= partitions.size()) {
            return false;
        }
        PartitionImage old = partitions.get(record.partition());
        PartitionImage changed = PartitionImage.of(record.state());
        if (changed.partitionEpoch() != old.partitionEpoch() + 1
                || changed.leaderEpoch() < old.leaderEpoch()) {
            return false;
        }
        touched.add(topic.name());
        partitions.set(record.partition(), changed);
        summary.replace(topic.name(), record.partition(), old, changed);
        return true;
    }

    boolean add(PartitionsAdded record) {
        TopicImage topic = byId(record.topicId());
        if (topic == null || record.partitions().isEmpty()) {
            return false;
        }
        List<PartitionImage> partitions = editablePartitions(topic);
        if (record.firstPartition() != partitions.size()) {
            return false;
        }
        touched.add(topic.name());
        List<PartitionImage> added = images(record.partitions());
        summary.add(topic.name(), partitions.size(), added);
        partitions.addAll(added);
        return true;
    }

    boolean delete(UUID id) {
        TopicImage topic = byId(id);
        if (topic == null) {
            return false;
        }
        touched.add(topic.name());
        summary.removeTopic(topic.name(), editablePartitions(topic));
        summary.replaceConfigs(topic.configs(), Map.of());
        editedPartitions.remove(topic.name());
        topics = topics.minus(topic.name());
        names = names.minus(id);
        removed.add(id);
        return true;
    }

    boolean configure(TopicConfigChanged record) {
        TopicImage topic = byId(record.topicId());
        if (topic == null) {
            return false;
        }
        Map<String, String> configs = new TreeMap<>(topic.configs());
        record.value()
                .ifPresentOrElse(
                        value -> configs.put(record.key(), value),
                        () -> configs.remove(record.key()));
        touched.add(topic.name());
        summary.replaceConfigs(topic.configs(), configs);
        topics = topics.plus(topic.name(), topic.withConfigs(configs));
        return true;
    }

    /** Sets the state of a topic that is copied from another cluster. */
    boolean mirror(MirroredTopic state) {
        TopicImage topic = byId(state.topicId());
        if (topic == null) {
            return false;
        }
        touched.add(topic.name());
        topics = topics.plus(topic.name(), topic.withMirror(state));
        return true;
    }

    void setDefaultMinIsr(int value) {
        if (value == defaultMinIsr) {
            return;
        }
        defaultMinIsr = value;
        for (TopicImage topic : List.copyOf(topics.values())) {
            touched.add(topic.name());
            topics = topics.plus(topic.name(), topic.withDefaultMinIsr(value));
        }
    }

    /**
     * Writes the changed partition lists back to their topics. No record may be applied afterwards.
     */
    void finish() {
        editedPartitions.forEach((name, partitions) -> {
            TopicImage topic = topics.get(name);
            if (topic != null) {
                checkLeaderEpochs(topic, partitions);
                topics = topics.plus(name, topic.withPartitions(partitions));
            }
        });
        Invariant.checkEqual(topics.size(), names.size(), "topic names == topic ids", touched);
    }

    private static void checkLeaderEpochs(TopicImage topic, List<PartitionImage> next) {
        for (int i = 0; i < topic.partitions().size(); i++) {
            Invariant.checkOrder(
                    topic.partitions().get(i).leaderEpoch(),
                    next.get(i).leaderEpoch(),
                    "old <= new leader epoch",
                    topic.name());
        }
    }

    PSortedMap<String, TopicImage> topics() {
        return topics;
    }

    PMap<UUID, String> names() {
        return names;
    }

    PartitionSummary summary() {
        return summary.result();
    }

    /** The names of the topics that exist now and are new or differ from the previous image. */
    Set<String> changed() {
        Set<String> changed = new TreeSet<>(touched);
        changed.removeIf(name -> {
            TopicImage topic = topics.get(name);
            return topic == null || topic.equals(before.topics().get(name));
        });
        return changed;
    }

    /** The ids of the previous image's topics that were deleted. */
    Set<UUID> removed() {
        Set<UUID> deleted = new TreeSet<>(removed);
        deleted.removeIf(id -> !before.topicNames().containsKey(id));
        return deleted;
    }

    private static List<PartitionImage> images(List<PartitionState> states) {
        return states.stream().map(PartitionImage::of).toList();
    }

    private List<PartitionImage> editablePartitions(TopicImage topic) {
        return editedPartitions.computeIfAbsent(
                topic.name(), name -> new ArrayList<>(topic.partitions()));
    }

    /**
     * Returns the object store's state with the objects of all untiered topics marked for deletion.
     * Such topics have objects only for the continuous backup.
     */
    TiersImage withoutBackups(TiersImage tiers) {
        TiersImage left = tiers;
        for (TopicImage topic : topics.values()) {
            left = topic.isTiered() ? left : left.withoutTierOf(topic.id());
        }
        return left;
    }

    TierMode tierMode(UUID id, BrokerConfigsImage settings) {
        TopicImage topic = byId(id);
        return topic == null
                ? TierMode.NONE
                : TierMode.of(topic.configs(), topic.internal(), settings.backsUp());
    }

    private @Nullable TopicImage byId(UUID id) {
        String name = names.get(id);
        return name == null ? null : topics.get(name);
    }
}
