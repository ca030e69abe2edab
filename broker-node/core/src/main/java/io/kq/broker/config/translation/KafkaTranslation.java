package io.kq.broker.config.translation;

import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The equivalents of the Kafka broker settings in one file, with the file's values. */
public final class KafkaTranslation {

    /** Starts the key of a line that stands for an unresolved one. No node has such a setting. */
    public static final String UNRESOLVED_PREFIX = "unresolved.";

    /** Keys that show that the listeners are already configured in a node's terms. */
    private static final Pattern OF_NODE_LISTENERS =
            Pattern.compile("named\\.listeners|default\\.listener\\.name|(tls|auth)\\..*");

    private static final Pattern KAFKA_KEY = Pattern.compile("[a-z][a-z0-9._-]*");

    private static final Set<String> SECURITY_KEYS =
            Stream.of(
                            TlsTranslation.KEYS,
                            SaslTranslation.KEYS,
                            OAuthTranslation.KEYS,
                            AccessTranslation.KEYS)
                    .flatMap(Set::stream)
                    .collect(Collectors.toUnmodifiableSet());

    private final KafkaFile file;
    private final NodeSettings node;
    private final Draft draft;
    private final boolean usesKerberos;

    /** The keys that Kafka has and a node does not. */
    private final Set<String> kafkasOwn = new TreeSet<>();

    /** Settings that Kafka finds in the file, and kq's parser does not. */
    private final List<String> overlooked = new ArrayList<>();

    /** For settings that are not from a file, or whose file is only checked. */
    public KafkaTranslation(List<Property> properties, NodeSettings node) {
        this(properties, SettingsSource.PROPERTIES_FILE, node, KafkaJvm.UNKNOWN);
    }

    KafkaTranslation(
            List<Property> properties, SettingsSource source, NodeSettings node, KafkaJvm jvm) {
        this(
                properties,
                properties.stream()
                        .collect(Collectors.toMap(Property::key, Property::value, (a, b) -> b)),
                source,
                node,
                jvm);
    }

    /**
     * Translates a file.
     *
     * @param asKafkaReads what {@link java.util.Properties} reads from its bytes. kq's parser is
     *     more lenient, and must not give effect to a line that Kafka ignores
     */
    public KafkaTranslation(
            List<Property> properties,
            Map<String, String> asKafkaReads,
            SettingsSource source,
            NodeSettings node,
            KafkaJvm jvm) {
        this.file = new KafkaFile(properties);
        this.node = node;
        this.draft = new Draft(node);
        KafkaListeners listeners = new KafkaListeners(file);
        ListenerTranslation addresses = new ListenerTranslation(file, listeners, draft);
        AccessTranslation access = new AccessTranslation(file, draft);
        SaslTranslation sasl = new SaslTranslation(file, draft, jvm);
        this.usesKerberos =
                hasKafkasListeners() && !sasl.withKerberos(listeners.clients()).isEmpty();
        file.lines().forEach(this::withholdIfUnknown);
        if (hasKafkasListeners()) {
            compare(asKafkaReads);
            addresses.run();
            if (file.find("listeners").isPresent()) {
                new TlsTranslation(file, draft).run(listeners.clients());
                sasl.run(listeners.clients());
            }
            draft.noteRest(
                    file.linesOf(KerberosTranslation.KEYS),
                    "it applies to no client listener with GSSAPI");
            access.translateShared();
        }
        access.translateKafkasOwn();
        new QuorumTranslation(file, listeners, draft, source).run();
        new RemoteTranslation(file, draft).run();
        GeneralTranslation general = new GeneralTranslation(file, draft);
        file.lines().forEach(line -> translateRest(line, general));
    }

    private boolean hasKafkasListeners() {
        return file.find("listeners")
                .map(line -> line.value().contains("://") || KafkaFile.hasReference(line.value()))
                .orElseGet(() ->
                        file.lines().stream()
                                .map(Property::key)
                                .noneMatch(OF_NODE_LISTENERS.asMatchPredicate()));
    }

    /** Whether a default in its place could admit other clients or lose records. */
    private boolean isCritical(String key) {
        return SecuritySettings.isRelevant(key)
                || (usesKerberos && KerberosTranslation.KEYS.contains(KafkaFile.unprefixed(key)))
                || DurabilitySettings.isRelevant(key, node.has(key));
    }

    /** A secret is never copied, so its value does not matter. */
    private void withholdIfUnknown(Property line) {
        Optional<String> why =
                KafkaFile.hasReference(line.value())
                        ? Optional.of("kq has no config providers; write the value itself")
                        : line.ambiguity();
        if (why.isEmpty() || SecuritySettings.isSecret(line.key())) {
            return;
        }
        if (isCritical(line.key())) {
            draft.refuse(line, why.get());
        } else {
            draft.note(line, "not translated: " + why.get());
        }
        draft.withhold(line);
    }

    private void compare(Map<String, String> asKafkaReads) {
        for (Property line : file.lines()) {
            String kafkas = asKafkaReads.get(line.key());
            if (!isCritical(line.key())) {
                continue;
            }
            if (kafkas == null) {
                draft.refuse(
                        line,
                        "Kafka ignores this line. It reads keys only in lower case, and files only"
                                + " in ISO-8859-1 without a byte order mark");
                draft.withhold(line);
            } else if (!kafkas.trim().equals(KafkaFile.value(line))
                    && !SecuritySettings.isSecret(line.key())) {
                draft.refuse(
                        line,
                        "Kafka reads another value. Set the key once, in lower case, and write"
                                + " characters that are not ASCII as Unicode escapes");
                draft.withhold(line);
            }
        }
        for (String key : new TreeSet<>(asKafkaReads.keySet())) {
            if (KAFKA_KEY.matcher(key).matches() && isCritical(key) && file.find(key).isEmpty()) {
                overlooked.add(
                        key
                                + ": Kafka reads this setting, which looks like part of the line"
                                + " before it. Remove the spaces after that line's backslash");
            }
        }
    }

