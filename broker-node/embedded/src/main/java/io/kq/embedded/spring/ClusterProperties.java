package io.kq.embedded.spring;

import io.kq.embedded.EmbeddedKq;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.core.env.ConfigurableEnvironment;

/** The properties that point an application at a cluster. */
final class ClusterProperties {

    static final String BOOTSTRAP_SERVERS = "spring.kafka.bootstrap-servers";
    static final String REGISTRY_URL = "spring.kafka.properties.schema.registry.url";

    /** In Spring Boot, a property of one of these clients overrides {@link #REGISTRY_URL}. */
    private static final List<String> CLIENTS = List.of("producer", "consumer", "streams");

    private ClusterProperties() {}

    /** {@code environment} has the application's own values. */
    static Map<String, Object> of(
            EmbeddedKq cluster, EmbeddedKqCluster annotation, ConfigurableEnvironment environment) {
        Map<String, Object> properties = new LinkedHashMap<>();
        String servers = annotation.bootstrapServersProperty();
        properties.put(servers.isBlank() ? BOOTSTRAP_SERVERS : servers, cluster.bootstrapServers());
        properties.put("spring.embedded.kafka.brokers", cluster.bootstrapServers());
        properties.put("spring.embedded.kq.schema-registry-url", cluster.schemaRegistryUrl());
        for (String key : registryKeys(annotation.schemaRegistryUrlProperty(), environment)) {
            // The test's own serializers share that registry with the application's.
            if (!value(key, environment).orElse("").startsWith("mock://")) {
                properties.put(key, cluster.schemaRegistryUrl());
            }
        }
        return properties;
    }

    private static List<String> registryKeys(String chosen, ConfigurableEnvironment environment) {
        if (chosen.isBlank()) {
            return List.of();
        }
        List<String> keys = new ArrayList<>(List.of(chosen));
        if (chosen.equals(REGISTRY_URL)) {
            CLIENTS.stream()
                    .map(client -> "spring.kafka." + client + ".properties.schema.registry.url")
                    .filter(key -> value(key, environment).isPresent())
                    .forEach(keys::add);
        }
        return Collections.unmodifiableList(keys);
    }

    /** Also in Spring Boot's notation for map keys. A placeholder may be set only in production. */
    private static Optional<String> value(String key, ConfigurableEnvironment environment) {
        List<String> spellings =
                List.of(key, key.replace(".schema.registry.url", "[schema.registry.url]"));
        return environment.getPropertySources().stream()
                .flatMap(source -> spellings.stream().map(source::getProperty))
                .filter(Objects::nonNull)
                .findFirst()
                .map(value -> environment.resolvePlaceholders(value.toString()));
    }
}
