package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds key stores, their passwords and the users where Kafka's images keep them. */
final class ImageSecrets {

    static final String USERS = "auth.bootstrap.users";

    private static final String SECRETS = "/etc/kafka/secrets/";
    private static final List<String> BITNAMI_CERTIFICATES =
            List.of("/bitnami/kafka/config/certs/", "/opt/bitnami/kafka/config/certs/");
    private static final List<String> BITNAMI_JAAS_FILES =
            List.of(
                    "/bitnami/kafka/config/kafka_jaas.conf",
                    "/opt/bitnami/kafka/config/kafka_jaas.conf");

    /**
     * The image's {@code kafka-storage} writes a NAME=PASSWORD line for each {@code --add-scram}.
     */
    private static final String SCRAM_USERS = "/tmp/kq-scram-users";

    private final ImageLines lines;
    private final ImageFiles files;
    private final List<KafkaListener> listeners;
    private final Optional<Property> options;
    private final Map<Property, Map<String, String>> usersBySource = new LinkedHashMap<>();

    ImageSecrets(ImageLines lines, ImageFiles files) {
        this.lines = lines;
        this.files = files;
        this.listeners = new KafkaListeners(lines.file()).clients();
        this.options = lines.take("opts");
    }

    /** Bitnami's image puts its own JAAS file last, where it wins. */
    KafkaJvm jvm() {
        String own = options.map(Property::value).orElse("");
        return new KafkaJvm(
                own
                        + bitnamiJaasFile()
                                .map(path -> " -D" + KafkaJvm.JAAS_FILE + "=" + path)
                                .orElse(""),
                files::resolve);
    }

    private Optional<String> bitnamiJaasFile() {
        return BITNAMI_JAAS_FILES.stream().filter(files::exists).findFirst();
    }

    void run() {
        for (String store : List.of("ssl.keystore", "ssl.truststore", "ssl.key")) {
            lines.take(store + ".filename")
                    .ifPresent(
                            line -> lines.put(line, store + ".location", SECRETS + line.value()));
            lines.take(store + ".credentials").ifPresent(line -> password(line, store));
        }
        if (lines.isBitnami()) {
            bitnamiStores();
            bitnamiUsers();
        }
        jaasUsers();
        if (offersScram() && files.exists(SCRAM_USERS)) {
            storageToolUsers();
        }
        bootstrap();
    }

    private boolean offersScram() {
        return listeners.stream()
                .filter(KafkaListener::hasSasl)
                .flatMap(
                        one -> entries(lines.file().find(one, SaslTranslation.MECHANISMS)).stream())
                .anyMatch(mechanism -> mechanism.startsWith("SCRAM-"));
    }

    private void storageToolUsers() {
        String place = "kafka-storage --add-scram";
        try {
            for (String line : files.text(SCRAM_USERS).lines().toList()) {
                String[] user = line.split("=", 2);
                usersBySource.put(
                        source(place, line), Map.of(user[0], user.length == 2 ? user[1] : ""));
            }
        } catch (IOException e) {
            lines.refuse(source(place, ""), "the container's user cannot read " + SCRAM_USERS);
        }
    }

    private static Property source(String place, String value) {
        return new Property("users", value, place, Optional.empty(), value);
    }

    private void password(Property line, String store) {
        try {
            lines.put(line, store + ".password", files.password(SECRETS + line.value()));
        } catch (IOException e) {
            // A likely mistake is the password in place of the file's name.
            lines.refuse(line, "it must name a readable file in " + SECRETS + " with one line");
        }
    }

    private void bitnamiStores() {
        Optional<Property> type = lines.take("tls.type");
        Optional<Property> password = lines.take("certificate.password");
        Optional<Property> clientAuth = lines.take("tls.client.auth");
        if (listeners.stream().noneMatch(KafkaListener::hasTls)) {
            return;
        }
        lines.putDefault("ssl.client.auth", clientAuth.map(Property::value).orElse("required"));
        switch (type.map(Property::value).orElse("JKS").toUpperCase(Locale.ROOT)) {
            case "JKS" -> bitnamiJks(password);
            case "PEM" -> bitnamiPem(type.orElseThrow(), password);
            default -> lines.refuse(type.orElseThrow(), "it must be JKS or PEM");
        }
    }

    private void bitnamiJks(Optional<Property> password) {
        for (String store : List.of("keystore", "truststore")) {
            bitnamiFile("kafka." + store + ".jks")
                    .ifPresent(path -> lines.putDefault("ssl." + store + ".location", path));
            password.ifPresent(
                    line -> lines.putDefault("ssl." + store + ".password", line.value()));
        }
    }

