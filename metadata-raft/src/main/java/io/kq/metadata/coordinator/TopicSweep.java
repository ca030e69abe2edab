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
 * Finds the groups that must be updated because topics were created, expanded or deleted. A
 * periodic scan of all groups, the sweep, also finds changes that the coordinator missed. An
 * instance lasts for one Raft term of the shard. Loop thread only.
 *
 * <p>Topic ids reach the shard from other nodes, whose metadata can be far ahead of this node's, so
 * an unknown topic may be new and not deleted. A missing topic counts as deleted only if this
 * node's metadata is known to include its creation. That is so if the node has seen the topic. It
 * is also so if the shard had the id before this term and the metadata shows this term, because the
 * controller recorded the term after the topic.
 */
final class TopicSweep {

    /**
     * How many sweeps a topic that is being restored may stay missing. That is far longer than a
     * restore request takes.
     */
    private static final int EXPECTED_SWEEPS = 4;

    private final long term;

    /**
     * The shard's image at the start of the term. It is emptied once its topics are added to {@link
     * #created}.
     */
    private ShardImage inherited;

    /** Topics whose creation this node's metadata includes. */
    private final Set<UUID> created = new HashSet<>();

    /**
     * The topics that the last sweep did not find. Deleting offsets cannot be undone, so a topic
     * must be missing in two consecutive sweeps.
     */
    private Set<UUID> missing = Set.of();

    /**
     * The topics that are being restored, each with the number of sweeps left until it is added to
     * {@link #created}.
     */
    private final Map<UUID, Integer> expected = new HashMap<>();

    private boolean termPublished;

    /**
     * @param inherited the shard's image before any batch of {@code term}
     */
    TopicSweep(long term, ShardImage inherited) {
        this.term = term;
        this.inherited = inherited;
    }

    long term() {
        return term;
    }

    /**
     * Records that this node's metadata now shows this term, so all later sweeps use metadata that
     * is at least that new.
     */
    void onTermPublished() {
        termPublished = true;
    }

    /**
     * Remembers deleted topics for later sweeps, because a commit that was in progress during the
     * deletion can still add offsets for them.
     */
    void onDeleted(Set<UUID> topicIds) {
        created.addAll(topicIds);
    }

    /**
     * Announces a topic that is being restored. Its offsets are written before it exists, so sweeps
     * keep them for a while, and delete them if the restore has failed.
     */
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
    record AffectedGroup(String groupId, Set<UUID> gone, boolean certain) {
        AffectedGroup {
            gone = Set.copyOf(gone);
        }

        AffectedGroup and(AffectedGroup other) {
            Set<UUID> both = new HashSet<>(gone);
            both.addAll(other.gone);
            return new AffectedGroup(groupId, both, certain || other.certain);
        }
    }

    /**
     * Selects the groups to review after {@code changed} topics were created or expanded, and
     * {@code removed} ones deleted. No pattern is matched here.
     */
    static List<AffectedGroup> changed(ShardImage image, TopicIndex changed, Set<UUID> removed) {
        return affected(
                image,
                removed,
                consumer(group -> !Collections.disjoint(group.partitionCounts().keySet(), removed)),
                // A streams group also depends on changelog topics, to which nobody subscribes.
                consumer(group -> !group.isEmpty() && group.streams().isPresent())
                        .or(known ->
                                !changed.byName().isEmpty() && maySubscribeTo(known, changed)));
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
                        .anyMatch(one ->
                                !one.topicPattern().isEmpty()
                                        || one.topicNames().stream().anyMatch(isChanged));
    }

    /** Selects the groups to review after a change of ACLs. */
    static List<AffectedGroup> aclsChanged(ShardImage image) {
        return affected(image, Set.of(), consumer(ConsumerGroup::dependsOnAcls), known -> false);
    }

    /** Selects the groups for the periodic review, which finds changes that were missed. */
    List<AffectedGroup> sweep(ShardImage image, TopicIndex topics) {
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
        return affected(
                image,
                gone,
                known -> false,
                consumer(group -> !group.isEmpty()).or(known -> known.ifShare().isPresent()));
    }

    private static Predicate<GroupImage> consumer(Predicate<ConsumerGroup> condition) {
        return known -> known.ifConsumer().filter(condition).isPresent();
    }

    private static List<AffectedGroup> affected(
            ShardImage image,
            Set<UUID> removed,
            Predicate<GroupImage> certainly,
            Predicate<GroupImage> possibly) {
        List<AffectedGroup> affected = new ArrayList<>();
        for (GroupImage group : image.groups().values()) {
            Set<UUID> gone = removed.isEmpty() ? new HashSet<>() : knownTopics(group);
            gone.retainAll(removed);
            boolean certain = !gone.isEmpty() || certainly.test(group);
            if (certain || possibly.test(group)) {
                affected.add(new AffectedGroup(group.group().id(), gone, certain));
            }
        }
        return affected;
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
                .ifPresent(share ->
                        share.starts()
                                .keySet()
                                .forEach(partition -> topics.add(partition.topicId())));
        return topics;
    }
}
