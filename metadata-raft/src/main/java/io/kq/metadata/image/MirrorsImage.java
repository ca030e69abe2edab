package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of the mirrors, which copy topics from other clusters. The state of each mirrored topic
 * is in its {@link TopicImage}.
 *
 * @param links the mirrors by name
 * @param notes key-value facts that a mirror must remember across controller failovers, keyed by
 *     {@code mirror/kind/key}
 */
public record MirrorsImage(
        PSortedMap<String, MirrorLink> links, PSortedMap<String, MirrorNote> notes) {

    public static final MirrorsImage EMPTY = new MirrorsImage(TreePMap.empty(), TreePMap.empty());

    public Optional<MirrorLink> link(String name) {
        return Optional.ofNullable(links.get(name));
    }

    /** Returns the mirror, or throws RESOURCE_NOT_FOUND. */
    public MirrorLink require(String name) {
        return link(name)
                .orElseThrow(() ->
                        new RejectedException(
                                        ErrorCode.RESOURCE_NOT_FOUND,
                                        "Mirror '" + name + "' does not exist.")
                                .with("mirror", name));
    }

    public Optional<String> note(String mirror, MirrorNote.Kind kind, String key) {
        return Optional.ofNullable(notes.get(path(mirror, kind, key))).map(MirrorNote::value);
    }

    public <V> Optional<V> note(String mirror, MirrorNotes.Key<V> key) {
        return note(mirror, key.kind(), key.text()).map(key::parse);
    }

    /** The keys of a mirror's notes of one kind. */
    public List<String> noted(String mirror, MirrorNote.Kind kind) {
        return under(mirror + "/" + kind).values().stream().map(MirrorNote::key).toList();
    }

    private static String path(String mirror, MirrorNote.Kind kind, String key) {
        return mirror + "/" + kind + "/" + key;
    }

    /**
     * Returns the notes whose path starts with this one and a slash. '0' is the character after
     * '/'.
     */
    private Map<String, MirrorNote> under(String path) {
        return notes.subMap(path + "/", path + "0");
    }

    MirrorsImage with(MirrorFact fact) {
        if (fact instanceof MirrorLink link) {
            return link.state() == MirrorLink.State.DELETED
                    ? new MirrorsImage(
                            links.minus(link.name()), notes.minusAll(under(link.name()).keySet()))
                    : new MirrorsImage(links.plus(link.name(), link), notes);
        }
        MirrorNote note = (MirrorNote) fact;
        String path = path(note.mirror(), note.kind(), note.key());
        return new MirrorsImage(
                links, note.value().isEmpty() ? notes.minus(path) : notes.plus(path, note));
    }

    Stream<MetadataRecord> toRecords(Collection<TopicImage> topics) {
        return Stream.<MirrorFact>concat(
                        Stream.concat(links.values().stream(), notes.values().stream()),
                        topics.stream().flatMap(topic -> topic.mirror().stream()))
                .map(MetadataRecord.MirrorChanged::new);
    }
}
