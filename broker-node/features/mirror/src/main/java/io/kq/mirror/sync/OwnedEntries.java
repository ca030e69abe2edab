package io.kq.mirror.sync;

import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNotes.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Syncs the entries of one type. The mirror changes and deletes only those that it has noted: the
 * ones that it has created, found equal to the source's, or taken over in a reverse. Every change
 * passes {@link #withoutConflicts}. One thread.
 */
final class OwnedEntries<K, V> {
    private final Round round;
    private final EntryType<K, V> type;
    private final Map<K, V> source;
    private final Map<K, V> local;

    /** A preview stores no notes. */
    private final Set<K> adopted = new HashSet<>();

    private final Set<K> waiting = new LinkedHashSet<>();

    OwnedEntries(Round round, EntryType<K, V> type, Map<K, V> source, Map<K, V> local) {
        this.round = round;
        this.type = type;
        this.source = source;
        this.local = local;
    }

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

    /** The changes that were due, and had a conflict. */
    Set<K> waiting() {
        return waiting;
    }

    /** Notes the entries that follow the source from now on, although they are older. */
    void adopt(Predicate<K> takenOver) {
        local.forEach((key, value) -> {
            boolean equal = value.equals(source.get(key));
            if (isOwned(key) || !(equal || (takenOver.test(key) && !isShared(key)))) {
                return;
            }
            if (type.included().test(key) && type.conflict().apply(key).isEmpty()) {
                adopted.add(key);
                if (!equal) {
                    warnOfTakeover(key);
                }
            }
        });
        note(adopted, Origin.ADOPTED);
    }

    private void warnOfTakeover(K key) {
        round.report()
                .warn(
                        type.name().apply(key)
                                + (source.containsKey(key)
                                        ? " gets the source's value."
                                        : " is deleted here, because the source lacks it."));
    }

    /** Creates and updates entries. Returns whether none was rejected. */
    boolean copy(Predicate<K> which) {
        List<K> wanted = new ArrayList<>();
        source.forEach((key, value) -> {
            if (!which.test(key) || value.equals(local.get(key))) {
                return;
            }
            if (local.containsKey(key)
                    ? isOwned(key) && !isShared(key)
                    : type.included().test(key)) {
                wanted.add(key);
            } else if (type.included().test(key)) {
                round.report().warn(type.name().apply(key) + " differs here from the source's.");
            }
        });
        List<K> due = withoutConflicts(wanted);
        forgetDeletedHere(which, Set.copyOf(due));
        note(due.stream().filter(key -> !local.containsKey(key)).toList(), Origin.CREATED);

        boolean all = true;
        for (K key : due) {
            Optional<V> value = Optional.ofNullable(source.get(key));
            all &= change(key, value, () -> type.write().accept(key, value));
        }
        return all;
    }

    /** If the operator creates such an entry again, it is this cluster's own. */
    private void forgetDeletedHere(Predicate<K> which, Set<K> due) {
        if (round.mode() == Round.Mode.APPLY) {
            round.target()
                    .forget(
                            source.keySet().stream()
                                    .filter(key -> !local.containsKey(key) && !due.contains(key))
                                    .filter(which.and(this::isOwned))
                                    .map(type.note())
                                    .toList());
        }
    }

    /** Deletes the entries that the source no longer has. Returns whether none was rejected. */
    boolean prune(Predicate<K> which) {
        List<K> revoked =
                local.keySet().stream()
                        .filter(key -> which.test(key) && !source.containsKey(key) && isOwned(key))
                        .toList();
        boolean all = true;
        for (K key : withoutConflicts(revoked)) {
            all &=
                    isShared(key)
                            ? round.change(type.name().apply(key), () -> forget(key))
                            : change(key, Optional.empty(), () -> delete(key));
        }
        return all;
    }

    private void delete(K key) {
        type.write().accept(key, Optional.empty());
        forget(key);
    }

    private void forget(K key) {
        round.target().forget(List.of(type.note().apply(key)));
    }

    private boolean change(K key, Optional<V> value, Runnable apply) {
        if (round.mode() == Round.Mode.PREVIEW) {
            round.draft().add(type.preview().apply(key, value));
        }
        return round.change(type.name().apply(key), apply);
    }

    /** Leaves out the changes that must wait, and warns of them. */
    private List<K> withoutConflicts(List<K> keys) {
        List<K> free = new ArrayList<>();
        List<K> blocked = new ArrayList<>();
        keys.forEach(key -> (type.conflict().apply(key).isEmpty() ? free : blocked).add(key));
        waiting.addAll(blocked);
        if (!blocked.isEmpty()) {
            K first = blocked.get(0);
            Conflict conflict = type.conflict().apply(first).orElseThrow();
            round.report()
                    .warn(
                            type.name().apply(first)
                                    + (source.containsKey(first)
                                            ? " is not copied"
                                            : " stays although the source lacks it")
                                    + ", because it applies to "
                                    + conflict.what()
                                    + "."
                                    + (blocked.size() > 1
                                            ? " So do " + (blocked.size() - 1) + " more."
                                            : ""));
        }
        return free;
    }

    private void note(Collection<K> keys, Origin origin) {
        Target target = round.target();
        if (round.mode() == Round.Mode.APPLY) {
            Origin stored = target.storesAccessDecisions() ? origin : Origin.UNKNOWN;
            target.put(
                    keys.stream()
                            .map(key -> type.note().apply(key).note(target.mirror(), stored))
                            .toList());
        }
    }

    boolean isOwned(K key) {
        return adopted.contains(key) || isNotedBy(round.link(), key);
    }

    /** Whether it also follows another cluster, with whose mirror this one would take turns. */
    private boolean isShared(K key) {
        return round.target().image().mirrors().links().values().stream()
                .filter(other ->
                        !other.isFinished()
                                && !other.sourceClusterId().equals(round.link().sourceClusterId()))
                .anyMatch(other -> isNotedBy(other, key));
    }

    private boolean isNotedBy(MirrorLink link, K key) {
        return round.target()
                .image()
                .mirrors()
                .note(link.name(), type.note().apply(key))
                .isPresent();
    }
}
