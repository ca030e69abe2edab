package io.kq.broker.config;

import static io.kq.broker.config.ConfigKey.VARIABLE_PREFIX;

import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import io.kq.broker.config.translation.Equivalent;
import io.kq.broker.config.translation.KafkaJvm;
import io.kq.broker.config.translation.KafkaTranslation;
import io.kq.broker.config.translation.NodeSettings;
import io.kq.protocol.Suggestion;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads settings: {@code --override k=v}, then environment variables {@code KQ_CONF_...}, then the
 * file, then defaults. An unknown key or variable anywhere is refused with what was probably meant:
 * a misspelt setting that is silently ignored is found when it is too late.
 */
public final class ConfigSources {

    static final String UNRESOLVED = "UNRESOLVED_CONFIG";

    private static final String REMOVE_OR_CORRECT =
            "remove or correct it; docs/reference/config.md lists all settings";

    static final NodeSettings CATALOG =
            new NodeSettings() {
                @Override
                public boolean has(String key) {
                    return isSetting(key);
                }

                @Override
                public Optional<Long> exceededLimit(String key, String value) {
                    return KeyCatalog.find(key).flatMap(found -> found.type().exceededLimit(value));
                }
            };

    private final Map<String, ConfigKey<?>> keys = new LinkedHashMap<>();

    private ConfigSources(List<ConfigKey<?>> keys) {
        keys.forEach(key -> this.keys.put(key.name(), key));
    }

    /** The settings of a node. */
    public static ConfigSources ofNode() {
        return new ConfigSources(KeyCatalog.ALL);
    }

    /**
     * Reads and checks everything.
     *
     * @param environment of the process; only {@code KQ_CONF_...} is looked at
     * @throws StartRefusedException with everything that is wrong
     */
    public Settings read(
            Optional<Path> file, Map<String, String> environment, List<String> overrides) {
        return resolve(load(file).properties(), environment, overrides);
    }

    /** Reads a settings file, if there is one. */
    public static SettingsFile load(Optional<Path> file) {
        if (file.isEmpty()) {
            return SettingsFile.NONE;
        }
        try {
            return SettingsFile.parse(
                    file.get().toString(), TextFile.readBytes(file.get(), TextFile.BYTES_MAX));
        } catch (InputException e) {
            throw StartRefusedException.config(
                    "CONFIG_UNREADABLE", e.message(), "correct the settings file");
        } catch (IOException e) {
            String problem =
                    e instanceof NoSuchFileException
                            ? "does not exist"
                            : "cannot be read (" + FileProblem.of(e) + ")";
            throw StartRefusedException.config(
                    "CONFIG_UNREADABLE",
                    "the settings file " + file.get() + " " + problem,
                    pathAdvice(file.get()));
        }
    }

    /** Kafka's tutorials start a broker with config/server.properties. */
    private static String pathAdvice(Path file) {
        return file.endsWith("server.properties") && !Files.exists(file)
                ? "give the path of your Kafka broker's file, or use kq's own: "
                        + Path.of("conf", "kq.properties")
                : "check the path after --config";
    }

    /** {@link #read} for a file that has been loaded. */
    public Settings resolve(
            List<Property> file, Map<String, String> environment, List<String> overrides) {
        return resolve(file, environment, overrides, warning -> {});
    }

    /** The same, with a warning for each value that may not mean what it looks like. */
    public Settings resolve(
            List<Property> file,
            Map<String, String> environment,
            List<String> overrides,
            Consumer<String> warnings) {
        Reading reading = new Reading(warnings);
        reading.add(file, Origin.FILE);
        reading.addEnvironment(environment);
        reading.addOverrides(overrides);
        return reading.finish();
    }

    /**
     * Passes on a node's settings for a Kafka broker's file, as lines; none for any other file.
     *
     * @throws StartRefusedException after the last line, if some of Kafka's are unresolved
     */
    public void translate(SettingsFile file, KafkaJvm jvm, Consumer<String> lines) {
        KafkaTranslation translation =
                new KafkaTranslation(
                        file.properties(), file.asKafkaReads(), file.source(), CATALOG, jvm);
        translation.file().forEach(lines);
        List<StartRefusedException> problems =
                translation.unresolved().stream()
                        .map(problem ->
                                StartRefusedException.config(
                                        UNRESOLVED,
                                        problem,
                                        "correct Kafka's file, or resolve this in the"
                                                + " translation and delete its unresolved line"
                                                + " (docs/deploy/migration.md)"))
                        .toList();
        if (!problems.isEmpty()) {
            throw StartRefusedException.all(problems);
        }
    }

