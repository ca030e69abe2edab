package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Translates the authorizer, its settings, and the limits on connections. */
final class AccessTranslation {

    static final String AUTHORIZER = "authorizer.class.name";

    private static final String SUPER_USERS = "super.users";
    private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";
    private static final String LOGIN_DELAY = "connection.failed.authentication.delay.ms";
    private static final String CREATION_RATE = "max.connection.creation.rate";
    private static final String LOGIN_SIZE = "sasl.server.max.receive.size";

    static final Set<String> KEYS = Set.of(AUTHORIZER, LOGIN_DELAY, LOGIN_SIZE);

    private static final Set<String> KAFKAS_AUTHORIZERS =
            Set.of(
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "kafka.security.authorizer.AclAuthorizer",
                    "kafka.security.auth.SimpleAclAuthorizer");

    /** To a node this starts another super user. To Kafka it is part of the name. */
    private static final Pattern AFTER_COMMA = Pattern.compile(",\\s*User:");

    private static final long NODE_LOGIN_DELAY_MILLIS = 100;
    private static final long NODE_LOGIN_BYTES = 128 * 1024;

    private final KafkaFile file;
    private final Draft draft;

    AccessTranslation(KafkaFile file, Draft draft) {
        this.file = file;
        this.draft = draft;
    }

    static boolean allowsAnonymousEverything(KafkaFile file) {
        return file.value(AUTHORIZER).isEmpty()
                || principals(file.value(SUPER_USERS)).contains("User:ANONYMOUS");
    }

    private static List<String> principals(String text) {
        return Arrays.stream(text.split(";"))
                .map(String::trim)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /** The settings that a node does not have. */
    void translateKafkasOwn() {
        file.find(AUTHORIZER).ifPresent(this::authorizer);
        for (Property line : file.linesOf(Set.of(LOGIN_DELAY))) {
            boolean met = number(line, Long.MAX_VALUE) <= NODE_LOGIN_DELAY_MILLIS;
            fixedLimit(line, met, "answers a failed login after 100 ms");
        }
        for (Property line : file.linesOf(Set.of(LOGIN_SIZE))) {
            fixedLimit(line, number(line, 0) >= NODE_LOGIN_BYTES, "accepts logins of 128 KiB");
        }
    }

    /** The settings that a node has too, but reads differently. */
    void translateShared() {
        file.find(SUPER_USERS).ifPresent(this::superUsers);
        // To Kafka, any other word is false.
        file.find(ALLOW_EVERYONE)
                .ifPresent(line ->
                        draft.set(
                                line,
                                ALLOW_EVERYONE,
                                String.valueOf(Boolean.parseBoolean(KafkaFile.value(line)))));
        for (String key : List.of("max.connections", "max.connections.per.ip")) {
            file.find(key)
                    .filter(line -> number(line, 0) == Integer.MAX_VALUE)
                    .ifPresent(line -> draft.note(line, "a node always has a limit"));
        }
        for (Property line : file.linesOf(Set.of("max.connections"))) {
            if (line.key().startsWith(KafkaFile.LISTENER_PREFIX)) {
                draft.refuse(line, "kq has one limit for all listeners, max.connections");
            }
        }
        listenerRates();
    }

    /** A node may have another name for the listener, or none if it serves no clients. */
    private void listenerRates() {
        KafkaListeners listeners = new KafkaListeners(file);
        for (KafkaListener listener : listeners.clients()) {
            Property line = file.findOwn(listener, CREATION_RATE).orElse(null);
            if (line == null) {
                continue;
            }
            draft.set(line, listener.keyFor(line), KafkaFile.value(line));
            // Without security, nothing else has named the default listener.
            if (listeners.main().equals(Optional.of(listener.kafkaName()))) {
                draft.set(line, "default.listener.name", listener.name());
            }
        }
        draft.noteRest(
                file.linesOf(Set.of(CREATION_RATE)).stream()
                        .filter(line -> !line.key().equals(CREATION_RATE))
                        .toList(),
                "no client listener has this name, and connections between nodes have no limit");
    }

    private static long number(Property line, long otherwise) {
        return KafkaFile.number(KafkaFile.value(line)).orElse(otherwise);
    }

    private void fixedLimit(Property line, boolean isMet, String behaviour) {
        if (isMet) {
            draft.note(line, "a node " + behaviour);
        } else {
            draft.refuse(line, "it is stricter than a node, which " + behaviour);
        }
    }

    private void authorizer(Property line) {
        String className = KafkaFile.value(line);
        draft.set(line, "authorization.enabled", String.valueOf(!className.isEmpty()));
        if (KAFKAS_AUTHORIZERS.contains(className)) {
            draft.note(line, "kq cluster import copies Kafka's ACLs (docs/deploy/migration.md)");
        } else if (!className.isEmpty()) {
            draft.refuse(line, "kq loads no plug-ins. Write this authorizer's rules as ACLs");
        }
    }

    private void superUsers(Property line) {
        List<String> users = new ArrayList<>();
        for (String principal : principals(line.value())) {
            if (AFTER_COMMA.matcher(principal).find()) {
                draft.refuse(
                        line,
                        "Kafka reads '"
                                + principal
                                + "' as one name, and a node as several. Separate names with ;");
            } else if (principal.startsWith("User:") && !principal.equals("User:*")) {
                users.add(principal);
            } else {
                draft.note(line, "no client of Kafka has the principal " + principal);
            }
        }
        if (users.isEmpty()) {
            draft.note(line, "it names no user");
        } else {
            draft.set(line, SUPER_USERS, String.join(";", users));
        }
    }
}
