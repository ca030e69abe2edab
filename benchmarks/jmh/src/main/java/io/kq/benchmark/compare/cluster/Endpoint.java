package io.kq.benchmark.compare.cluster;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * How Kafka's clients reach a cluster.
 *
 * @param properties such as those of TLS and SASL
 */
public record Endpoint(String bootstrap, Map<String, String> properties) {

    /** Throws an {@link IllegalArgumentException} if the properties file cannot be read. */
    public static Endpoint of(String bootstrap, Optional<Path> propertiesFile) {
        return new Endpoint(bootstrap, propertiesFile.map(Endpoint::read).orElse(Map.of()));
    }

    private static Map<String, String> read(Path file) {
        Properties loaded = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            loaded.load(reader);
        } catch (IOException e) {
            throw new IllegalArgumentException("Failed to read " + file + ": " + e + ".", e);
        }
        Map<String, String> properties = new HashMap<>();
        loaded.stringPropertyNames()
                .forEach(name -> properties.put(name, loaded.getProperty(name)));
        return properties;
    }

    /** Omits the properties, which can hold passwords. */
    @Override
    public String toString() {
        return bootstrap;
    }
}
