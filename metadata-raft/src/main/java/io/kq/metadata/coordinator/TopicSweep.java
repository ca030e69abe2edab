package io.kq.metadata.coordinator;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Finds the groups that topic changes affect, including changes that the coordinator missed. It
 * lasts for one term of the shard. Loop thread only.
 *
 * <p>Topic ids reach the shard from other nodes, whose metadata can be any amount ahead of this
 * node's. So a missing topic counts as deleted only if this node's metadata is known to include its
 * creation. Either the node has seen the topic, or the shard had the id before this term and the
 * metadata shows this term, which the controller recorded later than the topic.
 */
final class TopicSweep {

    /** Far longer than a request takes to create a topic. */
    private static final int EXPECTED_SWEEPS = 4;

    private final long term;

    /** The shard at the start of the term; empty once its topics are among {@link #created}. */
    private ShardImage inherited;

    /** Topics whose creation this node's metadata includes. */
    private final Set<UUID> created = new HashSet<>();

    /** What the last sweep did not find. Deletion is final, so it takes two sweeps in a row. */
    private Set<UUID> missing = Set.of();

    /** For topics that are about to be created, the sweeps until they count as {@link #created}. */
    private final Map<UUID, Integer> expected = new HashMap<>();

    private boolean termPublished;

    /**
     * A sweep that has seen no topic yet.
     *
     * @param inherited contains nothing that was decided in {@code term}
     */
    TopicSweep(long term, ShardImage inherited) {
        this.term = term;
        this.inherited = inherited;
    }

    long term() {
        return term;
    }

    /** The topics of all further sweeps are from metadata that shows this term. */
    void onTermPublished() {
        termPublished = true;
    }

    /** A commit that was in progress during the deletion can still add offsets of these topics. */
    void onDeleted(Set<UUID> topicIds) {
        created.addAll(topicIds);
    }

    /** Groups get positions in a topic before its restore, which can still fail. */
    void expect(UUID topicId) {
        expected.put(topicId, EXPECTED_SWEEPS);
    }

    /**
     * A group that a change of topics may affect.
     *
     * @param gone the ids of its topics that were deleted
     * @param certain whether it needs an update in any case; otherwise its subscriptions are
     *     compared with the topics first
     */
    record Concerned(String groupId, Set<UUID> gone, boolean certain) {
        Concerned {
            gone = Set.copyOf(gone);
        }

        Concerned and(Concerned other) {
            Set<UUID> both = new HashSet<>(gone);
            both.addAll(other.gone);
            return new Concerned(groupId, both, certain || other.certain);
        }
    }

    /**
     * Selects the groups to review after {@code changed} topics were created or expanded, and
     * {@code removed} ones deleted. No pattern is matched here.
     */
    static List<Concerned> changed(ShardImage image, TopicIndex changed, Set<UUID> removed) {
        return concerned(
                image,
                removed,
                consumer(group -> !Collections.disjoint(group.partitionCounts().keySet(), removed)),
                // A streams group also depends on changelog topics, to which nobody subscribes.
                consumer(group -> !group.isEmpty() && group.streams().isPresent())
                        .or(
                                known ->
                                        !changed.byName().isEmpty()
                                                && maySubscribeTo(known, changed)));
    }

    private static boolean maySubscribeTo(GroupImage known, TopicIndex changed) {
        Predicate<String> isChanged = changed.byName()::containsKey;
        return !known.topics().patterns().isEmpty()
                || known.topics().names().stream().anyMatch(isChanged)
                || known.ifShare().stream()
                        .flatMap(group -> group.topics().keySet().stream())
                        .anyMatch(isChanged)
                || known.ifConsumer().stream()
                        .flatMap(group -> group.subscriptions().stream())
                        .anyMatch(
                                one ->
                                        !one.topicPattern().isEmpty()
                                                || one.topicNames().stream().anyMatch(isChanged));
    }

    /** Selects the groups to review after a change of ACLs. */
    static List<Concerned> aclsChanged(ShardImage image) {
        return concerned(image, Set.of(), consumer(ConsumerGroup::dependsOnAcls), known -> false);
    }

    /** Selects the groups for the periodic review, which finds changes that were missed. */
    List<Concerned> sweep(ShardImage image, TopicIndex topics) {
        if (termPublished) {
            created.addAll(knownTopics(inherited));
            inherited = ShardImage.EMPTY;
        }
        expected.replaceAll((id, sweeps) -> sweeps - 1);
        expected.entrySet().stream()
                .filter(one -> one.getValue() == 0)
                .forEach(one -> created.add(one.getKey()));
        expected.values().removeIf(sweeps -> sweeps == 0);
        Set<UUID> existing = topics.ids();
        created.addAll(existing);
        created.retainAll(knownTopics(image));
        Set<UUID> gone = new HashSet<>(missing);
        missing = new HashSet<>(created);
        missing.removeAll(existing);
        gone.retainAll(missing);
        return concerned(
                image,
                gone,
                known -> false,
                consumer(group -> !group.isEmpty()).or(known -> known.ifShare().isPresent()));
    }

    private static Predicate<GroupImage> consumer(Predicate<ConsumerGroup> condition) {
        return known -> known.ifConsumer().filter(condition).isPresent();
    }

    private static List<Concerned> concerned(
            ShardImage image,
            Set<UUID> removed,
            Predicate<GroupImage> certainly,
            Predicate<GroupImage> possibly) {
        List<Concerned> concerned = new ArrayList<>();
        for (GroupImage group : image.groups().values()) {
            Set<UUID> gone = removed.isEmpty() ? new HashSet<>() : knownTopics(group);
            gone.retainAll(removed);
            boolean certain = !gone.isEmpty() || certainly.test(group);
            if (certain || possibly.test(group)) {
                concerned.add(new Concerned(group.group().id(), gone, certain));
            }
        }
        return concerned;
    }

    private static Set<UUID> knownTopics(ShardImage image) {
        Set<UUID> topics = new HashSet<>();
        image.groups().values().forEach(group -> topics.addAll(knownTopics(group)));
        return topics;
    }

    private static Set<UUID> knownTopics(GroupImage group) {
        Set<UUID> topics = new HashSet<>(group.topics().partitionCounts().keySet());
        for (TopicIdPartition partition : group.partitionsWithOffsets()) {
            topics.add(partition.topicId());
        }
        group.ifShare()
                .ifPresent(
                        share ->
                                share.starts()
                                        .keySet()
                                        .forEach(partition -> topics.add(partition.topicId())));
        return topics;
    }
}
