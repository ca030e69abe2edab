package io.kq.broker;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.ContainerFiles;
import io.kq.broker.config.ContainerSettings;
import io.kq.broker.config.SettingsFile;
import io.kq.runtime.text.Property;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A node's settings besides its {@code KQ_CONF_} variables, after any translation from Kafka's. */
record NodeInput(SettingsFile file, List<String> overrides) {

    /** Those of this process. Blocking. */
    static NodeInput read(
            Arguments arguments, Map<String, String> environment, Consumer<String> notes) {
        if (!ContainerSettings.areWanted(environment)) {
            return new NodeInput(ConfigSources.load(arguments.config()), arguments.overrides());
        }
        return inPlaceOfKafka(
                arguments.config().map(path -> path.toAbsolutePath().normalize().toString()),
                arguments.overrides(),
                ContainerSettings.variables(environment),
                ContainerFiles.LOCAL,
                notes);
    }

    /**
     * With a path, for {@code kafka-server-start}, whose overrides have the same names as its file.
     */
    static NodeInput inPlaceOfKafka(
            Optional<String> path,
            List<String> overrides,
            List<Property> variables,
            ContainerFiles files,
            Consumer<String> notes) {
        if (path.isEmpty()) {
            return new NodeInput(ContainerSettings.read(variables, files, notes), overrides);
        }
        return ContainerSettings.read(path.get(), overrides, variables, files, notes)
                .map(translated -> new NodeInput(translated, List.of()))
                .orElseGet(() ->
                        new NodeInput(ConfigSources.load(path.map(files::resolve)), overrides));
    }
}
