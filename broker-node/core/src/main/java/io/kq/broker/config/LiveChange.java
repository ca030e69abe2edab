package io.kq.broker.config;

import io.kq.broker.config.translation.KafkaTranslation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import io.kq.runtime.text.Property;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Whether a setting may be changed while nodes run, and to what. Pure. */
public final class LiveChange {

    private LiveChange() {}

    /**
     * Checks one change.
     *
     * @param value empty: what the node was started with shall count again
     * @throws RejectedException UNKNOWN_CONFIG (metadata suggestion); INVALID_CONFIG: it needs a
     *     restart, or takes no such value
     */
    public static void check(String name, Optional<String> value) {
        ConfigKey<?> key = KeyCatalog.find(name).orElseThrow(() -> unknown(name, value));
        if (!KeyCatalog.LIVE.contains(key)) {
            RejectedException restart =
                    new RejectedException(
                                    ErrorCode.INVALID_CONFIG,
                                    "Setting '"
                                            + name
                                            + "' needs a restart: set it in kq.properties, and"
                                            + " restart the node.")
                            .with("name", name);
            throw TopicDefaultKeys.mainSetting(key, value)
                    .map(live -> restart.with("suggestion", live))
                    .orElse(restart);
        }
        value.ifPresent(text -> checkValue(key, text));
    }

    /**
     * Those of the {@linkplain #check checked} changes that are stored for one broker. Tools write
     * back what they described, so a cluster-wide setting with its current value is dropped.
     *
     * @throws RejectedException INVALID_CONFIG: a cluster-wide setting has another value
     */
    public static Map<String, Optional<String>> forOneBroker(
            Map<String, Optional<String>> changes, Settings current) {
        Map<String, Optional<String>> stored = new TreeMap<>(changes);
        for (ConfigKey<?> key : KeyCatalog.LIVE) {
            Optional<String> text = changes.getOrDefault(key.name(), Optional.empty());
            if (!key.clusterWide() || text.isEmpty()) {
                continue;
            }
            if (!key.type().parser().apply(text.get()).equals(current.find(key).orElse(null))) {
                throw new RejectedException(
                                ErrorCode.INVALID_CONFIG,
                                "Setting '"
                                        + key.name()
                                        + "' cannot be set for one broker, because the controller"
                                        + " applies it. Set it for all brokers.")
                        .with("name", key.name());
            }
            stored.remove(key.name());
        }
        return stored;
    }

    private static void checkValue(ConfigKey<?> key, String text) {
        // Only a new change is refused for its unit: a stored one keeps its meaning.
        String wrong = SettingDoubts.ofUnit(key, text).map("is ambiguous: "::concat).orElse("");
        try {
            wrong = BoundKeys.runtimeProblem(key, key.type().parser().apply(text)).orElse(wrong);
        } catch (IllegalArgumentException e) {
            wrong = String.valueOf(e.getMessage());
        }
        if (!wrong.isEmpty()) {
            String range = key.type().range();
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            key.name()
                                    + "="
                                    + text
                                    + " "
                                    + wrong
                                    + "; expected type: "
                                    + key.type().name()
                                    + (range.isEmpty() || wrong.contains(range) ? "" : ", " + range)
                                    + ".")
                    .with("name", key.name());
        }
    }

    private static RejectedException unknown(String name, Optional<String> value) {
        RejectedException unknown =
                new RejectedException(
                                ErrorCode.UNKNOWN_CONFIG, "Unknown broker setting '" + name + "'.")
                        .with("name", name);
        return inPlaceOfKafkas(name, value)
                .or(() ->
                        Suggestion.nearest(
                                name, KeyCatalog.ALL.stream().map(ConfigKey::name).toList()))
                .map(near -> unknown.with("suggestion", near))
                .orElse(unknown);
    }

    /** With the value if a plain number would be in another unit. */
    private static Optional<String> inPlaceOfKafkas(String name, Optional<String> value) {
        boolean withValue = value.isPresent() && name.matches(".*\\.(hours|minutes)");
        return new KafkaTranslation(
                        List.of(Property.of(name, value.orElse(""))), ConfigSources::isSetting)
                .of(name)
                .flatMap(equivalent -> equivalent.settings().stream().findFirst())
                .map(setting -> withValue ? setting : setting.substring(0, setting.indexOf('=')));
    }
}
