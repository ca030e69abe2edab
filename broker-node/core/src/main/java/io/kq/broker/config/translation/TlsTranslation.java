package io.kq.broker.config.translation;

import io.kq.broker.config.translation.KafkaListener.Protocol;
import io.kq.protocol.rpc.tls.CipherSuites;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the certificates, client authentication and TLS versions of client listeners. */
final class TlsTranslation {

    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final String RULES = "ssl.principal.mapping.rules";
    private static final String PROTOCOLS = "ssl.enabled.protocols";
    private static final String CIPHER_SUITES = "ssl.cipher.suites";
    private static final String TLS_1_2 = "TLSv1.2";
    private static final String TLS_1_3 = "TLSv1.3";

    private static final List<String> KEY_STORE =
            List.of(
                    "ssl.keystore.location",
                    "ssl.keystore.type",
                    "ssl.keystore.password",
                    "ssl.key.password",
                    "ssl.keystore.key",
                    "ssl.keystore.certificate.chain");

    private static final List<String> TRUST_SOURCES =
            List.of("ssl.truststore.location", "ssl.truststore.certificates");

    private static final List<String> TRUST_OPTIONS =
            List.of("ssl.truststore.type", "ssl.truststore.password");

    static final Set<String> KEYS =
            Stream.of(
                            KEY_STORE,
                            TRUST_SOURCES,
                            TRUST_OPTIONS,
                            List.of(CLIENT_AUTH, RULES, PROTOCOLS, CIPHER_SUITES))
                    .flatMap(List::stream)
                    .collect(Collectors.toUnmodifiableSet());

    private final KafkaFile file;
    private final Draft draft;

    TlsTranslation(KafkaFile file, Draft draft) {
        this.file = file;
        this.draft = draft;
    }

    void run(List<KafkaListener> listeners) {
        for (KafkaListener listener : listeners) {
            if (listener.hasTls()) {
                copy(listener, KEY_STORE);
                clientCertificates(listener);
                versions(listener);
                file.find(listener, CIPHER_SUITES).ifPresent(line -> cipherSuites(listener, line));
            }
        }
        draft.noteRest(file.linesOf(KEYS), "it has no effect on a client listener");
    }

    private void copy(KafkaListener listener, List<String> keys) {
        for (String key : keys) {
            file.find(listener, key).ifPresent(line -> copy(listener, line, KafkaFile.value(line)));
        }
    }

    private void copy(KafkaListener listener, Property line, String value) {
        if (!value.isEmpty()) {
            draft.set(line, listener.keyFor(line), value);
        } else if (line.key().startsWith(KafkaFile.LISTENER_PREFIX)) {
            draft.refuse(line, "it is empty, so a node would use the value for all listeners");
        }
    }

    private void clientCertificates(KafkaListener listener) {
        // Kafka applies the line for all listeners only to those without SASL.
        Optional<Property> found =
                listener.protocol() == Protocol.SSL
                        ? file.find(listener, CLIENT_AUTH)
                        : file.findOwn(listener, CLIENT_AUTH);
        if (found.isEmpty()) {
            return;
        }
        Property line = found.get();
        String mode = KafkaFile.value(line).toLowerCase(Locale.ROOT);
        copy(listener, line, mode);
        if (mode.isEmpty() || mode.equals("none")) {
            return;
        }
        copy(listener, TRUST_SOURCES);
        copy(listener, TRUST_OPTIONS);
        if (TRUST_SOURCES.stream().allMatch(key -> file.find(listener, key).isEmpty())) {
            draft.note(line, "without ssl.truststore.location, a node trusts tls.ca, not the JVM");
        }
        if (listener.protocol() == Protocol.SSL) {
            // A node's default is the common name, which no ACL for a subject would match.
            Property anchor = file.find("listeners").orElse(line);
            draft.set(anchor, "auth.certificate.name", "dn");
            copy(listener, List.of(RULES));
        }
    }

    private void versions(KafkaListener listener) {
        Optional<Property> found = file.find(listener, PROTOCOLS);
        if (found.isEmpty()) {
            file.find("listeners")
                    .ifPresent(line -> draft.set(line, PROTOCOLS, TLS_1_2 + "," + TLS_1_3));
            return;
        }
        Property line = found.get();
        List<String> versions = KafkaFile.list(line.value());
        if (!versions.contains(TLS_1_2) && !versions.contains(TLS_1_3)) {
            draft.refuse(line, "it lists neither TLSv1.2 nor TLSv1.3, and kq has no others");
            return;
        }
        if (!versions.contains(TLS_1_3)) {
            draft.note(line, "a node also accepts TLSv1.3, which kq's own clients need");
        }
        if (!Set.of(TLS_1_2, TLS_1_3).containsAll(versions)) {
            draft.note(line, "kq does not accept versions before TLSv1.2");
        }
        copy(listener, line, versions.contains(TLS_1_2) ? TLS_1_2 + "," + TLS_1_3 : TLS_1_3);
    }

    private void cipherSuites(KafkaListener listener, Property line) {
        List<String> listed = KafkaFile.list(line.value());
        if (listed.isEmpty()) {
            if (!file.value(CIPHER_SUITES).isEmpty()) {
                copy(listener, line, "");
            }
            return;
        }
        List<String> suites = new ArrayList<>(listed);
        if (suites.retainAll(CipherSuites.ALL)) {
            draft.note(line, "kq has only AES-GCM and ChaCha20-Poly1305, in TLSv1.2 with ECDHE");
        }
        if (suites.isEmpty()) {
            draft.refuse(line, "it lists none of kq's cipher suites (docs/reference/listeners.md)");
            return;
        }
        if (suites.stream().noneMatch(CipherSuites.OF_TLS_1_3::contains)) {
            draft.note(line, "a node also accepts these ciphers in TLSv1.3");
            suites.addAll(0, suites.stream().map(CipherSuites::inTls13).distinct().toList());
        }
        copy(listener, line, String.join(",", suites));
    }
}
