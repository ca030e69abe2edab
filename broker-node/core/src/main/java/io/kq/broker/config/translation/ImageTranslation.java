package io.kq.broker.config.translation;

import io.kq.broker.config.translation.Endpoints.Address;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Translates the variables of a container that was written for a Kafka image. No operator completes
 * the result, so it has the secrets, the ports and the data directory too.
 */
public final class ImageTranslation {

    /** The same on all nodes, whose Kafka listeners often differ and include 9094. */
    private static final int NODE_PORT = 9194;

    private static final int METADATA_PORT = 9193;

    /** Where the images keep their data, each followed by the other mount points that hold it. */
    private static final List<List<String>> DATA_DIRECTORIES =
            List.of(
                    List.of("/var/lib/kafka/data", "/var/lib/kafka"),
                    List.of("/bitnami/kafka/data", "/bitnami/kafka", "/bitnami"),
                    List.of("/tmp/kraft-combined-logs"),
                    List.of("/tmp/kafka-logs"));

    /** Release 0.4.0 keeps its data there, also if that is outside of the image's volume. */
    private static final String DATA_IN_WORKING_DIRECTORY = "/proc/self/cwd/kafka/meta.properties";

    private static final String PEERS = "metadata.peers";
    private static final String NODE_LISTENER = "node.listener";
    private static final List<String> NODE_TLS = List.of("tls.cert", "tls.key", "tls.ca");

    private final Set<String> given = new HashSet<>();
    private final KafkaFile file;
    private final Map<String, Property> settings;
    private final List<String> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * Translates.
     *
     * @param variables the whole environment
     */
    public ImageTranslation(
            BrokerFiles mounted, List<Property> variables, ImageFiles files, NodeSettings node) {
        variables.stream()
                .filter(one -> !one.value().isBlank())
                .forEach(one -> given.add(one.key()));
        ImageLines lines = withListeners(new ImageLines(mounted, variables, node));
        ImageSecrets secrets = new ImageSecrets(lines, files);
        secrets.run();
        notes.addAll(lines.notes());
        addNodeDefaults(lines, files);
        KafkaTranslation translation =
                new KafkaTranslation(lines.all(), SettingsSource.CONTAINER, node, secrets.jvm());
        this.file = lines.file();
        this.settings = translation.draft().settings();
        problems.addAll(translation.allProblems());
        lines.all()
                .forEach(line -> explain(line, translation.draft().of(line.key()).orElseThrow()));
        secureNodePorts();
        checkLogins();
        // The variables name each listener's protocol, so one without TLS is meant to have none.
        set("security.insecure", "true");
    }

    private static ImageLines withListeners(ImageLines lines) {
        KafkaFile file = lines.file();
        if (file.find("listeners").isEmpty()) {
            file.find("advertised.listeners")
                    .ifPresent(line ->
                            lines.put(
                                    line,
                                    "listeners",
                                    line.value().replaceAll("://[^,]*:", "://:")));
        }
        // With a security setting, an open listener is more likely a mistake.
        if (file.lines().stream()
                .noneMatch(line ->
                        line.key().matches("(ssl|sasl|tls|auth|client|listener\\.name)\\..*"))) {
            lines.putDefault("listeners", "PLAINTEXT://:9092");
        }
        return lines;
    }

    private static void addNodeDefaults(ImageLines lines, ImageFiles files) {
        KafkaFile file = lines.file();
        KafkaListeners listeners = new KafkaListeners(file);
        String host =
                listeners
                        .controllerAddress()
                        .or(() -> listeners.main().map(listeners.bound()::get))
                        .map(Address::host)
                        .orElse("");
        lines.putDefault(NODE_LISTENER, new Address(host, NODE_PORT).toString());
        if (file.linesOf(Set.of("log.dir", "log.dirs")).isEmpty()) {
            DATA_DIRECTORIES.stream()
                    .filter(paths -> paths.stream().anyMatch(files::isMountPoint))
                    .forEach(paths -> lines.putDefault("log.dirs", paths.get(0)));
            // Not a node's default, so that a stray variable never opens a configured node's data.
            lines.putDefault(
                    "log.dirs",
                    files.exists(DATA_IN_WORKING_DIRECTORY) ? "kafka" : "/var/lib/kq/kafka");
        }
        if (file.find("listeners").isEmpty()) {
            lines.putDefault(
                    KafkaTranslation.UNRESOLVED_PREFIX + "listeners",
                    "its listener is open, but other variables configure logins or TLS. Set"
                            + " KAFKA_LISTENERS");
        }
    }