    private void translateRest(Property line, GeneralTranslation general) {
        if (!node.has(line.key()) && isKnownToKafka(line.key())) {
            kafkasOwn.add(line.key());
        }
        if (!draft.has(line)) {
            general.translate(line);
        }
        if (!draft.has(line)) {
            withoutEquivalent(line);
        }
    }

    private static boolean isKnownToKafka(String key) {
        return SECURITY_KEYS.contains(KafkaFile.unprefixed(key))
                || key.equals("host.name")
                || SecuritySettings.whyHarmless(key).isPresent()
                || SecuritySettings.whyUnenforceable(key).isPresent()
                || DroppedSettings.reason(key).isPresent()
                || GeneralTranslation.translates(key);
    }

    private void withoutEquivalent(Property line) {
        String key = line.key();
        Optional<String> harmless = SecuritySettings.whyHarmless(key);
        Optional<String> unenforceable = SecuritySettings.whyUnenforceable(key);
        Optional<String> loss = DurabilitySettings.whyIndispensable(key, KafkaFile.value(line));
        if (node.has(key)) {
            draft.set(line, key, KafkaFile.value(line));
        } else if (key.startsWith(UNRESOLVED_PREFIX)) {
            draft.refuse(line, KafkaFile.value(line));
        } else if (loss.isPresent()) {
            draft.refuse(line, loss.get());
        } else if (harmless.isPresent()) {
            draft.note(line, harmless.get());
        } else if (unenforceable.isPresent()) {
            if (SecuritySettings.isNeutral(key, KafkaFile.value(line))) {
                draft.note(line, "a node behaves the same without it");
            } else {
                draft.refuse(line, unenforceable.get());
            }
        } else if (isTuningOfListener(key)) {
            draft.note(line, "kq cannot tune a single listener");
        } else if (SecuritySettings.isRelevant(key)) {
            draft.refuse(line, "it may restrict clients, and kq has no equivalent");
        } else if (isCritical(key) && DroppedSettings.reason(key).isEmpty()) {
            draft.refuse(line, "it may decide how records are kept, and kq has no such setting");
        } else {
            draft.note(line, DroppedSettings.reason(key).orElse("unknown setting"));
        }
    }

    private static boolean isTuningOfListener(String key) {
        return key.startsWith(KafkaFile.LISTENER_PREFIX)
                && KafkaFile.unprefixed(key).equals("num.network.threads");
    }

    /** Whether the file has anything that only Kafka accepts. */
    public boolean isKafkas() {
        return !kafkasOwn.isEmpty()
                || GeneralTranslation.hasCombinedRoles(file)
                || file.value("listeners").contains("://")
                || file.value("advertised.listeners").contains("://");
    }

    /** Empty if the key is not Kafka's, or the file has nothing of Kafka's. */
    public Optional<Equivalent> of(String key) {
        boolean known = kafkasOwn.contains(key) || (node.has(key) && isKafkas());
        List<String> unchanged = List.of(key + "=" + file.value(key));
        return draft.of(key).filter(found -> known && !found.settings().equals(unchanged));
    }

    Draft draft() {
        return draft;
    }

    /** For each line that could not be translated safely: its place, its key and the reason. */
    public List<String> unresolved() {
        return isKafkas() ? allProblems() : List.of();
    }

    List<String> allProblems() {
        return Stream.concat(file.lines().stream().flatMap(this::problems), overlooked.stream())
                .toList();
    }

    private Stream<String> problems(Property line) {
        String source = line.key().startsWith(UNRESOLVED_PREFIX) ? line.place() : line.toString();
        return draft.of(line.key()).orElseThrow().problems().stream()
                .map(problem -> printable(source + ": " + problem));
    }

    /**
     * The lines of a node's settings file. Each setting of the original appears in it, as a setting
     * or in a comment. A node refuses the file while it has a line for an {@link #unresolved} one.
     * Empty if the original has nothing of Kafka's.
     */
    public List<String> file() {
        if (!isKafkas()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (String problem : unresolved()) {
            lines.add(line(UNRESOLVED_PREFIX + (lines.size() + 1) + "=" + problem));
        }
        for (Property property : file.lines()) {
            Equivalent equivalent = draft.of(property.key()).orElseThrow();
            equivalent
                    .notes()
                    .forEach(note -> lines.add("# " + printable(property.key() + ": " + note)));
            equivalent.settings().forEach(setting -> lines.add(line(setting)));
        }
        return Collections.unmodifiableList(lines);
    }

    /** Keys and names come from the user's file, and must neither end a line nor be expanded. */
    private static String printable(String text) {
        return text.replaceAll("\\R|\\p{Cntrl}", " ").replace("${", "$ {");
    }

    private static String line(String setting) {
        int equals = setting.indexOf('=') + 1;
        return setting.substring(0, equals) + PropertiesFile.escape(setting.substring(equals));
    }
}
