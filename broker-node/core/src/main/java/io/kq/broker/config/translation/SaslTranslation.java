package io.kq.broker.config.translation;

import io.kq.broker.config.translation.KafkaListener.Protocol;
import io.kq.runtime.text.Property;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Translates the mechanisms of SASL listeners, and says where their users come from. */
final class SaslTranslation {

    static final String HANDLER = "sasl.server.callback.handler.class";
    static final String JAAS = "sasl.jaas.config";

    static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String REAUTH = "connections.max.reauth.ms";
    private static final String USERS_FILE = "auth.bootstrap.users.file";
    private static final String PLAIN = "PLAIN";

    static final Set<String> KEYS = Set.of(MECHANISMS, HANDLER, JAAS, REAUTH);

    private static final Set<String> SCRAM = Set.of("SCRAM-SHA-256", "SCRAM-SHA-512");

    private final KafkaFile file;
    private final Draft draft;
    private final KafkaJvm jvm;

    SaslTranslation(KafkaFile file, Draft draft, KafkaJvm jvm) {
        this.file = file;
        this.draft = draft;
        this.jvm = jvm;
    }

    void run(List<KafkaListener> all) {
        List<KafkaListener> listeners = all.stream().filter(KafkaListener::hasSasl).toList();
        for (KafkaListener listener : listeners) {
            translateMechanisms(listener);
            reauthentication(listener);
        }
        List<KafkaListener> scram = offering(listeners, SCRAM);
        if (!scram.isEmpty()) {
            scramUsers(scram.get(0), all);
        }
        List<KafkaListener> plain = offering(listeners, Set.of(PLAIN));
        boolean onlyPlain =
                scram.isEmpty() && offering(plain, Set.of(OAuthTranslation.MECHANISM)).isEmpty();
        plain.forEach(listener -> plainUsers(listener, plain, onlyPlain));
        new OAuthTranslation(file, draft)
                .run(offering(listeners, Set.of(OAuthTranslation.MECHANISM)), this::lineOf);
        new KerberosTranslation(file, draft, jvm).run(withKerberos(all), this::lineOf);
        draft.noteRest(file.linesOf(Set.of(JAAS)), "kq needs no JAAS configuration");
        draft.noteRest(file.linesOf(KEYS), "it has no effect on a client listener");
    }

    List<KafkaListener> withKerberos(List<KafkaListener> all) {
        return offering(
                all.stream().filter(KafkaListener::hasSasl).toList(),
                Set.of(KerberosTranslation.MECHANISM));
    }

    private List<String> mechanisms(KafkaListener listener) {
        return file.find(listener, MECHANISMS)
                .map(line -> KafkaFile.list(line.value()))
                .orElse(List.of(KerberosTranslation.MECHANISM));
    }

    private List<KafkaListener> offering(List<KafkaListener> listeners, Set<String> wanted) {
        return listeners.stream()
                .filter(listener -> mechanisms(listener).stream().anyMatch(wanted::contains))
                .toList();
    }

    /** The line to which a message about the listener's logins refers. */
    private Property lineOf(KafkaListener listener) {
        return file.find(listener, MECHANISMS).or(() -> file.find("listeners")).orElseThrow();
    }

    private static boolean hasPassword(String mechanism) {
        return mechanism.equals(PLAIN) || SCRAM.contains(mechanism);
    }

    private static boolean isSupported(String mechanism) {
        return hasPassword(mechanism)
                || mechanism.equals(OAuthTranslation.MECHANISM)
                || mechanism.equals(KerberosTranslation.MECHANISM);
    }

    private void translateMechanisms(KafkaListener listener) {
        Property line = lineOf(listener);
        List<String> mechanisms = mechanisms(listener);
        if (mechanisms.isEmpty()) {
            draft.refuse(line, "the listener " + listener.kafkaName() + " has no mechanism");
        }
        for (String mechanism : mechanisms) {
            if (!isSupported(mechanism)) {
                draft.refuse(
                        line,
                        String.format(
                                        Locale.ROOT,
                                        "the listener %s uses %s, which kq does not have. Move its"
                                                + " clients to SCRAM,",
                                        listener.kafkaName(),
                                        mechanism)
                                + " OAUTHBEARER, GSSAPI or certificates");
            } else if (hasPassword(mechanism)) {
                file.find(listener, mechanism, HANDLER)
                        .filter(handler -> !KafkaFile.value(handler).isEmpty())
                        .ifPresent(this::refuseHandler);
            }
        }
        List<String> supported =
                mechanisms.stream().filter(SaslTranslation::isSupported).distinct().toList();
        if (!supported.isEmpty()) {
            // A node has another default, so Kafka's is written out.
            boolean isDefault = file.find(listener, MECHANISMS).isEmpty();
            draft.set(
                    line,
                    isDefault ? listener.ownKey(MECHANISMS) : listener.keyFor(line),
                    String.join(",", supported));
        }
    }

