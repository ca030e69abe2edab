package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The {@code server.properties} that Apache's, Confluent's or Bitnami's image would write. The
 * place of each line is its variable.
 */
final class ImageLines {

    private static final String PREFIX = "KAFKA_";
    private static final String BITNAMI_PREFIX = "KAFKA_CFG_";

    /** What Kubernetes injects for a Service whose name starts with kafka. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("(?s)\\w*_((SERVICE_(HOST|PORT)|PORT_\\d+_)\\w*=|PORT=(tcp|udp)://).*");

    /** These configure an image's scripts, its JVM, its log or the logins between its nodes. */
    private static final Pattern NO_SETTING =
            Pattern.compile(
                    "KAFKA_(\\w+_OPTS|(TOOLS_)?LOG4J_\\w+|JMX_\\w+|VERSION|HOME|ENABLE_KRAFT"
                            + "|KRAFT_CLUSTER_ID|CLIENT_LISTENER_NAME"
                            + "|(INTER_BROKER|CONTROLLER)_(USER|PASSWORD))");

    /** Compose gives a variable an empty value if the one that it refers to is not set. */
    private static final Pattern NEEDS_VALUE =
            Pattern.compile(
                    "KAFKA_(CFG_)?(LOG_(RETENTION|LOCAL_RETENTION|CLEANUP|FLUSH|DIR)|MIN_INSYNC"
                            + "|DEFAULT_REPLICATION|CONTROLLER_QUORUM_VOTERS)\\w*");

    /** The same, unless another variable decides the membership. */
    private static final Pattern MEMBERSHIP =
            Pattern.compile(
                    "KAFKA_(CFG_)?(ZOOKEEPER_CONNECT|CONTROLLER_QUORUM_BOOTSTRAP_SERVERS)|KQ_CONF_METADATA_PEERS");

    /** The node's own settings with which an operator resolves a line. */
    private static final Pattern RESOLVING =
            Pattern.compile(
                    "KQ_CONF_(METADATA_PEERS|NODE_LISTENER|TLS_CERT|REMOTE_STORAGE_URL"
                            + "|AUTH_BOOTSTRAP_USERS(_FILE)?)");

    private final Map<String, Property> byKey = new LinkedHashMap<>();
    private final boolean isBitnami;

    /** Variables override the lines of a mounted file. */
    ImageLines(List<Property> mounted, List<Property> variables) {
        mounted.forEach(this::put);
        List<Property> bitnamis = new ArrayList<>();
        for (Property variable : variables) {
            String name = variable.key();
            if (variable.value().isBlank()) {
                if (NEEDS_VALUE.matcher(name).matches()) {
                    refuse(variable, "it is empty, and a default in its place could lose records");
                }
            } else if (name.startsWith(BITNAMI_PREFIX)) {
                bitnamis.add(variable);
            } else if (RESOLVING.matcher(name).matches()) {
                put(variable.withKey(key(name, "KQ_CONF_")));
            } else if (name.startsWith(PREFIX)
                    && !NO_SETTING.matcher(name).matches()
                    && !SERVICE_LINK.matcher(name + "=" + variable.value()).matches()) {
                putUnescaped(variable, key(name, PREFIX));
            }
        }
        for (Property variable : bitnamis) {
            String key = key(variable.key(), BITNAMI_PREFIX);
            putUnescaped(variable, key.replaceFirst("sasl\\.(ssl|plaintext)\\.", "sasl_$1."));
        }
        this.isBitnami = !bitnamis.isEmpty();
        if (QuorumTranslation.membershipLines(file()).isEmpty()) {
            variables.stream()
                    .filter(variable -> MEMBERSHIP.matcher(variable.key()).matches())
                    .forEach(
                            empty ->
                                    refuse(
                                            empty,
                                            "it is empty, so each node would form a cluster of its"
                                                    + " own"));
        }
    }

    /** One underscore stands for a dot, two for an underscore, and three for a hyphen. */
    private static String key(String name, String prefix) {
        String dotted = name.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '.');
        return dotted.replace("...", "-").replace("..", "_");
    }

    /** The images copy a value into a properties file, where a backslash starts an escape. */
    private void putUnescaped(Property variable, String key) {
        Properties read = new Properties();
        try {
            read.load(new StringReader("v=" + variable.value().replaceAll("(?<!\\\\)\n", " ")));
            put(variable, key, read.getProperty("v", ""));
        } catch (IOException | IllegalArgumentException e) {
            refuse(variable, "it has a malformed Unicode escape");
        }
    }

    private void put(Property line) {
        byKey.put(line.key(), line);
    }

    /** Adds a line that follows from another. */
    void put(Property source, String key, String value) {
        put(new Property(key, value, source.place(), source.ambiguity(), value));
    }

    void putDefault(String key, String value) {
        byKey.putIfAbsent(key, byDefault(key, value));
    }

    static Property byDefault(String key, String value) {
        return new Property(key, value, "the image's default", Optional.empty(), value);
    }

    /** Removes a line that only an image's scripts understand. */
    Optional<Property> take(String key) {
        return Optional.ofNullable(byKey.remove(key));
    }

    void refuse(Property source, String problem) {
        put(source, KafkaTranslation.UNRESOLVED_PREFIX + source.key(), problem);
    }

    boolean isBitnami() {
        return isBitnami;
    }

    List<Property> all() {
        return List.copyOf(byKey.values());
    }

    KafkaFile file() {
        return new KafkaFile(all());
    }
}
