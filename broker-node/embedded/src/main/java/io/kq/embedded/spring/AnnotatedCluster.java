package io.kq.embedded.spring;

import io.kq.embedded.EmbeddedKq;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.ClassUtils;

/**
 * The running cluster that an annotation describes.
 *
 * @param beans what a test can have injected, by bean name
 */
record AnnotatedCluster(EmbeddedKq cluster, Map<String, Object> beans) {

    static final String CLUSTER_BEAN = "embeddedKq";
    static final String BROKER_TYPE = "org.springframework.kafka.test.EmbeddedKafkaBroker";

    private static final String BROKER_BEAN = "embeddedKafka";

    static AnnotatedCluster start(EmbeddedKqCluster annotation, PropertyResolver placeholders) {
        List<String> topics =
                Arrays.stream(annotation.topics())
                        .map(placeholders::resolveRequiredPlaceholders)
                        .toList();
        EmbeddedKq.Builder builder = EmbeddedKq.builder().nodes(annotation.count());
        topics.forEach(topic -> builder.topic(topic, annotation.partitions()));
        builder.setting("num.partitions", Integer.toString(annotation.partitions()));
        Properties settings = settings(annotation, placeholders);
        settings.stringPropertyNames()
                .forEach(key -> builder.setting(key, settings.getProperty(key)));
        setPorts(annotation, builder);

        EmbeddedKq cluster = start(builder);
        Map<String, Object> beans = new LinkedHashMap<>();
        beans.put(CLUSTER_BEAN, cluster);
        if (ClassUtils.isPresent(BROKER_TYPE, AnnotatedCluster.class.getClassLoader())) {
            beans.put(BROKER_BEAN, new KafkaBrokerAdapter(cluster, topics, annotation));
        }
        return new AnnotatedCluster(cluster, beans);
    }

    private static EmbeddedKq start(EmbeddedKq.Builder builder) {
        try {
            return builder.start();
        } catch (IllegalStateException failure) {
            if (!String.valueOf(failure.getMessage()).contains("ADDRESS_IN_USE")) {
                throw failure;
            }
            throw new IllegalStateException(
                    failure.getMessage()
                            + ". The cached context of an earlier test class may have the port:"
                            + " use free ports, or add @DirtiesContext to that class",
                    failure);
        }
    }

    private static void setPorts(EmbeddedKqCluster annotation, EmbeddedKq.Builder builder) {
        int[] ports = annotation.ports();
        if (ports.length != annotation.count() && !Arrays.equals(ports, new int[] {0})) {
            throw new IllegalArgumentException(
                    "ports must have one port for each of the "
                            + annotation.count()
                            + " nodes, not "
                            + Arrays.toString(ports));
        }
        for (int node = 0; node < ports.length; node++) {
            builder.port(node, ports[node]);
        }
    }

    private static Properties settings(
            EmbeddedKqCluster annotation, PropertyResolver placeholders) {
        Properties settings = new Properties();
        String location =
                placeholders.resolveRequiredPlaceholders(annotation.brokerPropertiesLocation());
        try {
            for (String line : annotation.brokerProperties()) {
                settings.load(new StringReader(placeholders.resolveRequiredPlaceholders(line)));
            }
            Properties file = location.isBlank() ? new Properties() : read(location);
            for (String key : file.stringPropertyNames()) {
                if (!settings.containsKey(key)) {
                    settings.setProperty(
                            key, placeholders.resolveRequiredPlaceholders(file.getProperty(key)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot read the brokerPropertiesLocation " + location + ": " + e, e);
        }
        return settings;
    }

    private static Properties read(String location) throws IOException {
        try (InputStream in = new DefaultResourceLoader().getResource(location).getInputStream()) {
            Properties file = new Properties();
            file.load(in);
            return file;
        }
    }
}
