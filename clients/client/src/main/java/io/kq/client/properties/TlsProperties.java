package io.kq.client.properties;

import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.rpc.tls.TlsSecrets;
import io.kq.runtime.text.Property;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates kq's {@code tls.*} and Kafka's {@code ssl.*} properties; the former override. */
public final class TlsProperties {

    private static final String CA = "tls.ca";
    private static final String CERT = "tls.cert";
    private static final String KEY = "tls.key";
    private static final String INLINE_CHAIN = "ssl.keystore.certificate.chain";
    private static final String INLINE_KEY = "ssl.keystore.key";
    private static final String HOST_CHECK = "ssl.endpoint.identification.algorithm";
    private static final String ENGINE = "ssl.engine.factory.class";
    private static final Set<String> STORE_TYPES = Set.of("PEM", "PKCS12", "P12", "JKS", "JCEKS");

    private final PropertyValues values;
    private final Map<Path, String> inline = new HashMap<>();

    private TlsProperties(PropertyValues values) {
        this.values = values;
    }

    /** The files, which are not opened yet; empty: connections are not encrypted. */
    public static Optional<TlsFiles> of(PropertyValues values) {
        return new TlsProperties(values).files();
    }

    private Optional<TlsFiles> files() {
        SecurityProtocol protocol = SecurityProtocol.of(values);
        if (protocol.forbidsTls()) {
            return Optional.empty();
        }
        requireSupported();
        Optional<TlsFiles.Own> own = own();
        Optional<Path> authorities =
                values.path(CA)
                        .or(() -> values.path("ssl.truststore.location"))
                        .or(() -> inline("ssl.truststore.certificates"));
        if (authorities.isEmpty() && protocol == SecurityProtocol.UNSET) {
            if (own.isPresent()) {
                throw values.invalid(
                        CERT,
                        "a client certificate is set, but " + CA + " is not set",
                        "set it, or KQ_TLS_CA for the kq command, to a PEM file, or to 'system'"
                                + " for the system trust store");
            }
            return Optional.empty();
        }
        TlsSecrets secrets =
                new TlsSecrets(
                        values.secret("ssl.truststore.password").orElse(""),
                        values.secret("ssl.keystore.password").orElse(""),
                        values.secret("ssl.key.password").orElse(""),
                        inline);
        return Optional.of(new TlsFiles(authorities.orElse(TlsFiles.SYSTEM_TRUST), own, secrets));
    }

    private void requireSupported() {
        for (String key : List.of("ssl.truststore.type", "ssl.keystore.type")) {
            String type = values.text(key).orElse("JKS");
            if (!STORE_TYPES.contains(type.toUpperCase(Locale.ROOT))) {
                throw values.unsupported(
                        key, key + "=" + type + " is not supported", "use PKCS12, JKS or PEM");
            }
        }
        if (values.text(ENGINE)
                .filter(name -> !name.endsWith(".DefaultSslEngineFactory"))
                .isPresent()) {
            throw values.unsupported(
                    ENGINE,
                    ENGINE + " is not supported",
                    "name the files in ssl.truststore.location and ssl.keystore.location");
        }
    }

    private Optional<TlsFiles.Own> own() {
        if (requireBothOrNeither(CERT, KEY)) {
            return values.path(CERT).map(c -> new TlsFiles.Own(c, values.path(KEY).orElseThrow()));
        }
        if (requireBothOrNeither(INLINE_CHAIN, INLINE_KEY)) {
            return inline(INLINE_CHAIN)
                    .map(chain -> new TlsFiles.Own(chain, inline(INLINE_KEY).orElseThrow()));
        }
        return values.path("ssl.keystore.location").map(store -> new TlsFiles.Own(store, store));
    }

    private boolean requireBothOrNeither(String first, String second) {
        if (values.has(first) != values.has(second)) {
            throw values.invalid(
                    values.has(first) ? first : second,
                    first + " and " + second + " must be set together",
                    "");
        }
        return values.has(first);
    }

    private Optional<Path> inline(String key) {
        Optional<String> pem = values.secret(key);
        pem.ifPresent(text -> inline.put(Path.of(key), text));
        return pem.map(text -> Path.of(key));
    }

    /** The TLS settings that do not do what they ask for. */
    public static List<String> warnings(PropertyValues values) {
        List<String> warnings = new ArrayList<>();
        SecurityProtocol protocol = SecurityProtocol.of(values);
        if (protocol.forbidsTls()) {
            values.all().stream()
                    .map(Property::key)
                    .filter(key -> key.equals(CA) || key.matches("ssl\\..*store\\.location"))
                    .filter(values::has)
                    .map(key -> "'" + key + "' has no effect with security.protocol=" + protocol)
                    .forEach(text -> warnings.add(text + "."));
        } else if (values.mentions(HOST_CHECK)
                && !values.secret(HOST_CHECK).orElse("").equalsIgnoreCase("https")) {
            warnings.add("'" + HOST_CHECK + "' has no effect in kq: host names are verified.");
        }
        return warnings;
    }
}
