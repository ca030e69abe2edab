package io.kq.system.operator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What one topic must and must not contain. Values are unique in a run. Any other value may be
 * there or not. Any thread.
 */
final class Contents {

    /** An acknowledged record. A consumer may process it from {@code dueMillis} on. */
    record Written(String value, int partition, long offset, long dueMillis) {}

    /** Shared by the states of one topic over time, also across a deletion and a restore. */
    private final Object identity;

    private final Map<String, Written> required = new LinkedHashMap<>();
    private final Set<String> known = new HashSet<>();
    private final Set<String> purged = new HashSet<>();

    Contents() {
        this(new Object());
    }

    private Contents(Object identity) {
        this.identity = identity;
    }

    /** This topic's present state, which later changes leave alone. */
    Contents snapshot() {
        return copyInto(new Contents(identity));
    }

    /** Another topic with the same records. */
    Contents copy() {
        return copyInto(new Contents());
    }

    private synchronized Contents copyInto(Contents other) {
        other.required.putAll(required);
        other.known.addAll(known);
        other.purged.addAll(purged);
        return other;
    }

    boolean isSameTopic(Contents other) {
        return identity.equals(other.identity);
    }

    synchronized void add(Written record) {
        required.put(record.value(), record);
        known.add(record.value());
    }

    /** Notes records that the topic may have although it need not. */
    synchronized void saw(Collection<String> values) {
        known.addAll(values);
    }

    /** In the order of their acknowledgements. */
    synchronized List<Written> required() {
        return List.copyOf(required.values());
    }

    /** All that it has ever had. */
    synchronized Set<String> known() {
        return Set.copyOf(known);
    }

    /** Whether it has had that record, and the bucket may therefore keep it. */
    synchronized boolean mayKeep(String value) {
        return known.contains(value) && !purged.contains(value);
    }

    /** An action has named these records for deletion. */
    synchronized void release(Predicate<Written> named) {
        required.values().removeIf(named);
    }

    synchronized void purge(Set<String> values) {
        required.keySet().removeAll(values);
        purged.addAll(values);
    }

    /**
     * Compares the model with all that the topic returned.
     *
     * @param mayExpire whether retention may have deleted a record
     */
    synchronized List<String> violations(List<Written> read, Predicate<String> mayExpire) {
        List<String> violations = new ArrayList<>();
        Map<String, Written> missing = new LinkedHashMap<>(required);
        Set<String> seen = new HashSet<>();
        for (Written record : read) {
            Written acknowledged = missing.remove(record.value());
            if (purged.contains(record.value())) {
                violations.add("purged, but readable: " + record.value());
            } else if (!seen.add(record.value())) {
                violations.add("stored twice: " + record.value());
            } else if (acknowledged != null && !place(acknowledged).equals(place(record))) {
                violations.add(
                        "acknowledged as "
                                + place(acknowledged)
                                + ", but read as "
                                + place(record));
            }
        }
        missing.values().stream()
                .filter(record -> !mayExpire.test(record.value()))
                .forEach(record -> violations.add("acknowledged, but lost: " + place(record)));
        return violations;
    }

    private static String place(Written record) {
        return record.value() + " at " + record.partition() + "/" + record.offset();
    }
}
