package io.kq.broker.config;

import io.kq.broker.config.translation.BrokerFiles;
import io.kq.broker.config.translation.BrokerFiles.Edits;
import io.kq.broker.config.translation.ImageTranslation;
import io.kq.broker.config.translation.ImageVariables;
import io.kq.broker.config.translation.KafkaTranslation;
import io.kq.broker.config.translation.SettingsSource;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The settings of a node that replaces a Kafka image. {@code KQ_CONF_} variables override them. */
public final class ContainerSettings {

    private static final String BASE_FILE = "/mnt/shared/config/server.properties";

    private static final String APACHE_FILE = "/opt/kafka/config/server.properties";
    private static final String TEMPLATE = "/etc/confluent/docker/kafka.properties.template";

    /** The image's {@code kq-properties} leaves such a copy beside each file that it generates. */
    private static final String ORIGINAL_SUFFIX = ".generated";

    /**
     * The images generate these from the variables, so a script may append to one, or name one that
     * is missing.
     */
    private static final List<String> GENERATED_FILES =
            List.of(
                    "/opt/bitnami/kafka/config/server.properties",
                    APACHE_FILE,
                    "/etc/kafka/kafka.properties");

    /** The entry point looks for these and for {@link #BASE_FILE}. */
    private static final List<String> STARTED_FILES =
            Stream.concat(
                            GENERATED_FILES.stream(),
                            Stream.of(
                                    "/bitnami/kafka/config/server.properties",
                                    "/etc/kafka/docker/server.properties"))
                    .toList();

    private ContainerSettings() {}

    /** The image's entry point asks for them if it finds Kafka's variables. */
    public static boolean areWanted(Map<String, String> environment) {
        return environment.getOrDefault("KQ_KAFKA_ENV", "").equals("true");
    }

    /** Whether the entry point would find Kafka's settings. */
    public static boolean areGiven(List<Property> variables, ContainerFiles files) {
        return hasVariablesOrBase(variables, files)
                || !startedFiles(files).isEmpty()
                || !editedFiles(files).isEmpty()
                || files.exists(TEMPLATE);
    }

    private static boolean hasVariablesOrBase(List<Property> variables, ContainerFiles files) {
        return variables.stream()
                        .anyMatch(one -> ImageVariables.configuresBroker(one.key(), one.value()))
                || files.exists(BASE_FILE);
    }

    /** Each has its name as its place. */
    public static List<Property> variables(Map<String, String> environment) {
        List<Property> variables = new ArrayList<>();
        new TreeMap<>(environment)
                .forEach((name, value) ->
                        variables.add(new Property(name, value, name, Optional.empty(), value)));
        return variables;
    }

    /**
     * Translates the variables and the mounted files. Blocking.
     *
     * @param notes gets each variable that is left out, with the reason
     * @throws StartRefusedException naming each that cannot be translated safely
     */
    public static SettingsFile read(
            List<Property> variables, ContainerFiles files, Consumer<String> notes) {
        List<String> started = new ArrayList<>();
        for (String path : startedFiles(files)) {
            if (hasVariablesOrBase(variables, files) && isReplacedByImage(path, files)) {
                notes.accept(
                        path
                                + ": ignored, because Kafka's image generates its settings from the"
                                + " variables. To apply it, mount it at "
                                + BASE_FILE);
            } else {
                started.add(path);
            }
        }
        SampleFiles.refuseLostEdits(applied(started, files), variables, files);
        return translate(mounted(started, files, List.of()), variables, files, notes);
    }

    /**
     * The same for {@code kafka-server-start FILE --override ...}. Empty if the file is a node's
     * own.
     */
    public static Optional<SettingsFile> read(
            String path,
            List<String> overrides,
            List<Property> variables,
            ContainerFiles files,
            Consumer<String> notes) {
        List<Property> arguments = overrides.stream().map(ContainerSettings::override).toList();
        boolean isGenerated = GENERATED_FILES.contains(path);
        if (SampleFiles.PATHS.contains(path) && !files.exists(path)) {
            throw withoutSample(path);
        }
        if (isGenerated
                && !startedFiles(files).contains(path)
                && (areGiven(variables, files) || !overrides.isEmpty())) {
            SampleFiles.refuseLostEdits(applied(startedFiles(files), files), variables, files);
            return Optional.of(
                    translate(
                            mounted(startedFiles(files), files, arguments),
                            variables,
                            files,
                            notes));
        }
        SampleFiles.refuseLostEdits(
                isGenerated ? applied(List.of(path), files) : List.of(path), variables, files);
        List<Property> lines = load(path, files);
        List<Property> all = Stream.concat(lines.stream(), arguments.stream()).toList();
        boolean hasOwnId =
                Stream.concat(all.stream(), variables.stream())
                        .anyMatch(one -> one.key().matches("node\\.id|KQ_CONF_NODE_ID"));
        if (!new KafkaTranslation(all, ConfigSources.CATALOG).isKafkas()
                && (hasOwnId || !isGenerated)) {
            return Optional.empty();
        }
        BrokerFiles given =
                isGenerated
                        ? mounted(List.of(path), files, arguments)
                        : new BrokerFiles(List.of(), lines, Edits.NONE, arguments, false);
        if (path.equals(APACHE_FILE) && given.signOfWholeFile().isEmpty()) {
            throw withoutSample(path);
        }
        return Optional.of(translate(given, variables, files, notes));
    }

