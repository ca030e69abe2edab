package io.kq.mirror.sync;

import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies the offsets of consumer groups and share groups. It overwrites no local progress. */
public record GroupSync(Round round) {

    /** The source's offsets. With {@code stable}, one in an open transaction is a difference. */
    public List<SourceGroup> read(boolean stable) {
        List<SourceGroup> groups =
                round.source()
                        .admin()
                        .groups(
                                Names.groups(round.link().selection()),
                                stable,
                                round.report()::differs);
        if (stable) {
            reportPendingOffsets(groups);
        }
        return new QueueSync(round).withFinishedJobs(groups);
    }

    /** Adds the source's ends to offsets that were read since {@code takenNanos}. */
    public GroupSnapshot withEnds(List<SourceGroup> groups, long takenNanos) {
        List<TopicImage> topics = topics();
        List<TopicImage> existing = topics.stream().filter(this::hasOriginal).toList();

        Map<TopicPartition, Long> ends =
                round.source().endOffsets(round.cluster(), Target.partitionsOf(existing));
        Set<TopicPartition> unavailable = new HashSet<>();
        for (TopicPartition partition :
                Target.partitionsOf(topics.stream().filter(TopicImage::isReadOnly).toList())) {
            if (!ends.containsKey(partition)) {
                unavailable.add(partition);
            }
        }
        TopicSync copies = new TopicSync(round);
        return new GroupSnapshot(
                groups,
                ends,
                unavailable,
                round.link().isFinished() ? List.of() : copies.uncopied(),
                Stream.concat(copies.excludedCopies().stream(), copies.orphanedCopies().stream())
                        .collect(Collectors.toSet()),
                takenNanos);
    }

    /** Kafka's admin client omits an unstable offset without an error. A plain read has it. */
    private void reportPendingOffsets(List<SourceGroup> stable) {
        Map<String, Set<TopicPartition>> known = new HashMap<>();
        stable.forEach(group -> known.put(group.id(), group.positions().keySet()));
        Set<String> names =
                topics().stream()
                        .filter(TopicImage::isReadOnly)
                        .map(TopicImage::name)
                        .collect(Collectors.toSet());
        for (SourceGroup group :
                round.source().admin().groups(known::containsKey, false, round.report()::differs)) {
            for (TopicPartition partition : group.positions().keySet()) {
                if (names.contains(partition.topic())
                        && !known.getOrDefault(group.id(), Set.of()).contains(partition)) {
                    round.report()
                            .differs(
                                    "Group '"
                                            + group.id()
                                            + "' has an offset of "
                                            + partition
                                            + " in an open transaction.");
                }
            }
        }
    }

    private boolean hasOriginal(TopicImage topic) {
        SourceCluster.Topic original = round.cluster().topics().get(topic.name());
        return original != null && !original.replaces(topic.mirror().orElseThrow());
    }

    /** After a failover, the source's offsets mean other records. */
    private List<TopicImage> topics() {
        return round.target().topics().stream()
                .filter(topic -> round.covers(topic.name()))
                .filter(topic ->
                        switch (topic.mirror().orElseThrow().state()) {
                            case MIRRORING, PROMOTING, PROMOTED -> true;
                            case FAILING_OVER, FAILED_OVER -> false;
                        })
                .toList();
    }

    /** Applies a snapshot that the copies have reached. */
    void apply(GroupSnapshot snapshot, List<MirrorPartition> copies) {
        Map<String, MirroredTopic> topics = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        copies.stream()
                .filter(copy -> copy.state() != MirrorPartition.State.STOPPED)
                .forEach(copy -> ends.put(copy.partition(), copy.endOffset()));
        for (TopicImage topic : topics()) {
            MirroredTopic mirrored = topic.mirror().orElseThrow();
            topics.put(topic.name(), mirrored);
            for (int i = 0; i < mirrored.cutoverOffsets().size(); i++) {
                ends.put(new TopicPartition(topic.name(), i), mirrored.cutoverOffsets().get(i));
            }
        }
        for (SourceGroup group : snapshot.groups()) {
            List<CopiedOffset> wanted = new ArrayList<>();
            for (var position : group.positions().entrySet()) {
                TopicPartition partition = position.getKey();
                MirroredTopic topic = topics.get(partition.topic());
                OptionalLong offset =
                        snapshot.offsetOn(
                                partition,
                                position.getValue().offset(),
                                ends.getOrDefault(partition, -1L));
                if (topic != null && offset.isPresent()) {
                    wanted.add(
                            new CopiedOffset(
                                    topic,
                                    new NamedPartition(partition.topic(), partition.partition()),
                                    offset.getAsLong(),
                                    position.getValue().metadata()));
                }
            }
            if (!wanted.isEmpty()) {
                round.attempt(
                        "Group '" + group.id() + "'",
                        group.share()
                                ? () -> new QueueSync(round).advance(group, wanted, ends)
                                : () -> setOffsets(group.id(), wanted));
            }
        }
    }

    private void setOffsets(String id, List<CopiedOffset> wanted) {
        Map<NamedPartition, PartitionOffset> local = new HashMap<>();
        round.local().groups().offsets(id).forEach(at -> local.put(at.partition(), at));
        List<CopiedOffset> due = new ArrayList<>();
        List<CopiedOffset> unsigned = new ArrayList<>();
        for (CopiedOffset one : wanted) {
            PartitionOffset here = local.get(one.partition());
            if (here == null) {
                // After the cutover, an offset that was deleted here stays deleted.
                if (one.topic().isReadOnly()) {
                    due.add(one);
                }
            } else if (!one.mayReplace(here)) {
                if (one.topic().isReadOnly() && here.offset() != one.offset()) {
                    round.report()
                            .differs(
                                    positionConflict(
                                            id, one.partition(), here.offset(), one.offset()));
                }
            } else if (here.offset() != one.offset() || !here.metadata().equals(one.metadata())) {
                due.add(one);
            } else if (here.author() != OffsetAuthor.MIRROR) {
                unsigned.add(one);
            }
        }
        if (!due.isEmpty()) {
            round.change(
                    "The offset of group '" + id + "' in " + due.get(0).partition(),
                    () -> write(id, due, local));
        }
        if (!unsigned.isEmpty()
                && round.mode() == Round.Mode.APPLY
                && round.target().isUpgraded()) {
            sign(id, unsigned, local);
        }
    }

    /** Only offsets that are known to be the mirror's follow the source after a promotion. */
    private void sign(
            String id, List<CopiedOffset> offsets, Map<NamedPartition, PartitionOffset> local) {
        try {
            write(id, offsets, local);
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.GROUP_NOT_EMPTY) {
                throw e;
            }
        }
    }

    /** A compare-and-set, because a consumer without a membership may commit meanwhile. */
    private void write(
            String id, List<CopiedOffset> offsets, Map<NamedPartition, PartitionOffset> local) {
        round.local()
                .groups()
                .reset(
                        id,
                        offsets.stream().map(CopiedOffset::toCommit).toList(),
                        offsets.stream()
                                .map(one -> local.getOrDefault(one.partition(), one.absent()))
                                .toList());
    }

    /** After a trial on the copy, the real consumers would skip what it has read. */
    public static String positionConflict(
            String id, NamedPartition partition, long here, long there) {
        return "Group '"
                + id
                + "' is at offset "
                + here
                + " of "
                + partition
                + " here, and at "
                + there
                + " on the source. Delete it here to copy it again, or exclude it if its consumers"
                + " have moved.";
    }
}
