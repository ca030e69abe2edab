package io.kq.mirror.control;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * What applications should see on the cluster that they use: the last value that was written for
 * each key, such as {@code password alice}. It knows nothing of mirrors, and uses none of kq's
 * code.
 */
final class ApplicationModel {
    static final String ABSENT = "";

    private static final String RETENTION = "retention.ms ";

    private final Map<String, String> facts = new TreeMap<>();

    /** The values that each key has had since the standby last had them all. */
    private final Map<String, Set<String>> superseded = new HashMap<>();

    private final Map<Integer, String> issuedSchemas = new HashMap<>();
    private final Set<Integer> lostSchemas = new HashSet<>();

    /** What the last failover has lost, and its source still has. */
    private final Set<Integer> lateSchemas = new HashSet<>();

    /** By topic, the retention at the last failover, until an administrator sets another. */
    private final Map<String, Long> promisedMillis = new HashMap<>();

    /** The records, such as {@code word#7}, that the standby may only have with their schemas. */
    private final List<String> framedRecords = new ArrayList<>();

    String get(String key) {
        return facts.getOrDefault(key, ABSENT);
    }

    void put(String key, String value) {
        superseded.computeIfAbsent(key, first -> new HashSet<>()).add(get(key));
        facts.put(key, value);
        facts.remove(key, ABSENT);
        promisedMillis.keySet().removeIf(topic -> key.equals(RETENTION + topic));
    }

    void onSchemaIssued(int id, String text) {
        assertThat(issuedSchemas.put(id, text)).as("the earlier schema of id %d", id).isNull();
    }

    void check(String where, Map<String, String> seen, IntFunction<String> schemas) {
        for (String key : keys(seen)) {
            require(where, key, seen.getOrDefault(key, ABSENT), get(key));
        }
        issuedSchemas.forEach((id, text) -> {
            if (!lostSchemas.contains(id)) {
                require(where, "schema " + id, schemas.apply(id), text);
            }
        });
    }

    void onRecordWritten(String record) {
        if (record.contains("#")) {
            framedRecords.add(record);
        }
    }

    /** A failover may lose a record, but not the schema of one that it keeps. */
    void checkDecodable(Predicate<String> isKept, IntFunction<String> schemas) {
        for (String record : framedRecords) {
            int id = Integer.parseInt(record.substring(record.indexOf('#') + 1));
            if (isKept.test(record)) {
                require(
                        "after a failover",
                        "the schema of " + record,
                        schemas.apply(id),
                        requireNonNull(issuedSchemas.get(id)));
            }
        }
    }

    void onApplicationsMoved() {
        framedRecords.clear();
    }

    void onStandbyCurrent() {
        superseded.clear();
    }

    /** A failover may lose recent changes, and nothing else. */
    void onFailover(Map<String, String> seen, IntFunction<String> schemas) {
        Map<String, String> before = Map.copyOf(facts);
        for (String key : keys(seen)) {
            String value = seen.getOrDefault(key, ABSENT);
            if (!superseded.getOrDefault(key, Set.of()).contains(value)) {
                require("after a failover", key, value, get(key));
            }
            put(key, value);
        }
        before.forEach((key, value) -> {
            if (key.startsWith(RETENTION)) {
                promisedMillis.put(key.substring(RETENTION.length()), Long.valueOf(value));
            }
        });
        lateSchemas.clear();
        for (int id : issuedSchemas.keySet()) {
            if (schemas.apply(id).equals(ABSENT) && lostSchemas.add(id)) {
                lateSchemas.add(id);
            }
        }
    }

    /** A failover may lose a config, but no record that the config has kept. */
    void checkRetention(ToLongFunction<String> deletesAfterMillis) {
        promisedMillis.forEach((topic, millis) ->
                assertThat(deletesAfterMillis.applyAsLong(topic))
                        .as("the age at which %s deletes records after a failover", topic)
                        .isGreaterThanOrEqualTo(millis));
    }

    void onFormerSourceReturned() {
        lostSchemas.removeAll(lateSchemas);
    }

    /** Whether a user would gain access to a topic from an ACL that allows it. */
    boolean wouldGain(String user, String topic) {
        List<String> names = new ArrayList<>(List.of("User:" + user, "User:*"));
        if (facts.containsKey("member " + user)) {
            names.add("Group:staff");
        }
        return names.stream()
                .noneMatch(name ->
                        facts.containsKey("acl ALLOW " + name + " READ " + topic)
                                || facts.containsKey("acl DENY " + name + " READ " + topic));
    }

    private Set<String> keys(Map<String, String> seen) {
        Set<String> keys = new TreeSet<>(facts.keySet());
        keys.addAll(seen.keySet());
        return keys;
    }

    private static void require(String where, String key, String seen, String expected) {
        if (!seen.equals(expected)) {
            throw new AssertionError(
                    where + ", " + key + " is '" + seen + "', not '" + expected + "'");
        }
    }
}
