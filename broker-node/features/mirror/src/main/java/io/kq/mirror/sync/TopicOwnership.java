package io.kq.mirror.sync;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceCluster;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whose this cluster's topics are, as one mirror sees them. The copies of another mirror of the
 * same source are in neither set, because the same rules are right for them. Pure.
 *
 * @param copies the mirror's read-only topics, and those that it is about to create or adopt
 * @param own the topics whose access the mirror must not change
 * @param moved the own ones that have had a cutover
 * @param unfiltered whether the source's patterns may apply to topics that do not exist yet
 */
record TopicOwnership(
        NavigableSet<String> copies,
        NavigableSet<String> own,
        Set<String> moved,
        boolean unfiltered) {

    static TopicOwnership of(Round round, MetadataImage image) {
        MirrorLink link = round.link();
        NavigableSet<String> copies = readOnlyTopics(link, image);
        for (SourceCluster.Topic topic : new TopicSync(round.whole()).selected()) {
            Optional<TopicImage> local = image.topic(topic.name());
            if (local.isEmpty() || (round.intent().reverse() && !local.get().isReadOnly())) {
                copies.add(topic.name());
            }
        }

        // A promoted topic's applications may delete it and create it again.
        Set<String> moved =
                new TreeSet<>(image.mirrors().noted(link.name(), MirrorNote.Kind.CUTOVER));
        NavigableSet<String> own = new TreeSet<>(moved);
        for (TopicImage topic : image.topics().values()) {
            if (!topic.internal() && !followsSameSource(topic, link, image)) {
                own.add(topic.name());
                if (topic.mirror().isPresent() && !topic.isReadOnly()) {
                    moved.add(topic.name());
                }
            }
        }
        own.removeAll(copies);

        Set<String> accepted = round.intent().accepted();
        boolean acceptsAll = accepted.contains(Deviation.SCOPE.label());
        own.removeIf(name ->
                accepted.contains(Deviation.SCOPE.label(name))
                        || (acceptsAll && !moved.contains(name)));
        return new TopicOwnership(
                copies,
                own,
                moved,
                acceptsAll || Names.topics(link.selection()).includesAllWithPrefix(""));
    }

    /** When a mirror is deleted with its copies, every other topic is to keep its access. */
    static TopicOwnership atDeletion(MirrorLink link, MetadataImage image) {
        NavigableSet<String> copies = readOnlyTopics(link, image);
        NavigableSet<String> own =
                new TreeSet<>(image.mirrors().noted(link.name(), MirrorNote.Kind.CUTOVER));
        image.topics().values().stream()
                .filter(topic -> !topic.internal())
                .forEach(topic -> own.add(topic.name()));
        own.removeAll(copies);
        return new TopicOwnership(copies, own, Set.of(), true);
    }

    /** Without the topics that have the source's rules by right, since they came from there. */
    TopicOwnership withoutMoved() {
        NavigableSet<String> createdHere = new TreeSet<>(own);
        createdHere.removeAll(moved);
        return new TopicOwnership(copies, createdHere, Set.of(), unfiltered);
    }

    private static NavigableSet<String> readOnlyTopics(MirrorLink link, MetadataImage image) {
        List<TopicImage> topics = image.topicsOf(link.name());
        return new TreeSet<>(
                topics.stream().filter(TopicImage::isReadOnly).map(TopicImage::name).toList());
    }

    private static boolean followsSameSource(
            TopicImage topic, MirrorLink link, MetadataImage image) {
        if (!topic.isReadOnly()) {
            return false;
        }
        MirrorLink other = image.mirrors().require(topic.mirror().orElseThrow().mirror());
        return link.sharesAccessWith(other);
    }
}
