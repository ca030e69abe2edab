package io.kq.mirror.compare;

import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.mirror.local.LocalGroups;
import io.kq.mirror.source.SourceGroup;
import io.kq.mirror.sync.GroupSnapshot;
import io.kq.mirror.sync.GroupSync;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Round;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares where each group would resume in the read-only topics, whoever has written that. */
record PositionComparison(Round round, GroupSnapshot snapshot) {
    void run() {
        for (SourceGroup group : snapshot.groups()) {
            Map<NamedPartition, SharePosition> local = null;
            for (var position : group.positions().entrySet()) {
                TopicPartition partition = position.getKey();
                Long end = snapshot.ends().get(partition);
                long there = position.getValue().offset();
                if (end == null || there < 0 || copy(partition.topic()).isEmpty()) {
                    continue;
                }
                local = local == null ? positions(group) : local;
                NamedPartition name = new NamedPartition(partition.topic(), partition.partition());
                SharePosition here = local.getOrDefault(name, SharePosition.at(-1));
                compare(group, name, here.startOffset(), there, end);
                position.getValue()
                        .finished()
                        .ifPresent(jobs ->
                                compareJobs(
                                        group, name, here, jobs.within(here.startOffset(), end)));
            }
        }
    }

    private void compareJobs(
            SourceGroup group, NamedPartition partition, SharePosition here, OffsetRanges there) {
        long repeated = there.lengths().sum() - there.intersection(here.finished()).lengths().sum();
        if (repeated > 0) {
            round.report()
                    .differs(
                            "Share group '"
                                    + group.id()
                                    + "' would repeat "
                                    + repeated
                                    + " of its finished jobs in "
                                    + partition
                                    + ".");
        }
    }

    /** A committed offset is a position without finished records after it. */
    private Map<NamedPartition, SharePosition> positions(SourceGroup group) {
        LocalGroups groups = round.local().groups();
        return group.share()
                ? groups.queuePositions(group.id())
                : groups.offsets(group.id()).stream()
                        .collect(
                                Collectors.toMap(
                                        PartitionOffset::partition,
                                        at -> SharePosition.at(at.offset())));
    }

    /** Retention can move a queue's start offset past the source's. */
    private void compare(
            SourceGroup group, NamedPartition partition, long here, long there, long end) {
        if (here < 0) {
            round.report()
                    .differs(
                            "Group '"
                                    + group.id()
                                    + "' has no offset of "
                                    + partition
                                    + " here, and is at "
                                    + there
                                    + " on the source.");
        } else if (here < Math.min(there, end) || (here > there && !group.share())) {
            round.report().differs(GroupSync.positionConflict(group.id(), partition, here, there));
        }
    }

    void warnOfLeftovers() {
        Map<String, Set<TopicPartition>> shown = new HashMap<>();
        snapshot.groups().forEach(group -> shown.put(group.id(), group.positions().keySet()));
        LocalGroups groups = round.local().groups();
        for (String id :
                groups.ids().stream().filter(Names.groups(round.link().selection())).toList()) {
            groups.offsets(id).stream()
                    .filter(at -> belongsToSource(at, shown.containsKey(id)))
                    .map(at ->
                            new TopicPartition(at.partition().topic(), at.partition().partition()))
                    .filter(partition -> !shown.getOrDefault(id, Set.of()).contains(partition))
                    .findFirst()
                    .map(partition ->
                            "Group '"
                                    + id
                                    + "' keeps an offset of "
                                    + partition
                                    + " that the source no longer has. Delete it here if it"
                                    + " should start over.")
                    .ifPresent(round.report()::warn);
        }
    }

    /** False for a group that only reads the copy, and for an offset that skips nothing. */
    private boolean belongsToSource(PartitionOffset at, boolean groupShown) {
        MirroredTopic topic = copy(at.partition().topic()).orElse(null);
        return topic != null
                && at.offset() > 0
                && (groupShown
                        || wasCopied(at, topic)
                        || at.committedAtMillis() < topic.sinceMillis());
    }

    /** Clients such as Sarama repeat the epoch, so it counts only if no author is recorded. */
    private static boolean wasCopied(PartitionOffset at, MirroredTopic topic) {
        return at.author() == OffsetAuthor.UNKNOWN
                ? at.leaderEpoch() == topic.copiedOffsetEpoch()
                : at.author() == OffsetAuthor.MIRROR;
    }

    private Optional<MirroredTopic> copy(String name) {
        return round.target()
                .image()
                .topic(name)
                .flatMap(TopicImage::mirror)
                .filter(topic ->
                        round.covers(name)
                                && topic.isReadOnly()
                                && topic.mirror().equals(round.link().name()));
    }
}