    /** Names each line that has no effect, or another than in Kafka. */
    private void explain(Property line, Equivalent equivalent) {
        if (line.key().equals(ImageSecrets.USERS)) {
            notes.add(
                    line.place()
                            + ": only a new cluster takes its users from here; kq users changes"
                            + " them later");
        } else if (!SecuritySettings.isSecret(line.key())) {
            equivalent.notes().stream()
                    .filter(note -> equivalent.settings().isEmpty() || note.endsWith(Draft.NEAREST))
                    .forEach(note -> notes.add(line + ": " + note));
        }
    }

    /**
     * Where Kafka secures the traffic between its nodes, kq's need certificates. A single node does
     * without them by keeping those ports on loopback.
     */
    private void secureNodePorts() {
        boolean hasPeers = settings.containsKey(PEERS);
        if (!hasPeers && value("node.id").matches("|-1")) {
            set("node.id", "1");
        }
        Property missing = given.contains("KQ_CONF_TLS_CERT") ? null : settings.get("tls.cert");
        boolean isOnlyVoter = value(PEERS).matches(Pattern.quote(value("node.id")) + "@[^,]*");
        if (missing != null
                && ((hasPeers && !isOnlyVoter) || given.contains("KQ_CONF_NODE_LISTENER"))) {
            problems.add(
                    missing.place()
                            + ": Kafka secures the listeners between its nodes, so kq's nodes need"
                            + " certificates. Set KQ_CONF_TLS_CERT, KQ_CONF_TLS_KEY and"
                            + " KQ_CONF_TLS_CA");
        } else if (missing != null || !hasPeers) {
            NODE_TLS.forEach(settings::remove);
            settings.remove(PEERS);
            set(NODE_LISTENER, "127.0.0.1:" + NODE_PORT);
            set("metadata.listener", "127.0.0.1:" + METADATA_PORT);
        }
    }

    private void checkLogins() {
        Property usersFile = settings.get(ImageSecrets.USERS + ".file");
        if (usersFile != null && !given.contains("KQ_CONF_AUTH_BOOTSTRAP_USERS_FILE")) {
            problems.add(
                    usersFile.place()
                            + ": a SASL listener needs a first user, and no variable has one. Set"
                            + " KQ_CONF_AUTH_BOOTSTRAP_USERS to NAME=PASSWORD");
        }
        Property roles = settings.get("process.roles");
        if (roles != null
                && roles.value().equalsIgnoreCase("controller")
                && !given.contains("KQ_CONF_LISTENERS")) {
            problems.add(
                    roles.place()
                            + ": kq's controllers serve clients too. Give this one the brokers'"
                            + " listeners and their security, starting with KQ_CONF_LISTENERS");
        }
        settings.values().stream()
                .filter(secret ->
                        KafkaFile.hasReference(secret.value())
                                && !secret.place().startsWith("KQ_CONF_"))
                .forEach(secret ->
                        problems.add(
                                secret.place()
                                        + ": kq has no config providers; write the value"
                                        + " itself"));
    }

    private String value(String key) {
        return Optional.ofNullable(settings.get(key)).map(Property::value).orElse("");
    }

    private void set(String key, String value) {
        settings.put(key, ImageLines.byDefault(key, value));
    }

    /** The node's settings, with secrets. They must not be used if there are {@link #problems}. */
    public List<Property> settings() {
        return List.copyOf(settings.values());
    }

    /** For each variable that cannot be translated safely: its name and the reason. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /** The same for those that are left out or changed without harm. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Present if only ZooKeeper can tell whether this is a single node. */
    public Optional<ZooKeeperBroker> zooKeeperBroker() {
        return QuorumTranslation.zooKeeperBroker(file);
    }
}