    /** Whether a node accepts a setting of this name. */
    static boolean isSetting(String name) {
        return KeyCatalog.find(TopicDefaultKeys.canonical(name)).isPresent();
    }

    /** The settings and problems that one read has found so far. */
    private final class Reading {

        private final Map<ConfigKey<?>, Setting> found = new LinkedHashMap<>();

        /** For each setting, what completes "it was set". */
        private final Map<ConfigKey<?>, String> places = new HashMap<>();

        /** For those whose value is in Kafka's form. */
        private final Map<ConfigKey<?>, Equivalent> equivalents = new HashMap<>();

        private final List<StartRefusedException> problems = new ArrayList<>();
        private final Consumer<String> warnings;

        Reading(Consumer<String> warnings) {
            this.warnings = warnings;
            keys.values().forEach(key -> set(key, key.defaultText(), Origin.DEFAULT, "by default"));
        }

        private void set(ConfigKey<?> key, String text, Origin origin, String place) {
            found.put(key, new Setting(text.strip(), origin));
            places.put(key, place);
            equivalents.remove(key);
        }

        private void warn(String place, ConfigKey<?> key, String text, Optional<String> doubt) {
            doubt.map(why -> place + ": " + SettingDoubts.warning(key, text, why))
                    .ifPresent(warnings);
        }

        /** For a setting that nodes read only from the metadata, so that they all agree on it. */
        private StartRefusedException notForOneNode(ConfigKey<?> key, Settings settings) {
            return StartRefusedException.config(
                    "INVALID_CONFIG",
                    key.name()
                            + " was set "
                            + places.get(key)
                            + ", but only the cluster's value applies",
                    "remove it, start the node, and run: kq configs --alter --entity-type brokers"
                            + " --entity-default --add-config "
                            + key.name()
                            + "="
                            + settings.get(key));
        }

        private void refuse(String reason, String what, String next) {
            problems.add(StartRefusedException.config(reason, what, next));
        }

        void add(List<Property> properties, Origin origin) {
            KafkaTranslation translation =
                    new KafkaTranslation(properties, ConfigSources::isSetting);
            Map<ConfigKey<?>, String> spellings = new HashMap<>();
            for (Property property : properties) {
                String name = property.key();
                String place = origin == Origin.FILE ? property.place() : "--override";
                ConfigKey<?> key = KeyCatalog.find(TopicDefaultKeys.canonical(name)).orElse(null);
                if (name.startsWith(KafkaTranslation.UNRESOLVED_PREFIX)) {
                    refuse(
                            UNRESOLVED,
                            place + " is unresolved: " + property.value(),
                            "resolve it as docs/deploy/migration.md describes, then delete that"
                                    + " line");
                } else if (key == null) {
                    unknown(name, place, translation.of(name));
                } else {
                    String earlier = spellings.put(key, name);
                    if (earlier != null && !earlier.equals(name)) {
                        warnings.accept(
                                place
                                        + ": "
                                        + name
                                        + " replaces "
                                        + earlier
                                        + ", which is the same setting");
                    }
                    String text = SettingDoubts.text(key, property);
                    warn(place, key, text, SettingDoubts.ofLine(key, property));
                    set(key, text, origin, (origin == Origin.FILE ? "in " : "by ") + place);
                    translation.of(name).ifPresent(equivalent -> equivalents.put(key, equivalent));
                }
            }
        }

        private void unknown(String name, String place, Optional<Equivalent> equivalent) {
            String what = "unknown setting '" + name + "' in " + place;
            Optional<String> lowerCase =
                    SecurityKeys.ofListener(name.toLowerCase(Locale.ROOT)).map(ConfigKey::name);
            if (lowerCase.isPresent()) {
                refuse("UNKNOWN_CONFIG", what + didYouMean(lowerCase), REMOVE_OR_CORRECT);
            } else if (equivalent.isEmpty()) {
                refuse(
                        "UNKNOWN_CONFIG",
                        what + didYouMean(Suggestion.nearest(name, keys.keySet())),
                        REMOVE_OR_CORRECT);
            } else if (!equivalent.get().problems().isEmpty()) {
                refuse(
                        "UNKNOWN_CONFIG",
                        what + ": " + String.join("; ", equivalent.get().problems()),
                        "resolve it as docs/deploy/migration.md describes, then remove it");
            } else if (equivalent.get().settings().isEmpty()) {
                refuse(
                        "UNKNOWN_CONFIG",
                        what + ": " + String.join("; ", equivalent.get().notes()),
                        "remove it");
            } else {
                String meant = String.join(" ", equivalent.get().settings());
                refuse(
                        "UNKNOWN_CONFIG",
                        what + didYouMean(Optional.of(meant)),
                        replacement(equivalent.get()));
            }
        }

