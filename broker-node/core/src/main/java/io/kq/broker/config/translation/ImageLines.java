package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code server.properties} that Apache's, Confluent's or Bitnami's image would write. The
 * place of each line is its variable.
 */
final class ImageLines {

    /**
     * Variables for an image's scripts or its JVM, which {@link ImageSecrets} takes or the
     * translation refuses.
     */
    private static final Pattern OF_SCRIPTS =
            Pattern.compile(
                    "KAFKA_(OPTS|INITIAL_CONTROLLERS|(TLS_|CLIENT_(USERS|PASSWORDS)|CERTIFICATE_)\\w*)");

    /**
     * Critical to the translation, but leaving them out neither deletes records nor admits a
     * client. See also {@link ReplicationVariables}.
     */
    private static final Pattern SAFE_TO_IGNORE =
            Pattern.compile(
                    "(.*replication\\.factor|min\\.insync\\.replicas)=.*|(auto\\.create\\.topics|delete\\.topic)\\.enable=true");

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
    private final List<String> notes = new ArrayList<>();
    private final NodeSettings node;
    private final boolean isBitnami;

    ImageLines(BrokerFiles given, List<Property> variables, NodeSettings node) {
        this.node = node;
        List<Property> settings = new ArrayList<>();
        List<Property> unsupported = new ArrayList<>();
        List<Property> resolving = new ArrayList<>();
        for (Property variable : variables) {
            String name = variable.key();
            if (variable.value().isBlank()) {
                if (NEEDS_VALUE.matcher(name).matches()) {
                    refuse(variable, "it is empty, and a default in its place could lose records");
                }
            } else if (UnsupportedVariables.has(name)) {
                unsupported.add(variable);
            } else if (name.startsWith("KAFKA_REST_")) {
                note(variable, "kq has no REST Proxy");
            } else if (name.matches("(KAFKA_(KRAFT_)?)?CLUSTER_ID")) {
                note(variable, "kq generates its cluster id; kq cluster id shows it");
            } else if (RESOLVING.matcher(name).matches()) {
                resolving.add(variable.withKey(ImageVariables.key(name)));
            } else if (ImageVariables.isSetting(variable)) {
                unescape(variable)
                        .ifPresent(OF_SCRIPTS.matcher(name).matches() ? this::put : settings::add);
            }
        }
        boolean hasBitnamiSign =
                variables.stream().anyMatch(one -> one.key().equals(ImageVariables.BITNAMI_SWITCH));
        VariableFamilies families =
                new VariableFamilies(settings, !given.base().isEmpty(), hasBitnamiSign);
        this.isBitnami = families.mayBeBitnami();
        Optional<Property> sign = given.signOfWholeFile();
        if (sign.isPresent()) {
            settings.addAll(given.base());
            ignoreBeside(given, sign.get(), settings);
        } else {
            given.base().forEach(this::put);
            families.addTo(this);
            if (given.mayBeOverwritten()) {
                given.started().forEach(this::doubtAppended);
            }
        }
        given.started().forEach(line -> prefer(line, byKey.getOrDefault(line.key(), line)));
        apply(given.edits());
        given.overrides().forEach(this::put);
        resolving.forEach(this::put);
        settings.removeIf(line -> given.edits().affects(line.key()));
        ReplicationVariables.refuseLowered(settings, variables, this);
        if (isBitnami || hasBitnamiSign) {
            putDefault("offsets.topic.replication.factor", "1");
        }
        unsupported.forEach(variable -> UnsupportedVariables.report(variable, this));
        families.bitnamiLeftover().ifPresent(this::requireExplicitClientAuth);
        requireMembership(variables);
    }

    private void apply(BrokerFiles.Edits edits) {
        for (String key : edits.removedKeys()) {
            take(key).ifPresent(line -> note(line, "a script has removed its line"));
        }
        for (Property line : edits.lines()) {
            put(line);
            note(line, "a script has set " + line.key());
        }
    }

    private void doubtAppended(Property line) {
        String doubt =
                "Kafka's image keeps this line only if it is written after its configure step";
        if (isCritical(line) && !byKey.containsKey(line.key())) {
            refuse(line, doubt + ". Set " + line.key() + " by its variable");
        } else {
            note(line, "applied, although " + doubt);
        }
    }

    /** Bitnami's image demands client certificates by default, and the others do not. */
    private void requireExplicitClientAuth(Property leftover) {
        KafkaFile file = file();
        if (new KafkaListeners(file)
                .clients().stream()
                        .anyMatch(one ->
                                one.hasTls() && file.find(one, "ssl.client.auth").isEmpty())) {
            refuse(
                    leftover,
                    "it is for Bitnami's image, which requires client certificates by default. Set"
                            + " KAFKA_SSL_CLIENT_AUTH");
        }
    }

    private void ignoreBeside(BrokerFiles given, Property sign, List<Property> settings) {
        KafkaFile file =
                new KafkaFile(
                        Stream.concat(given.started().stream(), given.overrides().stream())
                                .toList());
        settings.stream()
                .filter(line -> !file.value(line.key()).equals(KafkaFile.value(line)))
                .forEach(line ->
                        ignore(
                                line,
                                "a broker with its own file ("
                                        + sign.place()
                                        + ") reads no variables. To apply this one, set "
                                        + line.key()
                                        + " there"));
    }

    private void requireMembership(List<Property> variables) {
        if (QuorumTranslation.membershipLines(file()).isEmpty()) {
            variables.stream()
                    .filter(variable -> MEMBERSHIP.matcher(variable.key()).matches())
                    .forEach(empty ->
                            refuse(
                                    empty,
                                    "it is empty, so each node would form a cluster of its"
                                            + " own"));
        }
    }

    /** The images copy a value into a properties file, where a backslash starts an escape. */
    private Optional<Property> unescape(Property variable) {
        Properties read = new Properties();
        try {
            read.load(new StringReader("v=" + variable.value().replaceAll("(?<!\\\\)\n", " ")));
        } catch (IOException | IllegalArgumentException e) {
            refuse(variable, "it has a malformed Unicode escape");
            return Optional.empty();
        }
        String value = read.getProperty("v", "");
        return Optional.of(
                new Property(
                        ImageVariables.key(variable.key()),
                        value,
                        variable.key(),
                        variable.ambiguity(),
                        value));
    }

    void put(Property line) {
        byKey.put(line.key(), line);
    }

    /** Adds one of two lines for the same setting. */
    void prefer(Property winner, Property loser) {
        put(winner);
        if (KafkaFile.value(winner).equals(KafkaFile.value(loser))) {
            return;
        }
        if (isCritical(loser)) {
            refuseConflict(winner, loser);
        } else {
            note(loser, winner.place() + " overrides it");
        }
    }

    void refuseConflict(Property one, Property other) {
        refuse(other, one.place() + " gives " + one.key() + " another value; keep one of the two");
    }

    /**
     * Leaves out a line that Kafka's image would not read, unless a mistake about that would do
     * harm.
     */
    void ignore(Property line, String why) {
        if (isCritical(line)) {
            refuse(line, why);
        } else {
            note(line, why);
        }
    }

    boolean isCritical(Property line) {
        String key = line.key();
        return (SecuritySettings.isRelevant(key)
                        || DurabilitySettings.isRelevant(key, node.has(key)))
                && !SAFE_TO_IGNORE.matcher(key + "=" + KafkaFile.value(line)).matches();
    }

    void note(Property source, String text) {
        notes.add(source.place() + ": " + text);
    }

    List<String> notes() {
        return List.copyOf(notes);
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
