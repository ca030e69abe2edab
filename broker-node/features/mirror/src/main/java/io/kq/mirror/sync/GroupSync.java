package io.kq.mirror.sync;

import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.group.ShareGroupOffsets;
import io.kq.broker.request.group.ShareOffset;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.image.TopicImage;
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
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Copies the offsets of consumer groups and share groups. It overwrites no local progress. */
public record GroupSync(Round round) {

    private static final int GROUPS_PER_PAGE = 1_000;

    /** An offset that the source implies here. */
    private record Wanted(MirroredTopic topic, PartitionOffset at) {}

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
        return groups;
    }

    /** Adds the source's ends to offsets that were read since {@code takenNanos}. */
    public GroupSnapshot withEnds(List<SourceGroup> groups, long takenNanos) {
        List<TopicImage> topics = topics();
        List<TopicImage> existing = topics.stream().filter(this::hasOriginal).toList();

        Map<TopicPartition, Long> ends =
                round.source()
                        .connection()
                        .endOffsets(round.cluster(), Target.partitionsOf(existing));
        Set<TopicPartition> unavailable = new HashSet<>();
        for (TopicPartition partition :
                Target.partitionsOf(topics.stream().filter(TopicImage::isReadOnly).toList())) {
            if (!ends.containsKey(partition)) {
                unavailable.add(partition);
            }
        }
        return new GroupSnapshot(groups, ends, unavailable, takenNanos);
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
                .filter(
                        topic ->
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
            List<Wanted> wanted = new ArrayList<>();
            group.positions()
                    .forEach(
                            (partition, position) -> {
                                MirroredTopic topic = topics.get(partition.topic());
                                OptionalLong offset =
                                        snapshot.offsetOn(
                                                partition,
                                                position.offset(),
                                                ends.getOrDefault(partition, -1L));
                                if (topic != null && offset.isPresent()) {
                                    wanted.add(
                                            new Wanted(
                                                    topic,
                                                    new PartitionOffset(
                                                            new NamedPartition(
                                                                    partition.topic(),
                                                                    partition.partition()),
                                                            Optional.of(topic.topicId()),
                                                            offset.getAsLong(),
                                                            topic.copiedOffsetEpoch(),
                                                            position.metadata(),
                                                            0)));
                                }
                            });
            if (!wanted.isEmpty()) {
                round.attempt(
                        "Group '" + group.id() + "'",
                        group.share()
                                ? () -> advanceQueue(group.id(), wanted)
                                : () -> setOffsets(group.id(), wanted));
            }
        }
    }

    /**
     * Warnings of copied offsets that the source no longer shows. They are kept, because it may
     * only hide their group.
     */
    public List<String> leftovers(GroupSnapshot snapshot) {
        Target target = round.target();
        GroupOffsets offsets = target.host().requests().groups().offsets();
        Map<String, Set<TopicPartition>> shown = new HashMap<>();
        snapshot.groups().forEach(group -> shown.put(group.id(), group.positions().keySet()));
        Map<String, Integer> copiedEpochs = new HashMap<>();
        for (TopicImage topic : target.readOnlyTopics(List.of())) {
            copiedEpochs.put(topic.name(), topic.mirror().orElseThrow().copiedOffsetEpoch());
        }
        List<String> warnings = new ArrayList<>();
        for (String id : localGroups()) {
            ifExists(() -> offsets.fetch(target.context(), id, List.of())).stream()
                    .filter(
                            at ->
                                    Objects.equals(
                                            copiedEpochs.get(at.partition().topic()),
                                            at.leaderEpoch()))
                    .map(
                            at ->
                                    new TopicPartition(
                                            at.partition().topic(), at.partition().partition()))
                    .filter(partition -> !shown.getOrDefault(id, Set.of()).contains(partition))
                    .findFirst()
                    .ifPresent(partition -> warnings.add(leftover(id, partition)));
        }
        return warnings;
    }

    private static String leftover(String id, TopicPartition partition) {
        return "Group '"
                + id
                + "' keeps an offset of "
                + partition
                + " that the source no longer has. Delete it here if it should start over.";
    }

    private List<String> localGroups() {
        Target target = round.target();
        GroupLists lists = target.host().requests().groups().lists();
        List<String> ids = new ArrayList<>();
        GroupLists.Page page;
        do {
            String after = ids.isEmpty() ? "" : ids.get(ids.size() - 1);
            GroupLists.Query query =
                    new GroupLists.Query(
                            after, GROUPS_PER_PAGE, Set.of(ConsumerGroup.State.values()));
            page = target.await(lists.page(target.context(), Set.of(), query));
            page.groups().forEach(group -> ids.add(group.id()));
        } while (page.more());
        return ids.stream().filter(Names.groups(round.link().selection())).toList();
    }

    private void setOffsets(String id, List<Wanted> wanted) {
        Target target = round.target();
        GroupOffsets offsets = target.host().requests().groups().offsets();
        Map<NamedPartition, PartitionOffset> local = new HashMap<>();
        ifExists(() -> offsets.fetch(target.context(), id, List.of()))
                .forEach(at -> local.put(at.partition(), at));
        List<PartitionOffset> due =
                wanted.stream()
                        .filter(one -> isDue(id, one, local.get(one.at().partition())))
                        .map(Wanted::at)
                        .toList();
        // A compare-and-set, because a consumer without a membership may commit meanwhile.
        List<PartitionOffset> expected =
                due.stream()
                        .map(
                                at ->
                                        local.getOrDefault(
                                                at.partition(),
                                                new PartitionOffset(
                                                        at.partition(),
                                                        at.topicId(),
                                                        PartitionOffset.UNKNOWN,
                                                        PartitionOffset.UNKNOWN,
                                                        "",
                                                        0)))
                        .toList();
        if (!due.isEmpty()) {
            round.change(
                    "The offset of group '" + id + "' in " + due.get(0).partition(),
                    () -> target.await(offsets.reset(target.context(), id, due, expected, false)));
        }
    }

    private boolean isDue(String id, Wanted wanted, @Nullable PartitionOffset local) {
        MirroredTopic topic = wanted.topic();
        if (local == null) {
            // After the cutover, an offset that was deleted here stays deleted.
            return topic.isReadOnly();
        }
        if (local.leaderEpoch() == topic.copiedOffsetEpoch()
                || local.committedAtMillis() < topic.sinceMillis()) {
            return local.offset() != wanted.at().offset()
                    || !local.metadata().equals(wanted.at().metadata());
        }
        if (topic.isReadOnly() && local.offset() != wanted.at().offset()) {
            reportOwnPosition(id, wanted.at(), local.offset());
        }
        return false;
    }

    /** A start offset does not show who has moved it, so it only moves forward. */
    private void advanceQueue(String id, List<Wanted> wanted) {
        Target target = round.target();
        ShareGroupOffsets offsets = target.host().requests().groups().share().offsets();
        Map<NamedPartition, Long> local = new HashMap<>();
        for (ShareOffset at :
                ifExists(() -> offsets.describe(target.context(), id, Optional.empty()))) {
            if (at.error().isPresent()) {
                throw at.error().get();
            }
            local.put(at.partition(), at.startOffset());
        }
        Map<NamedPartition, Long> due = new TreeMap<>();
        for (Wanted one : wanted) {
            long here = local.getOrDefault(one.at().partition(), -1L);
            if (one.topic().isReadOnly() && here < one.at().offset()) {
                due.put(one.at().partition(), one.at().offset());
            } else if (one.topic().isReadOnly()
                    && here > one.at().offset()
                    && here > sourceStart(one.at().partition())) {
                reportOwnPosition(id, one.at(), here);
            }
        }
        if (!due.isEmpty()) {
            round.change(
                    "The start offset of share group '" + id + "'",
                    () -> target.await(offsets.reset(target.context(), id, due, false)));
        }
    }

    /** Retention moves a queue's start offset too. */
    private long sourceStart(NamedPartition name) {
        TopicPartition partition = new TopicPartition(name.topic(), name.partition());
        return round.cluster()
                .route(partition)
                .map(
                        route ->
                                round.source()
                                        .connection()
                                        .startOffsets(Map.of(partition, route))
                                        .get(partition))
                .orElse(0L);
    }

    /** After a trial on the copy, the real consumers would skip what it has read. */
    private void reportOwnPosition(String id, PartitionOffset source, long here) {
        round.report()
                .differs(
                        "Group '"
                                + id
                                + "' is at offset "
                                + here
                                + " of "
                                + source.partition()
                                + " here, and at "
                                + source.offset()
                                + " on the source. Delete it here to copy it again, or exclude it"
                                + " if its consumers have moved.");
    }

    private <T> List<T> ifExists(Supplier<CompletableFuture<List<T>>> read) {
        try {
            return round.target().await(read.get());
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.GROUP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }
}
