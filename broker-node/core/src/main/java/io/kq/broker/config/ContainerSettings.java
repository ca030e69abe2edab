package io.kq.broker.config;

import io.kq.broker.config.translation.ImageTranslation;
import io.kq.broker.config.translation.SettingsSource;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The settings of a node that replaces a Kafka image. {@code KQ_CONF_} variables override them. */
public final class ContainerSettings {

    /** Testcontainers waits for the quoted words in the container's output. */
    public static final String READY_NOTE =
            "note: the node is ready, which Kafka logs as \"Transitioning from RECOVERY to"
                    + " RUNNING\"";

    /** The entry point looks for the same files. */
    private static final List<String> MOUNTED_FILES =
            List.of(
                    "/mnt/shared/config/server.properties",
                    "/bitnami/kafka/config/server.properties",
                    "/opt/bitnami/kafka/config/server.properties");

    private ContainerSettings() {}

    /** The image's entry point asks for them if it finds Kafka's variables. */
    public static boolean areWanted(Map<String, String> environment) {
        return environment.getOrDefault("KQ_KAFKA_ENV", "").equals("true");
    }

    /**
     * Translates the variables. Blocking.
     *
     * @param notes gets each variable that is left out, with the reason
     * @throws StartRefusedException naming each that cannot be translated safely
     */
    public static SettingsFile read(Map<String, String> environment, Consumer<String> notes) {
        return read(environment, ContainerFiles.LOCAL, notes);
    }

    static SettingsFile read(
            Map<String, String> environment, ContainerFiles files, Consumer<String> notes) {
        SettingsFile mounted =
                ConfigSources.load(
                        MOUNTED_FILES.stream()
                                .filter(files::exists)
                                .findFirst()
                                .map(files::resolve));
        List<Property> variables = new ArrayList<>();
        new TreeMap<>(environment)
                .forEach(
                        (name, value) ->
                                variables.add(
                                        new Property(name, value, name, Optional.empty(), value)));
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
        ImageTranslation translation =
                new ImageTranslation(lines, variables, files, ConfigSources.CATALOG);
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