    /** The files that {@link #mounted} reads. */
    private static List<String> applied(List<String> started, ContainerFiles files) {
        return Stream.of(started, List.of(BASE_FILE), editedFiles(files))
                .flatMap(List::stream)
                .toList();
    }

    /** Kafka would ignore the variables, and a script may have tried to edit the sample. */
    private static StartRefusedException withoutSample(String path) {
        return StartRefusedException.config(
                ConfigSources.UNRESOLVED,
                "kafka-server-start needs a whole settings file, and this image has no sample at "
                        + path,
                "mount the file, or set KAFKA_ variables and call /etc/kafka/docker/run");
    }

    private static Property override(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw StartRefusedException.config(
                    "INVALID_ARGUMENT",
                    "--override " + text + " is not key=value",
                    "for example: --override node.id=0");
        }
        return new Property(parts[0].strip(), parts[1], "--override", Optional.empty(), parts[1]);
    }

    /** Anything less than a whole file may have been appended by a script. */
    private static boolean isReplacedByImage(String path, ContainerFiles files) {
        return isOverwritable(path)
                && (!GENERATED_FILES.contains(path)
                        || mounted(List.of(path), files, List.of()).signOfWholeFile().isPresent());
    }

    /** Only Bitnami's image keeps a file that it finds. */
    private static boolean isOverwritable(String path) {
        return !path.contains("/bitnami/");
    }

    private static List<String> startedFiles(ContainerFiles files) {
        return STARTED_FILES.stream()
                .filter(path -> files.exists(path) && !files.exists(path + ORIGINAL_SUFFIX))
                .toList();
    }

    private static List<String> editedFiles(ContainerFiles files) {
        return GENERATED_FILES.stream()
                .filter(path -> files.exists(path) && files.exists(path + ORIGINAL_SUFFIX))
                .filter(path -> !files.haveSameContent(path, path + ORIGINAL_SUFFIX))
                .toList();
    }

    private static Edits edits(ContainerFiles files) {
        List<Property> changed = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        for (String path : editedFiles(files)) {
            Map<String, String> original = new TreeMap<>();
            load(path + ORIGINAL_SUFFIX, files)
                    .forEach(line -> original.put(line.key(), line.value()));
            for (Property line : load(path, files)) {
                if (!line.value().equals(original.remove(line.key()))) {
                    changed.add(line);
                }
            }
            removed.addAll(original.keySet());
        }
        return new Edits(changed, removed);
    }

    private static BrokerFiles mounted(
            List<String> started, ContainerFiles files, List<Property> overrides) {
        if (started.size() > 1) {
            throw StartRefusedException.config(
                    ConfigSources.UNRESOLVED,
                    "the broker has several settings files: " + String.join(", ", started),
                    "keep one of them");
        }
        if (files.exists(TEMPLATE)) {
            throw unresolved(
                    TEMPLATE + ": kq renders no template, so its settings would not apply");
        }
        return new BrokerFiles(
                files.exists(BASE_FILE) ? load(BASE_FILE, files) : List.of(),
                started.isEmpty() ? List.of() : load(started.get(0), files),
                edits(files),
                overrides,
                started.stream().anyMatch(ContainerSettings::isOverwritable));
    }

    private static List<Property> load(String path, ContainerFiles files) {
        SettingsFile mounted =
                ConfigSources.load(Optional.of(files.resolve(path))).requireProperties();
        List<Property> lines = new ArrayList<>();
        for (Property line : mounted.properties()) {
            if (mounted.asKafkaReads().containsKey(line.key())) {
                lines.add(line);
            } else {
                lines.add(
                        new Property(
                                line.key(),
                                line.value(),
                                line.place(),
                                Optional.of(
                                        "Kafka ignores this line; check its case and the file's"
                                                + " encoding"),
                                line.value()));
            }
        }
        return lines;
    }

    private static SettingsFile translate(
            BrokerFiles given,
            List<Property> variables,
            ContainerFiles files,
            Consumer<String> notes) {
        ImageTranslation translation =
                new ImageTranslation(given, variables, files, ConfigSources.CATALOG);
        if (!translation.problems().isEmpty()) {
            throw StartRefusedException.all(
                    translation.problems().stream().map(ContainerSettings::unresolved).toList());
        }
        translation.notes().forEach(notes);

        return SettingsFile.of(
                translation.settings(), SettingsSource.CONTAINER, translation.zooKeeperBroker());
    }

    private static StartRefusedException unresolved(String problem) {
        return StartRefusedException.config(
                ConfigSources.UNRESOLVED,
                problem,
                "correct or remove it; give kq's own settings as KQ_CONF_ variables"
                        + " (docs/deploy/containers.md)");
    }
}
