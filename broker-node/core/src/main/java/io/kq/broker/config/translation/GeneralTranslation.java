package io.kq.broker.config.translation;

import static java.util.Map.entry;

import io.kq.runtime.text.Property;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Translates the settings that have nothing to do with security, line by line. */
final class GeneralTranslation {

    /** Another name for a setting, and the unit that Kafka's name implies. */
    private record Renamed(String key, String unit) {}

    private static final Map<String, Renamed> RENAMED =
            Map.ofEntries(
                    renamed("broker.id", "node.id", ""),
                    renamed("broker.rack", "rack.id", ""),
                    renamed("log.retention.hours", "log.retention", "h"),
                    renamed("log.retention.minutes", "log.retention", "m"),
                    renamed("log.retention.ms", "log.retention", "ms"),
                    renamed("offsets.retention.minutes", "offsets.retention", "m"),
                    renamed("message.max.bytes", "max.message.bytes", ""),
                    renamed("replica.lag.time.max.ms", "replica.lag.time.max", "ms"),
                    renamed("broker.session.timeout.ms", "broker.session.timeout", "ms"),
                    renamed("broker.heartbeat.interval.ms", "broker.heartbeat.interval", "ms"),
                    renamed(
                            "controller.quorum.election.timeout.ms",
                            "metadata.election.timeout",
                            "ms"));

    /** Where several settings mean the same, those that take precedence over a key. */
    private static final Map<String, List<String>> OVERRIDDEN_BY =
            Map.of(
                    "log.retention.hours", List.of("log.retention.ms", "log.retention.minutes"),
                    "log.retention.minutes", List.of("log.retention.ms"),
                    "log.roll.hours", List.of("log.roll.ms"),
                    "log.dir", List.of("log.dirs"),
                    "broker.id", List.of("node.id"));

    /** The keys of {@link #special} that a node does not have. */
    private static final Set<String> SPECIAL =
            Set.of(
                    "log.dirs",
                    "log.dir",
                    "group.coordinator.rebalance.protocols",
                    "replica.selector.class");

    private final KafkaFile file;
    private final Draft draft;

    GeneralTranslation(KafkaFile file, Draft draft) {
        this.file = file;
        this.draft = draft;
    }

    private static Map.Entry<String, Renamed> renamed(String kafkas, String key, String unit) {
        return entry(kafkas, new Renamed(key, unit));
    }

    static boolean translates(String key) {
        return RENAMED.containsKey(key) || SPECIAL.contains(key);
    }

    /** On its own, each role means the same to kq. */
    static boolean hasCombinedRoles(KafkaFile file) {
        String roles = file.value("process.roles").toLowerCase(Locale.ROOT);
        return roles.contains("controller") && roles.contains("broker");
    }

    /** Leaves the line out of the draft if it is not one of these settings. */
    void translate(Property line) {
        for (String stronger : OVERRIDDEN_BY.getOrDefault(line.key(), List.of())) {
            if (!file.value(stronger).isEmpty()) {
                draft.note(line, stronger + " overrides it");
                return;
            }
        }
        Renamed renamed = RENAMED.get(line.key());
        if (renamed == null) {
            special(line, KafkaFile.value(line));
        } else if (renamed.key().equals("log.retention") && KafkaFile.value(line).isEmpty()) {
            draft.note(line, "it is empty");
        } else {
            draft.set(line, renamed.key(), withUnit(KafkaFile.value(line), renamed.unit()));
        }
    }

    /** Any negative time is unlimited to Kafka. */
    private static String withUnit(String value, String unit) {
        if (unit.isEmpty() || !value.matches("-?\\d+")) {
            return value;
        }
        return value.startsWith("-") ? "-1" : value + unit;
    }

    private void special(Property line, String value) {
        switch (line.key()) {
            case "process.roles" -> {
                if (hasCombinedRoles(file)) {
                    draft.note(
                            line,
                            "a node is a broker, and also a voter if metadata.peers lists it");
                    draft.set(line, line.key(), "auto");
                }
            }
            case "log.dirs", "log.dir" -> {
                draft.note(
                        line,
                        "kq cannot open Kafka's data: the directories must be empty"
                                + " (docs/deploy/migration.md)");
                draft.set(line, "data.dirs", value);
            }
            case "group.coordinator.rebalance.protocols" ->
                    draft.set(
                            line,
                            "group.consumer.enabled",
                            String.valueOf(value.toLowerCase(Locale.ROOT).contains("consumer")));
            case "replica.selector.class" -> replicaSelector(line, value);
            default -> {}
        }
    }

    private void replicaSelector(Property line, String className) {
        switch (className) {
            case "org.apache.kafka.common.replica.RackAwareReplicaSelector" ->
                    draft.set(line, "replica.selector", "rack");
            case "" -> draft.set(line, "replica.selector", "leader");
            default -> draft.note(line, "kq loads no plug-ins; replica.selector is rack or leader");
        }
    }
}
