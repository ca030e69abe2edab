package io.kq.broker.config;

import io.kq.broker.config.translation.ImageTranslation;
import io.kq.broker.config.translation.SettingsSource;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * A settings file, which may be that of a Kafka broker or its container.
 *
 * @param warnings one for each value that a later line overrides with another
 * @param asKafkaReads the same bytes as {@link Properties} reads them
 * @param zooKeeperBroker present if the node has to ask ZooKeeper before it starts
 */
public record SettingsFile(
        List<Property> properties,
        List<String> warnings,
        Map<String, String> asKafkaReads,
        SettingsSource source,
        Optional<ZooKeeperBroker> zooKeeperBroker) {

    static final SettingsFile NONE =
            of(List.of(), SettingsSource.PROPERTIES_FILE, Optional.empty());

    static SettingsFile parse(String name, byte[] content) throws InputException {
        TextFile text = TextFile.of(name, content);
        List<Property> variables = VariablesFile.parse(text);
        if (!variables.isEmpty()) {
            return of(
                    ImageTranslation.kafkaLines(variables, ContainerFiles.LOCAL),
                    SettingsSource.VARIABLES_FILE,
                    Optional.empty());
        }
        PropertiesFile file = PropertiesFile.parse(text);
        return new SettingsFile(
                file.properties(),
                file.warnings(),
                asKafkaReads(content),
                SettingsSource.PROPERTIES_FILE,
                Optional.empty());
    }

    /** For lines that were generated, and so have only one reading. */
    static SettingsFile of(
            List<Property> lines,
            SettingsSource source,
            Optional<ZooKeeperBroker> zooKeeperBroker) {
        return new SettingsFile(
                lines,
                List.of(),
                lines.stream().collect(Collectors.toMap(Property::key, Property::value)),
                source,
                zooKeeperBroker);
    }

    private static Map<String, String> asKafkaReads(byte[] content) {
        Properties read = new Properties();
        try {
            read.load(new ByteArrayInputStream(content));
        } catch (IOException | IllegalArgumentException e) {
            // Kafka does not start with this file, so it has no setting.
            return Map.of();
        }
        Map<String, String> values = new HashMap<>();
        read.stringPropertyNames().forEach(key -> values.put(key, read.getProperty(key)));
        return values;
    }

    /** Leaves out the values, which may be secrets. */
    @Override
    public String toString() {
        return properties.toString();
    }
}
