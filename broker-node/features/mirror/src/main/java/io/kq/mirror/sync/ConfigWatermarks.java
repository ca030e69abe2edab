package io.kq.mirror.sync;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.TopicSettings;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Keeps topic configs from trailing the records that they govern. A copy that has grown gets its
 * configs in the next round, and is compacted only up to the records that preceded them. One
 * thread.
 */
public final class ConfigWatermarks {
    private final Target target;

    /** The copies' ends before this round. */
    private Map<TopicIdPartition, Long> ends = Map.of();

    /** The same a round earlier, which leaves a config time to reach all brokers of the source. */
    private Map<TopicIdPartition, Long> earlierEnds = Map.of();

    public ConfigWatermarks(Target target) {
        this.target = target;
    }

    /** Starts a round, and returns the topics that have grown since the last one. */
    public Set<String> observe(List<TopicImage> topics, List<MirrorPartition> copies) {
        Map<String, UUID> ids =
                topics.stream().collect(Collectors.toMap(TopicImage::name, TopicImage::id));
        earlierEnds = ends;
        ends = new HashMap<>();
        Set<String> grown = new HashSet<>();
        for (MirrorPartition copy : copies) {
            String topic = copy.partition().topic();
            TopicIdPartition id =
                    new TopicIdPartition(
                            requireNonNull(ids.get(topic)), copy.partition().partition());
            ends.put(id, copy.endOffset());
            if (copy.endOffset() > earlierEnds.getOrDefault(id, 0L)) {
                grown.add(topic);
            }
        }
        return grown;
    }

    /** Takes the topics that have got the source's configs in this round. */
    public void confirm(Set<String> current) {
        if (!target.isUpgraded()) {
            return;
        }
        TopicSettings settings = new TopicSettings(target.local().topicDefaults());
        Set<String> obsolete = target.noted(MirrorNote.Kind.COMPACTABLE);
        List<MirrorNote> notes = new ArrayList<>();
        for (TopicImage topic : target.readOnlyTopics(List.of())) {
            if (!settings.includes(TopicConfig.CLEANUP_POLICY, topic, "compact")) {
                continue;
            }
            for (int i = 0; i < topic.partitions().size(); i++) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), i);
                obsolete.remove(MirrorNotes.compactable(id).text());
                long end = earlierEnds.getOrDefault(id, 0L);
                if (end > 0 && current.contains(topic.name())) {
                    notes.add(MirrorNotes.compactable(id).note(target.mirror(), end));
                }
            }
        }
        target.put(notes);
        target.forget(MirrorNote.Kind.COMPACTABLE, obsolete);
    }
}
