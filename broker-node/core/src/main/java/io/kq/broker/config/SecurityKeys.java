package io.kq.broker.config;

import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.rpc.tls.CipherSuites;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Settings of each listener's security, and the first users; part of {@link KeyCatalog#ALL}. */
public final class SecurityKeys {

    private static final String MECHANISMS =
            "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER, GSSAPI";
    private static final String PROTOCOLS = "PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL";

    public static final ConfigKey<String> DEFAULT_LISTENER_NAME =
            ConfigKey.of(
                    "default.listener.name",
                    new ConfigType<>("name", "", SecurityKeys::defaultListenerName),
                    BrokerImage.CLIENT_LISTENER,
                    "The name of the listener in `listeners`, for the settings of single listeners."
                            + " Its clients are told each broker's listener of that name.");

    public static final ConfigKey<SortedMap<String, SecurityProtocol>> PROTOCOL_MAP =
            ConfigKey.absent(
                    "listener.security.protocol.map",
                    new ConfigType<>("NAME:PROTOCOL, ...", PROTOCOLS, SecurityKeys::protocolMap),
                    "none: `tls.*` and `auth.*` apply to every listener",
                    "The security protocol of each client listener, such as"
                            + " `CLIENT:PLAINTEXT,EXTERNAL:SASL_SSL`. `SCHEMA_REGISTRY` and"
                            + " `ADMIN_HTTP` name the HTTP ports.");

    public static final ConfigKey<Set<SaslMechanism>> SASL_MECHANISMS =
            ConfigKey.absent(
                    "sasl.enabled.mechanisms",
                    new ConfigType<>("list", MECHANISMS, SecurityKeys::mechanisms),
                    "those that `auth.password.enabled` and `auth.jwks.*` enable",
                    "The logins that SASL_PLAINTEXT and SASL_SSL listeners accept.");

    public static final ConfigKey<Duration> MAX_REAUTH =
            ConfigKey.of(
                    "connections.max.reauth.ms",
                    ConfigType.duration(Duration.ZERO, Duration.ofDays(3650), "0 .. 3650d"),
                    "0",
                    "How long a login with a password, token or ticket lasts; 0 for no limit. A"
                            + " Kafka client then re-authenticates, and a gRPC stream ends.");

    public static final ConfigKey<List<String>> CIPHER_SUITES =
            ConfigKey.absent(
                    "ssl.cipher.suites",
                    new ConfigType<>("list", "", CipherSuites::parse),
                    "AES-GCM and ChaCha20-Poly1305, in TLS 1.2 with ECDHE",
                    "Restricts the cipher suites of the client listeners to some of the default"
                            + " ones, by their standard names. It must include one of TLS 1.3.");

    public static final ConfigKey<String> CLIENT_AUTH =
            ConfigKey.absent(
                    "ssl.client.auth",
                    ConfigType.oneOf("none", "requested", "required"),
                    "`tls.client.auth`",
                    "Whether client certificates are requested or required. As in Kafka, it applies"
                            + " to a SASL_SSL listener only with that listener's prefix.");

    public static final ConfigKey<PrincipalRules> PRINCIPAL_RULES =
            ConfigKey.absent(
                    "ssl.principal.mapping.rules",
                    new ConfigType<>("rules", "", PrincipalRules::parse),
                    "`auth.certificate.name`",
                    "Kafka's rules that turn a client certificate's subject into a user name, such"
                            + " as `RULE:^CN=([^,]+),.*$/$1/L,DEFAULT`.");

    public static final ConfigKey<String> KEYSTORE_LOCATION =
            ConfigKey.absent(
                    "ssl.keystore.location",
                    ConfigType.text(),
                    "`tls.listener.cert`, or else `tls.cert`",
                    "A PKCS #12, JKS or PEM file with the key and certificate chain of the client"
                            + " listeners. It needs no node URI. A replaced file is reloaded within"
                            + " ten seconds.");

    public static final ConfigKey<String> KEYSTORE_TYPE = storeType("ssl.keystore.type");

    public static final ConfigKey<String> KEYSTORE_PASSWORD =
            ConfigKey.absent(
                    "ssl.keystore.password",
                    ConfigType.secret(),
                    "none",
                    "The password of `ssl.keystore.location`.");

    public static final ConfigKey<String> KEY_PASSWORD =
            ConfigKey.absent(
                    "ssl.key.password",
                    ConfigType.secret(),
                    "`ssl.keystore.password`",
                    "The password of the key in the store, or of an encrypted PKCS #8 key.");

    public static final ConfigKey<String> KEYSTORE_KEY =
            ConfigKey.absent(
                    "ssl.keystore.key",
                    ConfigType.secret(),
                    "none",
                    "The private key as PEM text, in place of `ssl.keystore.location`.");

    public static final ConfigKey<String> KEYSTORE_CHAIN =
            ConfigKey.absent(
                    "ssl.keystore.certificate.chain",
                    // One PEM text with the key and the chain can serve both settings.
                    ConfigType.secret(),
                    "required with `ssl.keystore.key`",
                    "The certificate chain of `ssl.keystore.key` as PEM text.");

    public static final ConfigKey<String> TRUSTSTORE_LOCATION =
            ConfigKey.absent(
                    "ssl.truststore.location",
                    ConfigType.text(),
                    "`tls.ca`",
                    "A PKCS #12, JKS or PEM file with the CAs of client certificates. A replaced"
                            + " file is reloaded within ten seconds.");

    public static final ConfigKey<String> TRUSTSTORE_TYPE = storeType("ssl.truststore.type");

    public static final ConfigKey<String> TRUSTSTORE_PASSWORD =
            ConfigKey.absent(
                    "ssl.truststore.password",
                    ConfigType.secret(),
                    "none",
                    "The password of `ssl.truststore.location`.");

