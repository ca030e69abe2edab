package io.kq.mirror.sync;

import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A kind of entry that both clusters can have, such as an ACL. An empty value deletes an entry.
 *
 * @param note marks an entry as following the source
 * @param name starts a sentence about an entry
 * @param included see {@link MirrorScope}
 * @param conflict likewise
 * @param preview the effect of {@code write} on access, for a {@link DraftImage}
 */
record EntryType<K, V>(
        Function<K, MirrorNotes.Key<MirrorNotes.Origin>> note,
        Function<K, String> name,
        Predicate<K> included,
        Function<K, Optional<Conflict>> conflict,
        BiConsumer<K, Optional<V>> write,
        BiFunction<K, Optional<V>, List<MetadataRecord>> preview) {

    /** For entries that no comparison of a preview reads. */
    EntryType(
            Function<K, MirrorNotes.Key<MirrorNotes.Origin>> note,
            Function<K, String> name,
            Predicate<K> included,
            Function<K, Optional<Conflict>> conflict,
            BiConsumer<K, Optional<V>> write) {
        this(note, name, included, conflict, write, (key, value) -> List.of());
    }

    EntryType<K, V> including(Predicate<K> other) {
        return new EntryType<>(note, name, other, conflict, write, preview);
    }

    EntryType<K, V> withConflicts(Function<K, Optional<Conflict>> other) {
        return new EntryType<>(note, name, included, other, write, preview);
    }
}
