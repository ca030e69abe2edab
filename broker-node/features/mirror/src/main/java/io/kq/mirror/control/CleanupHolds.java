package io.kq.mirror.control;

import io.kq.broker.partition.CleanupHold;
import io.kq.broker.partition.MirrorHolds;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.compare.Effects;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNote.Kind;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Starts and ends the {@link MirrorHolds}. The deletions wait instead of the copying, because a
 * record that was never copied is lost at a failover.
 */
record CleanupHolds(Target target) {

    private boolean followsConfigs() {
        return target.isUpgraded()
                && !target.link().selection().skipped().contains(Part.TOPIC_CONFIGS);
    }

    /** Moves each hold to the source's log start. It ends with the source's topic. */
    void followSourceStarts(Round round) {
        List<TopicImage> held =
                target.topics().stream()
                        .filter(topic -> MirrorHolds.followsSourceStart(topic, target.image()))
                        .toList();
        if (held.isEmpty()) {
            return;
        }
        // Only a request by name tells a deleted topic from a hidden one.
        SourceCluster cluster =
                round.source().cluster(held.stream().map(TopicImage::name).toList());
        Map<TopicPartition, SourceCluster.Route> routes = new HashMap<>();
        for (TopicPartition partition : Target.partitionsOf(held)) {
            cluster.route(partition).ifPresent(route -> routes.put(partition, route));
        }
        Map<TopicPartition, Long> starts = new HashMap<>();
        try {
            starts.putAll(round.source().startOffsets(routes));
        } catch (SourceException e) {
            round.report()
                    .differs("Retention waits for the source's log starts: " + e.getMessage());
        }
        List<MirrorNote> notes = new ArrayList<>();
        for (TopicImage topic : held) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                MirrorNotes.Key<Long> key =
                        MirrorNotes.sourceStart(new TopicIdPartition(topic.id(), i));
                long noted = target.read(key).orElse(0L);
                long start =
                        isDeleted(topic, cluster)
                                ? Long.MAX_VALUE
                                : starts.getOrDefault(new TopicPartition(topic.name(), i), noted);
                if (start != noted) {
                    notes.add(key.note(target.mirror(), start));
                }
            }
        }
        target.put(notes);
    }

    /** Those of copies that have been deleted or have had their cutover. */
    private void forgetSourceStarts() {
        Set<String> obsolete = target.noted(Kind.RETENTION);
        obsolete.removeIf(key -> !key.endsWith(MirrorNotes.SOURCE_START_SUFFIX));
        if (obsolete.isEmpty()) {
            return;
        }
        for (TopicImage topic : target.readOnlyTopics(List.of())) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                obsolete.remove(
                        MirrorNotes.sourceStart(new TopicIdPartition(topic.id(), i)).text());
            }
        }
        target.forget(Kind.RETENTION, obsolete);
    }

    /** Must precede the step that makes the topics writable, and with it starts their cleanup. */
    void holdForFailover(List<TopicImage> sealed) {
        if (followsConfigs()) {
            target.put(sealed.stream().map(CleanupHold::note).toList());
        }
    }

    /** The topics that are held since their failover. */
    List<TopicImage> failedOver() {
        MetadataImage image = target.image();
        return image.topicsOf(target.mirror()).stream()
                .filter(topic -> !topic.isReadOnly() && CleanupHold.applies(topic, image))
                .toList();
    }

    /** On the operator's word. */
    void endFailedOver() {
        target.forget(Kind.FAILOVER_HOLD, failedOver().stream().map(CleanupHolds::key).toList());
    }

    /** Keeps a hold from returning if its topic gets the doubted configs again. */
    void forgetEnded() {
        forgetSourceStarts();
        Set<String> ended = target.noted(Kind.FAILOVER_HOLD);
        if (ended.isEmpty()) {
            return;
        }
        MetadataImage image = target.image();
        image.topicsOf(target.mirror()).stream()
                .filter(topic -> topic.isReadOnly() || CleanupHold.applies(topic, image))
                .forEach(topic -> ended.remove(key(topic)));
        target.forget(Kind.FAILOVER_HOLD, ended);
    }

    /**
     * Ends the holds of the topics that keep their records as long as the source's. It copies no
     * config: the applications have moved, and a retired source may get a short retention.
     */
    void review(Round round) {
        List<TopicImage> held = failedOver();
        if (held.isEmpty()) {
            return;
        }
        List<String> names = held.stream().map(TopicImage::name).toList();
        // Only a request by name tells a deleted topic from a hidden one.
        SourceCluster cluster = round.source().cluster(names);
        // What the round has read may be older than the last copied records.
        Map<String, SourceAdmin.Configs> configs =
                round.source()
                        .admin()
                        .topicConfigs(
                                names.stream().filter(cluster.topics()::containsKey).toList(),
                                round.report()::differs);
        List<String> ended = new ArrayList<>();
        for (TopicImage topic : held) {
            SourceAdmin.Configs known = configs.get(topic.name());
            if (isDeleted(topic, cluster)
                    || (known != null && new Effects(round).keepsAsLong(topic, known))) {
                ended.add(key(topic));
            }
        }
        target.forget(Kind.FAILOVER_HOLD, ended);
    }

    private static boolean isDeleted(TopicImage topic, SourceCluster source) {
        SourceCluster.Topic original = source.topics().get(topic.name());
        return original == null
                ? !source.errors().containsKey(topic.name())
                : original.replaces(topic.mirror().orElseThrow());
    }

    /**
     * For the operator; empty if no topic is held since its failover.
     *
     * @param finished whether the whole mirror has had its cutover
     */
    Optional<String> notice(boolean finished) {
        List<TopicImage> held = failedOver();
        return held.stream()
                .findFirst()
                .map(first ->
                        "Retention and compaction are suspended in "
                                + held.size()
                                + " topic(s), such as '"
                                + first.name()
                                + "', because the source may have changed their configs."
                                + " They grow until it confirms them, or you "
                                + remedy(finished));
    }

    /** An unfinished mirror is also resumed for other reasons, which must delete nothing. */
    private String remedy(boolean finished) {
        return finished
                ? "check them and run 'kq mirror resume " + target.mirror() + "'."
                : "change them here.";
    }

    private static String key(TopicImage topic) {
        return MirrorNotes.failoverHold(topic.id()).text();
    }
}