    public static final ConfigKey<String> TRUSTSTORE_CERTIFICATES =
            ConfigKey.absent(
                    "ssl.truststore.certificates",
                    ConfigType.text(),
                    "none",
                    "The CAs as PEM text, in place of `ssl.truststore.location`.");

    public static final ConfigKey<String> BOOTSTRAP_USERS_FILE =
            ConfigKey.absent(
                    "auth.bootstrap.users.file",
                    ConfigType.text(),
                    "none",
                    "A file of `NAME=PASSWORD` lines: the SCRAM users that are created if the"
                            + " cluster has never had one. Set it on every voter.");

    public static final ConfigKey<String> BOOTSTRAP_USERS =
            ConfigKey.absent(
                    "auth.bootstrap.users",
                    ConfigType.secret(),
                    "none",
                    "The same lines as text, for an environment variable that comes from a"
                            + " secret.");

    /** The settings of a listener's TLS. */
    public static final List<ConfigKey<?>> OF_TLS =
            List.of(
                    AccessKeys.TLS_LISTENER_CERT,
                    AccessKeys.TLS_LISTENER_KEY,
                    AccessKeys.SSL_ENABLED_PROTOCOLS,
                    CIPHER_SUITES,
                    CLIENT_AUTH,
                    PRINCIPAL_RULES,
                    KEYSTORE_LOCATION,
                    KEYSTORE_TYPE,
                    KEYSTORE_PASSWORD,
                    KEY_PASSWORD,
                    KEYSTORE_KEY,
                    KEYSTORE_CHAIN,
                    TRUSTSTORE_LOCATION,
                    TRUSTSTORE_TYPE,
                    TRUSTSTORE_PASSWORD,
                    TRUSTSTORE_CERTIFICATES);

    /** The settings that can also be given {@linkplain ConfigKey#forListener for one listener}. */
    static final List<ConfigKey<?>> PER_LISTENER =
            Stream.of(
                            OF_TLS,
                            List.of(SASL_MECHANISMS, MAX_REAUTH),
                            KerberosKeys.OF_LISTENER,
                            List.of(BoundKeys.MAX_CONNECTION_CREATION_RATE))
                    .<ConfigKey<?>>flatMap(List::stream)
                    .toList();

    private static final List<ConfigKey<?>> SECRETS =
            Stream.of(PER_LISTENER, RemoteKeys.ALL, List.of(BOOTSTRAP_USERS))
                    .<ConfigKey<?>>flatMap(List::stream)
                    .filter(ConfigKey::isSecret)
                    .toList();

    private SecurityKeys() {}

    /** Whether this is the name of a secret setting, with or without a listener's prefix. */
    public static boolean isSecret(String name) {
        return SECRETS.stream().anyMatch(key -> name.endsWith(key.name()));
    }

    /** The setting that {@code listener.name.NAME.KEY} stands for; empty: there is none. */
    static Optional<ConfigKey<?>> ofListener(String name) {
        Matcher parts = ConfigKey.OF_LISTENER.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return PER_LISTENER.stream()
                .filter(key -> key.name().equals(parts.group(2)))
                .findFirst()
                .map(key -> key.forListener(parts.group(1)));
    }

    /** The same for an environment variable. A name may contain {@code _}, so its end decides. */
    static Optional<ConfigKey<?>> ofListenerVariable(String variable) {
        for (ConfigKey<?> key : PER_LISTENER) {
            String suffix = key.variable().substring(ConfigKey.VARIABLE_PREFIX.length());
            Matcher parts =
                    Pattern.compile(
                                    ConfigKey.VARIABLE_PREFIX
                                            + "LISTENER_NAME_([A-Z][A-Z0-9_]{0,31})_"
                                            + suffix)
                            .matcher(variable);
            if (parts.matches()) {
                return Optional.of(key.forListener(parts.group(1)));
            }
        }
        return Optional.empty();
    }

    private static ConfigKey<String> storeType(String name) {
        return ConfigKey.absent(
                name,
                ConfigType.oneOf("jks", "jceks", "pkcs12", "pem"),
                "none",
                "Accepted for Kafka's files. The content of the store decides its type.");
    }

    private static String defaultListenerName(String text) {
        return text.equalsIgnoreCase(BrokerImage.CLIENT_LISTENER)
                ? BrokerImage.CLIENT_LISTENER
                : NamedListeners.unreservedName(text);
    }

    private static SortedMap<String, SecurityProtocol> protocolMap(String text) {
        SortedMap<String, SecurityProtocol> protocols = new TreeMap<>();
        for (String entry : text.split(",", -1)) {
            String[] parts = entry.split(":", -1);
            if (parts.length != 2) {
                throw new IllegalArgumentException(
                        "has the entry '" + entry.strip() + "'; write EXTERNAL:SASL_SSL");
            }
            String name = NamedListeners.name(parts[0]);
            if (protocols.put(name, protocol(parts[1].strip())) != null) {
                throw new IllegalArgumentException("lists " + name + " twice");
            }
        }
        return Collections.unmodifiableSortedMap(protocols);
    }

    private static SecurityProtocol protocol(String text) {
        try {
            return SecurityProtocol.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("has the unknown protocol '" + text + "'", e);
        }
    }

    private static Set<SaslMechanism> mechanisms(String text) {
        Set<SaslMechanism> mechanisms = EnumSet.noneOf(SaslMechanism.class);
        for (String part : text.split(",", -1)) {
            String name = part.strip();
            mechanisms.add(
                    SaslMechanism.named(name.toUpperCase(Locale.ROOT))
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            "has the unsupported mechanism '" + name + "'")));
        }
        return Collections.unmodifiableSet(mechanisms);
    }
}
