package io.kq.broker.config;

import io.kq.broker.config.translation.SettingsSource;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A settings file, which may be that of a Kafka broker or its container.
 *
 * @param warnings one for each value that a later line overrides with another
 * @param asKafkaReads the same bytes as {@link Properties} reads them
 * @param zooKeeperBroker present if the node has to ask ZooKeeper before it starts
 * @param container the text of an env file or a Compose file, which has no properties
 */
public record SettingsFile(
        List<Property> properties,
        List<String> warnings,
        Map<String, String> asKafkaReads,
        SettingsSource source,
        Optional<ZooKeeperBroker> zooKeeperBroker,
        Optional<TextFile> container) {

    private static final Pattern COMPOSE =
            Pattern.compile("(?m)^\\{?\\h*\"?(services|include)\"?\\h*:");

    static final SettingsFile NONE =
            of(List.of(), SettingsSource.PROPERTIES_FILE, Optional.empty());

    static SettingsFile parse(String name, byte[] content) throws InputException {
        TextFile text = TextFile.of(name, content);
        if (COMPOSE.matcher(text.lenientText()).find()
                || !VariablesFile.parse(text, Map.of()).isEmpty()) {
            return new SettingsFile(
                    List.of(),
                    List.of(),
                    Map.of(),
                    SettingsSource.CONTAINER,
                    Optional.empty(),
                    Optional.of(text));
        }
        PropertiesFile file = PropertiesFile.parse(text);
        return new SettingsFile(
                file.properties(),
                file.warnings(),
                asKafkaReads(content),
                SettingsSource.PROPERTIES_FILE,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns this file, unless it describes a container. */
    public SettingsFile requireProperties() {
        if (container.isPresent()) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    container.get().name() + " describes a container, and is not a settings file",
                    "give it to Docker, or to kq server check-config");
        }
        return this;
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
                zooKeeperBroker,
                Optional.empty());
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
        return Collections.unmodifiableMap(values);
    }

    /** Leaves out the values, which may be secrets. */
    @Override
    public String toString() {
        return properties.toString();
    }
}