        void addEnvironment(Map<String, String> environment) {
            Map<String, ConfigKey<?>> byVariable = new TreeMap<>();
            keys.values().forEach(key -> byVariable.put(key.variable(), key));
            TopicDefaultKeys.ALIASES.forEach(
                    (name, key) -> byVariable.put(ConfigKey.variable(name), key));
            new TreeMap<>(environment)
                    .forEach((variable, text) -> {
                        ConfigKey<?> key = byVariable.get(variable);
                        if (key == null && variable.startsWith(VARIABLE_PREFIX)) {
                            key = SecurityKeys.ofListenerVariable(variable).orElse(null);
                        }
                        if (key != null) {
                            String value = text.strip();
                            Optional<String> doubt = SettingDoubts.ofVariable(key, value);
                            warn(variable, key, value, doubt);
                            set(key, text, Origin.ENVIRONMENT, "by " + variable);
                        } else if (variable.startsWith(VARIABLE_PREFIX)) {
                            refuse(
                                    "UNKNOWN_CONFIG",
                                    "unknown environment variable "
                                            + variable
                                            + didYouMean(
                                                    Suggestion.nearest(
                                                            variable, byVariable.keySet())),
                                    REMOVE_OR_CORRECT);
                        }
                    });
        }

        void addOverrides(List<String> overrides) {
            List<Property> properties = new ArrayList<>();
            for (String override : overrides) {
                int equals = override.indexOf('=');
                if (equals <= 0) {
                    refuse(
                            "INVALID_ARGUMENT",
                            "--override " + override + " is not key=value",
                            "for example: --override node.id=0");
                } else {
                    properties.add(
                            Property.of(
                                    override.substring(0, equals).strip(),
                                    override.substring(equals + 1)));
                }
            }
            add(properties, Origin.OVERRIDE);
        }

        Settings finish() {
            Map<ConfigKey<?>, Object> values = new LinkedHashMap<>();
            found.forEach((key, setting) ->
                    parse(key, setting.text()).ifPresent(value -> values.put(key, value)));
            if (!problems.isEmpty()) {
                throw StartRefusedException.all(problems);
            }
            Settings settings = new Settings(found, values);
            Optional<String> conflict =
                    TopicDefaultKeys.conflict(TopicDefaultKeys.values(settings))
                            .or(() -> ShareGroupKeys.conflict(settings));
            if (conflict.isPresent()) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG", conflict.get(), "lower the first or raise the second");
            }
            for (ConfigKey<Boolean> key :
                    List.of(ShareGroupKeys.STRICT_RETENTION, ProducerKeys.STRICT_RETRIES)) {
                if (settings.find(key).isPresent()) {
                    throw notForOneNode(key, settings);
                }
            }
            Optional<String> lockout = BoundKeys.conflict(settings);
            if (lockout.isPresent()) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG", lockout.get(), "raise the first or set the second");
            }
            return settings;
        }

        private Optional<Object> parse(ConfigKey<?> key, String text) {
            String type = "set a value of type " + key.type().name();
            String place = "; it was set " + places.get(key);
            if (text.isEmpty()) {
                // Also of a variable that a shell or a manifest left empty.
                if (!key.defaultText().isEmpty()) {
                    refuse(
                            "INVALID_CONFIG",
                            key.name() + " has an empty value",
                            type + " or remove it (default " + key.defaultText() + ")" + place);
                }
                return Optional.empty();
            }
            try {
                return Optional.of(key.type().parser().apply(text));
            } catch (IllegalArgumentException e) {
                String range = key.type().range();
                Equivalent equivalent = equivalents.get(key);
                String next =
                        equivalent != null
                                ? replacement(equivalent)
                                : type + (range.isEmpty() ? "" : " (" + range + ")");
                refuse(
                        "INVALID_CONFIG",
                        key.name() + "=" + key.shown(text) + " " + e.getMessage(),
                        next + place);
                return Optional.empty();
            }
        }
    }

    private static String didYouMean(Optional<String> meant) {
        return meant.map(name -> " (did you mean " + name + "?)").orElse("");
    }

    private static String replacement(Equivalent equivalent) {
        String action =
                equivalent.settings().isEmpty()
                        ? "remove it"
                        : "write " + String.join(" and ", equivalent.settings());
        return Stream.of(List.of(action), equivalent.notes(), equivalent.problems())
                .flatMap(List::stream)
                .collect(Collectors.joining("; "));
    }
}
