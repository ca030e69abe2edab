package io.kq.broker;

import io.kq.broker.compose.StartCommand;
import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.ContainerFiles;
import io.kq.broker.config.ContainerSettings;
import io.kq.broker.config.Host;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The node that a container would start. It has passed the checks that a node makes before it opens
 * a port.
 */
record PlannedNode(Settings settings, Optional<ZooKeeperBroker> zooKeeperBroker) {

    /** The settings whose files {@link FileCheck#requireFiles} reads. */
    private static final Pattern FILE_SETTING =
            Pattern.compile(
                    ".*\\.(file|location|ca|keytab|krb5\\.conf)|tls\\.(listener\\.)?(cert|key)");

    /**
     * Chooses as the image's entry point does. Blocking.
     *
     * @return empty for a development node
     * @throws StartRefusedException the container would stop with it
     */
    static Optional<PlannedNode> of(
            List<Property> variables,
            StartCommand command,
            ContainerFiles files,
            Consumer<String> notes) {
        Map<String, String> environment = new HashMap<>();
        Map<String, Property> lastByName = new TreeMap<>();
        for (Property variable : variables) {
            environment.put(variable.key(), variable.value());
            Property earlier = lastByName.put(variable.key(), variable);
            if (earlier != null && !earlier.value().equals(variable.value())) {
                notes.accept(variable.key() + " is set twice; the last value applies");
            }
        }
        List<Property> effective = List.copyOf(lastByName.values());
        boolean hasKafkaSettings = ContainerSettings.areGiven(effective, files);
        if (command.file().isEmpty()
                && !command.isKqServerStart()
                && isDevelopment(environment, hasKafkaSettings)) {
            var _ = ConfigSources.ofNode().resolve(List.of(), environment, List.of(), notes);
            return Optional.empty();
        }
        boolean replacesKafka =
                !command.isKqServerStart()
                        && (command.file().isPresent()
                                || (hasKafkaSettings
                                        && environment
                                                .getOrDefault("KQ_CONF_NODE_ID", "")
                                                .isEmpty()));
        NodeInput input =
                replacesKafka || ContainerSettings.areWanted(environment)
                        ? NodeInput.inPlaceOfKafka(
                                command.file(), command.overrides(), effective, files, notes)
                        : new NodeInput(
                                ConfigSources.load(command.file().map(files::resolve)),
                                command.overrides());
        return Optional.of(check(input, environment, files, notes));
    }

    private static boolean isDevelopment(
            Map<String, String> environment, boolean hasKafkaSettings) {
        String choice = environment.getOrDefault("KQ_DEV", "");
        return switch (choice) {
            case "true" -> true;
            case "false" -> false;
            case "" ->
                    !hasKafkaSettings
                            && environment.keySet().stream()
                                    .noneMatch(name -> name.startsWith("KQ_CONF_"));
            default ->
                    throw StartRefusedException.config(
                            "INVALID_CONFIG",
                            "KQ_DEV is '" + choice + "', but must be true or false",
                            "correct or remove it");
        };
    }

    private static PlannedNode check(
            NodeInput input,
            Map<String, String> environment,
            ContainerFiles files,
            Consumer<String> notes) {
        ConfigSources sources = ConfigSources.ofNode();
        List<Property> lines = input.file().requireProperties().properties();
        Settings settings = sources.resolve(lines, environment, input.overrides(), notes);
        List<String> onThisHost = new ArrayList<>(input.overrides());
        settings.all()
                .forEach((key, setting) -> {
                    if (FILE_SETTING.matcher(key.name()).matches()
                            && setting.text().startsWith("/")) {
                        onThisHost.add(key.name() + "=" + files.resolve(setting.text()));
                    }
                });
        Host host = new Host("container", "container", false);
        FileCheck.requireFiles(
                NodeConfig.from(sources.resolve(lines, environment, onThisHost), host), notes);
        Stream.of(settings.get(NodeKeys.DATA_DIRS).split(",", -1))
                .map(String::strip)
                .filter(files::isInMount)
                .map(files::resolve)
                .forEach(FileCheck::refuseKafkasDirectory);
        return new PlannedNode(settings, input.file().zooKeeperBroker());
    }

    /** The settings that are not defaults, with secrets hidden. */
    List<String> lines() {
        return settings.all().entrySet().stream()
                .filter(entry -> entry.getValue().origin() != Settings.Origin.DEFAULT)
                .map(entry ->
                        entry.getKey().name()
                                + "="
                                + PropertiesFile.escape(entry.getValue().text()))
                .toList();
    }
}