    private void refuseHandler(Property line) {
        draft.refuse(
                line,
                "kq loads no plug-ins, and would check passwords against the cluster's SCRAM users"
                        + " instead");
    }

    /** Kafka has a limit for each mechanism, and a node one for the listener: the shortest. */
    private void reauthentication(KafkaListener listener) {
        List<Property> lines =
                mechanisms(listener).stream()
                        .flatMap(mechanism -> file.find(listener, mechanism, REAUTH).stream())
                        .toList();
        Optional<Property> shortest =
                lines.stream().min(Comparator.comparingLong(SaslTranslation::lifetimeMillis));
        shortest.ifPresent(line -> draft.set(line, listener.keyFor(line), KafkaFile.value(line)));
        draft.noteRest(lines, "the listener's shortest limit applies to all its mechanisms");
    }

    /** What is not a number comes first, so that it is copied and the node rejects it. */
    private static long lifetimeMillis(Property line) {
        return KafkaFile.number(KafkaFile.value(line))
                .map(millis -> millis <= 0 ? Long.MAX_VALUE : millis)
                .orElse(Long.MIN_VALUE);
    }

    private void scramUsers(KafkaListener listener, List<KafkaListener> all) {
        Property line = lineOf(listener);
        draft.note(line, "kq cluster import copies Kafka's SCRAM users (docs/deploy/migration.md)");
        boolean anonymousAdministers =
                all.stream().anyMatch(one -> one.protocol() == Protocol.PLAINTEXT)
                        && AccessTranslation.allowsAnonymousEverything(file);
        if (!anonymousAdministers && withKerberos(all).isEmpty()) {
            requireUsersFile(line, "write NAME=PASSWORD of a first administrator into ");
        }
    }

    /**
     * A node has one set of users for all listeners and mechanisms. That equals Kafka's only if all
     * passwords come from one JAAS entry.
     */
    private void plainUsers(KafkaListener listener, List<KafkaListener> plain, boolean onlyPlain) {
        Optional<Property> jaas = file.findOwn(listener, PLAIN, JAAS);
        Property line = jaas.orElse(lineOf(listener));
        if (jaas.isEmpty()
                && file.find(ImageSecrets.USERS).isPresent()
                && !mechanisms(listener).contains(OAuthTranslation.MECHANISM)) {
            // The file itself has one set of users.
            return;
        }
        if (!onlyPlain) {
            draft.refuse(
                    line,
                    "in kq, PLAIN also admits the SCRAM users and the listener's tokens, and a user"
                            + " of PLAIN can use SCRAM. Check that the ACLs suit one set of users");
        } else if (plain.size() > 1 && !haveSameUsers(plain)) {
            draft.refuse(
                    line,
                    "the file does not show that all listeners with PLAIN have the same users, and"
                            + " in kq each user can log in on all of them");
        }
        String users =
                jaas.map(entry -> String.join(", ", PlainUsers.of(entry.value()).keySet()))
                        .filter(names -> !names.isEmpty())
                        .orElse("the users in Kafka's JAAS configuration");
        requireUsersFile(line, "write NAME=PASSWORD of " + users + " into ");
    }

    private boolean haveSameUsers(List<KafkaListener> plain) {
        List<Property> entries =
                plain.stream().flatMap(one -> file.findOwn(one, PLAIN, JAAS).stream()).toList();
        return entries.size() == plain.size()
                && entries.stream().map(one -> PlainUsers.of(one.value())).distinct().count() == 1;
    }

    /** The file does not exist yet, so the node does not start with everybody locked out. */
    private void requireUsersFile(Property line, String instruction) {
        draft.note(line, instruction + USERS_FILE);
        if (file.find(USERS_FILE).isEmpty() && file.find("auth.bootstrap.users").isEmpty()) {
            file.find("listeners").ifPresent(all -> draft.set(all, USERS_FILE, "/etc/kq/users"));
        }
    }
}
