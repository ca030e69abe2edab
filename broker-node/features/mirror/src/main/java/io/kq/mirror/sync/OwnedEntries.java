package io.kq.mirror.sync;

import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Entries of one kind that both clusters can have, such as ACLs. The mirror changes and deletes
 * only those that it has noted: the ones that it has created, found equal to the source's, or taken
 * over in a reverse.
 *
 * @param note the flag that marks an entry as following the source
 * @param name starts a sentence about an entry
 * @param write an empty value deletes the entry
 */
record OwnedEntries<K, V>(
        Round round,
        Map<K, V> source,
        Map<K, V> local,
        Function<K, MirrorNotes.Key<Boolean>> note,
        Function<K, String> name,
        BiConsumer<K, Optional<V>> write) {

    /** For entries that have no value. */
    static <K extends Comparable<K>> Map<K, Boolean> present(Stream<K> keys) {
        Map<K, Boolean> present = new TreeMap<>();
        keys.forEach(key -> present.put(key, true));
        return present;
    }

    /** Returns whether no change was rejected. */
    boolean sync(Predicate<K> takenOver) {
        adopt(takenOver);
        boolean copied = copy(key -> true);
        return prune(key -> true) && copied;
    }

    /** Notes the entries that follow the source from now on, although they are older. */
    void adopt(Predicate<K> takenOver) {
        List<MirrorNotes.Key<Boolean>> adopted = new ArrayList<>();
        local.forEach(
                (key, value) -> {
                    if (isOwned(key)) {
                        return;
                    }
                    if (value.equals(source.get(key))) {
                        adopted.add(note.apply(key));
                    } else if (takenOver.test(key) && !isShared(key)) {
                        adopted.add(note.apply(key));
                        round.report()
                                .warn(
                                        name.apply(key)
                                                + (source.containsKey(key)
                                                        ? " gets the source's value."
                                                        : " is deleted here, because the source"
                                                                + " lacks it."));
                    }
                });
        if (round.mode() == Round.Mode.APPLY) {
            round.target().note(adopted);
        }
    }

    /** Creates and updates entries. Returns whether none was rejected. */
    boolean copy(Predicate<K> which) {
        List<K> due = new ArrayList<>();
        source.forEach(
                (key, value) -> {
                    if (!which.test(key) || value.equals(local.get(key))) {
                        return;
                    }
                    if (!local.containsKey(key) || (isOwned(key) && !isShared(key))) {
                        due.add(key);
                    } else {
                        round.report().warn(name.apply(key) + " differs here from the source's.");
                    }
                });
        if (round.mode() == Round.Mode.APPLY) {
            round.target().note(due.stream().map(note).toList());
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
        boolean all = true;
        for (K key : local.keySet()) {
            if (which.test(key) && !source.containsKey(key) && isOwned(key)) {
                all &= round.change(name.apply(key), () -> release(key));
            }
        }
        return all;
    }

    private void release(K key) {
        if (!isShared(key)) {
            write.accept(key, Optional.empty());
        }
        round.target().forget(List.of(note.apply(key)));
    }

    private boolean isOwned(K key) {
        return isNotedBy(round.link(), key);
    }

    /** Whether it also follows another cluster, with whose mirror this one would take turns. */
    private boolean isShared(K key) {
        return round.target().image().mirrors().links().values().stream()
                .filter(
                        other ->
                                !other.isFinished()
                                        && !other.sourceClusterId()
                                                .equals(round.link().sourceClusterId()))
                .anyMatch(other -> isNotedBy(other, key));
    }

    private boolean isNotedBy(MirrorLink link, K key) {
        return round.target().image().mirrors().note(link.name(), note.apply(key)).isPresent();
    }
}
