package io.kq.mirror.sync;

import io.kq.protocol.mirror.MirrorNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Entries of one kind that both clusters can have, such as ACLs. The mirror changes and deletes
 * only those that it has created, which it notes first.
 *
 * @param name starts a sentence about an entry, and is the key of its note
 * @param write an empty value deletes the entry
 */
record OwnedEntries<K, V>(
        Round round,
        MirrorNote.Kind kind,
        Map<K, V> source,
        Map<K, V> local,
        Function<K, String> name,
        BiConsumer<K, Optional<V>> write) {

    void sync() {
        copy(key -> true);
        prune(key -> true);
    }

    /** Creates and updates entries. Returns whether none was rejected. */
    boolean copy(Predicate<K> which) {
        Set<String> owned = round.target().noted(kind);
        List<K> due = new ArrayList<>();
        source.forEach(
                (key, value) -> {
                    if (!which.test(key) || value.equals(local.get(key))) {
                        return;
                    }
                    if (local.containsKey(key) && !owned.contains(name.apply(key))) {
                        round.report()
                                .warn(name.apply(key) + " was set differently here, and is kept.");
                    } else {
                        due.add(key);
                    }
                });
        if (round.mode() == Round.Mode.APPLY) {
            round.target().note(kind, due.stream().map(name).toList());
        }
        boolean all = true;
        for (K key : due) {
            all &=
                    round.change(
                            name.apply(key),
                            () -> write.accept(key, Optional.ofNullable(source.get(key))));
        }
        return all;
    }

    /** Deletes the entries that the source no longer has. Returns whether none was rejected. */
    boolean prune(Predicate<K> which) {
        Set<String> owned = round.target().noted(kind);
        boolean all = true;
        for (K key : local.keySet()) {
            if (which.test(key) && !source.containsKey(key) && owned.contains(name.apply(key))) {
                all &=
                        round.change(
                                name.apply(key),
                                () -> {
                                    write.accept(key, Optional.empty());
                                    round.target().forget(kind, List.of(name.apply(key)));
                                });
            }
        }
        return all;
    }
}
