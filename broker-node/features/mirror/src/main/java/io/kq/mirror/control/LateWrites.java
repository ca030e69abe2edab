package io.kq.mirror.control;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.mirror.sync.TopicSync;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorPartition.State;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the source has received since a cutover, beyond what that cutover has reported as missing.
 *
 * @param partitions each with the first offset that was not copied, and the source's end
 * @param reversed the topics that grow on the source because they are now copies of this cluster's
 * @param unread the promoted partitions whose ends the source did not tell
 */
record LateWrites(
        Map<TopicPartition, MirrorPartition> partitions,
        Set<String> reversed,
        Set<TopicPartition> unread) {

    static final LateWrites NONE = new LateWrites(Map.of(), Set.of(), Set.of());

    /** Asks the source again. A partition whose leader does not respond stays as it was. */
    LateWrites next(Round round) {
        Target target = round.target();
        Losses losses = new Losses(target.image().mirrors(), target.mirror());
        Map<TopicPartition, MirrorPartition> cutovers = new HashMap<>();
        Set<String> nowReversed = new HashSet<>();
        List<TopicImage> unlisted = new ArrayList<>();
        for (TopicImage topic : target.topics()) {
            MirroredTopic copy = topic.mirror().orElseThrow();
            SourceCluster.Topic original = round.cluster().topics().get(topic.name());
            if (copy.isReadOnly()) {
                continue;
            }
            if (original == null) {
                unlisted.add(topic);
                continue;
            }
            // Each copy starts above its source's leader epochs.
            if (original.leaderEpoch() > copy.firstEpoch()) {
                nowReversed.add(topic.name());
                continue;
            }
            addUncopied(original, copy.state() == MirroredTopic.State.PROMOTED, cutovers);
            if (!original.replaces(copy)) {
                LinkStatus.cutOver(List.of(topic))
                        .forEach(one -> cutovers.put(one.partition(), losses.recall(one)));
            }
        }
        LinkStatus.cutOver(hidden(unlisted, round))
                .forEach(one -> cutovers.put(one.partition(), losses.recall(one)));
        if (round.link().isFinished() && nowReversed.isEmpty()) {
            Set<String> reported = target.noted(MirrorNote.Kind.UNCOPIED);
            boolean promoted = round.link().state() == MirrorLink.State.PROMOTED;
            new TopicSync(round)
                    .selected().stream()
                            .filter(topic -> !reported.contains(topic.name()))
                            .forEach(topic -> addUncopied(topic, promoted, cutovers));
        }
        Map<TopicPartition, Long> ends =
                cutovers.isEmpty()
                        ? Map.of()
                        : round.source().endOffsets(round.cluster(), cutovers.keySet());
        Set<TopicPartition> nowUnread = new HashSet<>(cutovers.keySet());
        nowUnread.removeAll(ends.keySet());
        nowUnread.removeIf(one -> requireNonNull(cutovers.get(one)).state() != State.PROMOTED);
        return new LateWrites(grown(cutovers, ends), nowReversed, nowUnread);
    }

    /** Only a request by name tells a deleted topic from one that the mirror may not describe. */
    private static List<TopicImage> hidden(List<TopicImage> unlisted, Round round) {
        if (unlisted.isEmpty()) {
            return unlisted;
        }
        Set<String> denied =
                round.source()
                        .cluster(unlisted.stream().map(TopicImage::name).toList())
                        .errors()
                        .keySet();
        return unlisted.stream().filter(topic -> denied.contains(topic.name())).toList();
    }

    private static void addUncopied(
            SourceCluster.Topic topic,
            boolean promoted,
            Map<TopicPartition, MirrorPartition> cutovers) {
        State state = promoted ? State.PROMOTED : State.FAILED_OVER;
        for (int i = 0; i < topic.partitionCount(); i++) {
            TopicPartition partition = new TopicPartition(topic.name(), i);
            cutovers.put(
                    partition,
                    new MirrorPartition(
                            partition,
                            state,
                            0,
                            0,
                            0,
                            -1,
                            "It was created on the source after the cutover."));
        }
    }

    private Map<TopicPartition, MirrorPartition> grown(
            Map<TopicPartition, MirrorPartition> cutovers, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, MirrorPartition> late = new TreeMap<>(partitions);
        late.keySet().retainAll(cutovers.keySet());
        late.keySet().removeAll(ends.keySet());
        cutovers.forEach((partition, one) -> {
            long end = ends.getOrDefault(partition, -1L);
            if (end > Math.max(one.endOffset(), one.sourceEndOffset())) {
                late.put(partition, one.withSourceEnd(end));
            }
        });
        return late;
    }

    /** The partitions with those that have late writes replaced or added. */
    List<MirrorPartition> addTo(List<MirrorPartition> others) {
        Map<TopicPartition, MirrorPartition> all = new LinkedHashMap<>();
        others.forEach(one -> all.put(one.partition(), one));
        all.putAll(partitions);
        return List.copyOf(all.values());
    }
}
