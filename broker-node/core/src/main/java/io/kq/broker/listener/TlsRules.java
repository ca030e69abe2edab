package io.kq.broker.listener;

import static io.kq.broker.config.StartRefusedException.config;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SecurityKeys;
import io.kq.broker.config.Settings;
import io.kq.protocol.rpc.tls.CipherSuites;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.rpc.tls.TlsSecrets;
import io.kq.protocol.rpc.tls.TlsVersions;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Where a listener's certificate and trusted CAs come from.
 *
 * @param certificate empty: the node's own, {@code tls.cert}
 * @param trust empty: the node's, {@code tls.ca}, if it has one
 */
public record TlsRules(
        Optional<Source<TlsFiles.Own>> certificate,
        Optional<Source<Path>> trust,
        TlsSecrets secrets,
        TlsVersions versions,
        List<String> cipherSuites) {

    /** Files, or the names under which {@link #secrets} has PEM text, and their setting. */
    public record Source<T>(String setting, T files) {}

    /**
     * As the settings have it.
     *
     * @throws io.kq.broker.config.StartRefusedException they are incomplete or contradictory
     */
    static TlsRules of(ListenerSettings settings) {
        Map<Path, String> inline = new HashMap<>();
        // A listener's own source replaces the shared one as a whole, also one of another kind.
        Level own = new Level(settings.node(), key -> key.forListener(settings.name()), inline);
        Level shared = new Level(settings.node(), key -> key, inline);
        Optional<Source<TlsFiles.Own>> certificate = own.certificate().or(shared::certificate);
        Optional<Source<Path>> trust = own.trust().or(shared::trust);
        if (certificate.isEmpty() && settings.node().find(NodeKeys.TLS_CERT).isEmpty()) {
            throw config(
                    "MISSING_CONFIG",
                    SecurityKeys.PROTOCOL_MAP.name()
                            + " gives "
                            + settings.name()
                            + " TLS, but it has no certificate",
                    "set " + settings.ownName(SecurityKeys.KEYSTORE_LOCATION));
        }
        return new TlsRules(
                certificate,
                trust,
                new TlsSecrets(
                        settings.find(SecurityKeys.TRUSTSTORE_PASSWORD).orElse(""),
                        settings.find(SecurityKeys.KEYSTORE_PASSWORD).orElse(""),
                        settings.find(SecurityKeys.KEY_PASSWORD).orElse(""),
                        inline),
                settings.get(AccessKeys.SSL_ENABLED_PROTOCOLS),
                settings.find(SecurityKeys.CIPHER_SUITES).orElse(CipherSuites.ALL));
    }

    /**
     * The settings with a listener's prefix, or those without.
     *
     * @param inline collects the PEM text that was found
     */
    private record Level(
            Settings settings, UnaryOperator<ConfigKey<String>> keys, Map<Path, String> inline) {

        Optional<Source<TlsFiles.Own>> certificate() {
            List<Source<TlsFiles.Own>> found = new ArrayList<>();
            Optional<Source<Path>> store = file(SecurityKeys.KEYSTORE_LOCATION);
            store.ifPresent(one -> found.add(pair(one, one)));
            if (hasBoth(AccessKeys.TLS_LISTENER_CERT, AccessKeys.TLS_LISTENER_KEY)) {
                found.add(
                        pair(
                                file(AccessKeys.TLS_LISTENER_CERT).orElseThrow(),
                                file(AccessKeys.TLS_LISTENER_KEY).orElseThrow()));
            }
            if (hasBoth(SecurityKeys.KEYSTORE_CHAIN, SecurityKeys.KEYSTORE_KEY)) {
                found.add(
                        pair(
                                text(SecurityKeys.KEYSTORE_CHAIN).orElseThrow(),
                                text(SecurityKeys.KEYSTORE_KEY).orElseThrow()));
            }
            return atMostOne(found);
        }

        Optional<Source<Path>> trust() {
            List<Source<Path>> found = new ArrayList<>();
            file(SecurityKeys.TRUSTSTORE_LOCATION).ifPresent(found::add);
            text(SecurityKeys.TRUSTSTORE_CERTIFICATES).ifPresent(found::add);
            return atMostOne(found);
        }

        private Optional<Source<Path>> file(ConfigKey<String> key) {
            ConfigKey<String> setting = keys.apply(key);
            try {
                return settings.find(setting)
                        .map(name -> new Source<>(setting.name(), Path.of(name).toAbsolutePath()));
            } catch (InvalidPathException e) {
                throw config(
                        "INVALID_CONFIG",
                        setting.name() + " is not a file name: " + e.getReason(),
                        "correct it");
            }
        }

        private Optional<Source<Path>> text(ConfigKey<String> key) {
            ConfigKey<String> setting = keys.apply(key);
            Path name = Path.of(setting.name());
            Optional<String> pem = settings.find(setting);
            pem.ifPresent(text -> inline.put(name, text));
            return pem.map(text -> new Source<>(setting.name(), name));
        }

        private boolean hasBoth(ConfigKey<String> chain, ConfigKey<String> key) {
            boolean hasChain = settings.find(keys.apply(chain)).isPresent();
            if (hasChain != settings.find(keys.apply(key)).isPresent()) {
                throw config(
                        "MISSING_CONFIG",
                        keys.apply(chain).name()
                                + " and "
                                + keys.apply(key).name()
                                + " must be set together",
                        "set both, or neither");
            }
            return hasChain;
        }

        private static Source<TlsFiles.Own> pair(Source<Path> chain, Source<Path> key) {
            return new Source<>(chain.setting(), new TlsFiles.Own(chain.files(), key.files()));
        }

        private static <T> Optional<Source<T>> atMostOne(List<Source<T>> found) {
            if (found.size() > 1) {
                throw config(
                        "INVALID_CONFIG",
                        found.get(0).setting() + " and " + found.get(1).setting() + " are both set",
                        "remove one of them");
            }
            return found.stream().findFirst();
        }
    }
}
