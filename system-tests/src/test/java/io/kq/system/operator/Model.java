package io.kq.system.operator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** What the operator may expect of one cluster. */
final class Model {

    /** The state of the cluster's mirror of the other cluster. */
    enum Mirror {
        NONE,
        COPYING,
        CUT_OVER
    }

    record Deleted(String name, String id, Contents contents) {}

    record UserAndTopic(String user, String topic) {}

    /** A mirror's copy is here only if it has records that its source never had. */
    final SortedMap<String, Contents> topics = new TreeMap<>();

    /** Those of {@link #topics} that are such copies. */
    final Set<String> readOnly = new TreeSet<>();

    /** The newest is last. */
    final List<Deleted> deleted = new ArrayList<>();

    /** Records that topics outside the model may have: a mirror's copies, or abandoned ones. */
    final Set<String> elsewhere = new HashSet<>();

    /** The allowed operations. The judge adds those that are missing, as it finds them. */
    final Map<UserAndTopic, Set<String>> access = new HashMap<>();

    /** Those that were added to this cluster by command. */
    final List<Acl> acls = new ArrayList<>();

    Mirror mirror = Mirror.NONE;

    /** The differences that the mirror keeps from its last {@code create} or {@code reverse}. */
    Set<String> accepted = Set.of();

    /** For the model of a snapshot: whether the bucket has had a purge since. */
    boolean purgedSince;

    Model snapshot() {
        Model snapshot = new Model();
        topics.forEach((name, contents) -> snapshot.topics.put(name, contents.snapshot()));
        snapshot.readOnly.addAll(readOnly);
        deleted.forEach(one ->
                snapshot.deleted.add(new Deleted(one.name(), one.id(), one.contents().snapshot())));
        snapshot.elsewhere.addAll(elsewhere);
        snapshot.access.putAll(access);
        snapshot.acls.addAll(acls);
        snapshot.mirror = mirror;
        snapshot.accepted = accepted;
        return snapshot;
    }

    Contents topic(String name) {
        return Objects.requireNonNull(topics.get(name), name);
    }

    void remove(String name) {
        topics.remove(name);
        readOnly.remove(name);
        access.keySet().removeIf(key -> key.topic().equals(name));
    }

    List<String> writable() {
        return topics.keySet().stream().filter(name -> !readOnly.contains(name)).toList();
    }

    List<String> writable(Kind kind) {
        return writable().stream().filter(name -> Kind.of(name) == kind).toList();
    }

    /** All that its live and deleted topics have had, and {@link #elsewhere}. */
    Set<String> allValues() {
        Set<String> values = new HashSet<>(elsewhere);
        forEachLiveOrDeleted((name, contents) -> values.addAll(contents.known()));
        return values;
    }

    void forEachLiveOrDeleted(BiConsumer<String, Contents> visitor) {
        topics.forEach(visitor);
        deleted.forEach(one -> visitor.accept(one.name(), one.contents()));
    }
}
