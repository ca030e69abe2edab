package io.kq.mirror.sync;

import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.mirror.local.LocalCluster;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorPartition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * This cluster, as one thread of a mirror reads and changes it. Blocking; methods may throw a
 * {@link RejectedException}.
 */
public record Target(
        LocalCluster local, Leaders leaders, String mirror, Cancellation cancellation) {

    /** So many fit into one batch of the metadata log. */
    private static final int NOTES_PER_CHANGE = 200;

    public MetadataImage image() {
        return local.image();
    }

    public MirrorLink link() {
        return image().mirrors().require(mirror);
    }

    public List<TopicImage> topics() {
        return image().topicsOf(mirror);
    }

    /**
     * The mirror's topics with these names; all if there are none.
     *
     * @throws RejectedException TOPIC_NOT_FOUND
     */
    public List<TopicImage> topics(List<String> names) {
        Set<String> missing = new TreeSet<>(names);
        List<TopicImage> found =
                topics().stream()
                        .filter(topic -> names.isEmpty() || missing.remove(topic.name()))
                        .toList();
        if (!missing.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "Mirror '" + mirror + "' has no topic '" + missing.iterator().next() + "'.");
        }
        return found;
    }

    /** Those of {@link #topics(List)} that have not had their cutover. */
    public List<TopicImage> readOnlyTopics(List<String> names) {
        return topics(names).stream().filter(TopicImage::isReadOnly).toList();
    }

    public static List<TopicPartition> partitionsOf(List<TopicImage> topics) {
        return topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, topic.partitions().size())
                                .mapToObj(index -> new TopicPartition(topic.name(), index)))
                .toList();
    }

    /** What their leaders report, who know every change made so far. */
    public List<MirrorPartition> describe(List<TopicImage> topics) {
        return await(leaders.describeAll(topics, image().index()));
    }

    public <R> R submit(MetadataOperation<R> operation) {
        return local.submit(operation);
    }

    public <V> Optional<V> read(MirrorNotes.Key<V> key) {
        return image().mirrors().note(mirror, key);
    }

    public boolean has(MirrorNotes.Key<?> key) {
        return read(key).isPresent();
    }

    public void note(Collection<MirrorNotes.Key<Boolean>> flags) {
        put(flags.stream().map(flag -> flag.note(mirror, true)).toList());
    }

    public void forget(Collection<? extends MirrorNotes.Key<?>> keys) {
        put(keys.stream().map(key -> key.removal(mirror)).toList());
    }

    /** The stored keys of one kind. */
    public Set<String> noted(MirrorNote.Kind kind) {
        return new TreeSet<>(image().mirrors().noted(mirror, kind));
    }

    /** Takes keys that {@link #noted} has returned. */
    public void forget(MirrorNote.Kind kind, Collection<String> keys) {
        put(keys.stream().map(key -> MirrorNote.removal(mirror, kind, key)).toList());
    }

    public void put(List<MirrorNote> notes) {
        for (int from = 0; from < notes.size(); from += NOTES_PER_CHANGE) {
            submit(
                    new MirrorOperation.PutNotes(
                            notes.subList(from, Math.min(notes.size(), from + NOTES_PER_CHANGE))));
        }
    }

    public <T> T await(Future<T> future) {
        return cancellation.await(future);
    }

    /** New clients of the source, which the caller closes. */
    public RemoteCluster openSource() {
        return local.openSource(mirror);
    }

    public long nanoTime() {
        return local.clock().nanoTime();
    }

    /** Whether the cluster may store accepted differences and the origins of entries. */
    public boolean storesAccessDecisions() {
        return image().cluster().supports(Capability.MIRROR_ACCESS_DECISIONS);
    }

    /** Whether the cluster has {@link Capability#MIRROR_SAFEGUARDS} and the rest of its level. */
    public boolean isUpgraded() {
        return image().cluster().supports(Capability.MIRROR_SAFEGUARDS);
    }

    boolean isNotedByAnotherMirror(MirrorNotes.Key<?> key) {
        var mirrors = image().mirrors();
        return mirrors.links().keySet().stream()
                .filter(name -> !name.equals(mirror()))
                .anyMatch(name -> mirrors.note(name, key).isPresent());
    }
}