    /** A PEM key store is one file, so the image's two become inline settings. */
    private void bitnamiPem(Property type, Optional<Property> password) {
        lines.putDefault("ssl.keystore.type", "PEM");
        password.ifPresent(line -> lines.putDefault("ssl.key.password", line.value()));
        if (lines.file().find("ssl.keystore.location").isEmpty()) {
            inline(type, "kafka.keystore.pem", "ssl.keystore.certificate.chain");
            inline(type, "kafka.keystore.key", "ssl.keystore.key");
        }
        lines.putDefault("ssl.truststore.type", "PEM");
        bitnamiFile("kafka.truststore.pem")
                .ifPresent(path -> lines.putDefault("ssl.truststore.location", path));
    }

    private void inline(Property source, String name, String key) {
        if (lines.file().find(key).isPresent()) {
            return;
        }
        String path = bitnamiFile(name).orElse(BITNAMI_CERTIFICATES.get(0) + name);
        try {
            lines.put(source, key, files.text(path).strip().replaceAll("\\R", " "));
        } catch (IOException e) {
            lines.refuse(source, path + " is missing, or not readable by the container's user");
        }
    }

    private Optional<String> bitnamiFile(String name) {
        return BITNAMI_CERTIFICATES.stream()
                .map(directory -> directory + name)
                .filter(files::exists)
                .findFirst();
    }

    private void bitnamiUsers() {
        Optional<Property> line = lines.take("client.users");
        List<String> names = entries(line);
        List<String> passwords = entries(lines.take("client.passwords"));
        if (listeners.stream().noneMatch(KafkaListener::hasSasl)) {
            return;
        }
        lines.putDefault(SaslTranslation.MECHANISMS, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
        if (line.isEmpty()) {
            return;
        }
        if (names.size() != passwords.size()) {
            lines.refuse(line.get(), "KAFKA_CLIENT_PASSWORDS must have one password for each user");
            return;
        }
        Map<String, String> users = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            users.put(names.get(i), passwords.get(i));
        }
        usersBySource.put(line.get(), users);
    }

    private static List<String> entries(Optional<Property> line) {
        return KafkaFile.list(line.map(Property::value).orElse("").replaceAll("[;\\s]", ","));
    }

    /** A listener's own JAAS line takes precedence over the JVM's file. */
    private void jaasUsers() {
        Optional<Property> jaasFile = jaasFile();
        KafkaFile file = lines.file();
        Map<Map<String, String>, Property> sources = new LinkedHashMap<>();
        for (KafkaListener listener : listeners) {
            if (!listener.hasSasl()
                    || !entries(file.find(listener, SaslTranslation.MECHANISMS))
                            .contains("PLAIN")) {
                continue;
            }
            file.findOwn(listener, "PLAIN", SaslTranslation.JAAS)
                    .ifPresentOrElse(
                            line -> sources.put(PlainUsers.passwords(line.value()), line),
                            () ->
                                    jaasFile.ifPresent(
                                            line -> sources.put(inFile(line, listener), line)));
        }
        if (sources.size() == 1) {
            if (!offersScram()) {
                // Beside a JAAS entry, Bitnami's variables create only SCRAM users.
                usersBySource
                        .keySet()
                        .forEach(line -> lines.note(line, "the JAAS users replace these"));
                usersBySource.clear();
            }
            sources.forEach((users, line) -> usersBySource.put(line, users));
        } else {
            sources.values()
                    .forEach(line ->
                            lines.refuse(
                                    line,
                                    "the listeners have different users, and kq has one set"
                                            + " for all"));
        }
    }

    /** Its value is the path. */
    private Optional<Property> jaasFile() {
        Optional<String> place = bitnamiJaasFile().or(() -> options.map(Property::place));
        return jvm().property(KafkaJvm.JAAS_FILE).map(path -> source(place.orElseThrow(), path));
    }

    private Map<String, String> inFile(Property path, KafkaListener listener) {
        try {
            return PlainUsers.inModules(
                    jvm().modules(path.value(), listener.kafkaName(), "PlainLoginModule"));
        } catch (IOException e) {
            lines.refuse(path, path.value() + " is missing, unreadable or not a JAAS file");
            return Map.of();
        }
    }

    private void bootstrap() {
        usersBySource.values().removeIf(Map::isEmpty);
        if (usersBySource.isEmpty()
                || !lines.file().linesOf(Set.of(USERS, USERS + ".file")).isEmpty()) {
            return;
        }
        Map<String, String> users = new TreeMap<>();
        for (var given : usersBySource.entrySet()) {
            for (var user : given.getValue().entrySet()) {
                String other = users.put(user.getKey(), user.getValue());
                if (other != null && !other.equals(user.getValue())) {
                    lines.refuse(
                            given.getKey(),
                            "the user "
                                    + user.getKey()
                                    + " has two passwords, and kq has one for all mechanisms");
                }
            }
        }
        Property source = usersBySource.keySet().iterator().next();
        List<String> entries = new ArrayList<>();
        users.forEach((user, password) -> entries.add(user + "=" + password));
        if (entries.stream().anyMatch(one -> one.lines().count() > 1 || !one.equals(one.strip()))) {
            lines.refuse(source, "a password has a line break, or ends with a space");
        } else {
            lines.put(source, USERS, String.join("\n", entries));
        }
    }
}
