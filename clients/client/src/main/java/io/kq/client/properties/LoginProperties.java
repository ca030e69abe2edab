package io.kq.client.properties;

import io.kq.protocol.kerberos.KerberosLogin;
import io.kq.protocol.scram.PasswordFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The credentials in kq's {@code auth.*} or Kafka's {@code sasl.*} properties; the former override.
 * gRPC has no SASL exchange: the user and password of PLAIN and SCRAM go in a header, as does a
 * Kerberos token.
 */
public record LoginProperties(Optional<Path> token, Optional<PasswordFile> password) {

    private static final String TOKEN_FILE = "auth.token.file";
    private static final String USER = "auth.user";
    private static final String PASSWORD_FILE = "auth.password.file";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String JAAS = "sasl.jaas.config";
    private static final String SASL_USER = "sasl.username";
    private static final String SASL_PASSWORD = "sasl.password";
    private static final String ENDPOINT = "sasl.oauthbearer.token.endpoint.url";

    private static final Set<String> PASSWORD_MECHANISMS =
            Set.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    private static final String ALTERNATIVES =
            "use PLAIN, SCRAM or GSSAPI, a token in " + TOKEN_FILE + ", or a client certificate";

    private static final LoginProperties NONE =
            new LoginProperties(Optional.empty(), Optional.empty());

    /** Translates them; no file but the JVM's JAAS file is opened yet. */
    public static LoginProperties of(PropertyValues values) {
        if (values.has(TOKEN_FILE) || values.has(PASSWORD_FILE)) {
            return ofFiles(values);
        }
        SecurityProtocol protocol = SecurityProtocol.of(values);
        Optional<String> saslKey = saslKey(values);
        if (protocol == SecurityProtocol.UNSET && saslKey.isPresent()) {
            throw values.unsupported(
                    saslKey.get(),
                    saslKey.get() + " cannot be used without a SASL security.protocol",
                    "add security.protocol=SASL_SSL");
        }
        return protocol.usesSasl() ? ofSasl(values) : NONE;
    }

    /** Whether the properties select SASL and give it credentials. */
    public static boolean hasSaslCredentials(PropertyValues values) {
        return SecurityProtocol.of(values).usesSasl()
                && (namesCredentials(values) || isKerberos(values.text(MECHANISM)));
    }

    /** Whether the properties have SASL credentials, besides which no JAAS file is read. */
    public static boolean namesCredentials(PropertyValues values) {
        return Stream.of(JAAS, SASL_PASSWORD, ENDPOINT, KerberosProperties.KEYTAB)
                .anyMatch(values::has);
    }

    /** Whether they select Kerberos: by name, or as Kafka's default beside one of its settings. */
    public static boolean selectsKerberos(PropertyValues values) {
        return values.has(MECHANISM)
                ? isKerberos(values.text(MECHANISM))
                : !values.has(SASL_PASSWORD)
                        && Stream.of(KerberosProperties.SERVICE, KerberosProperties.KEYTAB)
                                .anyMatch(values::has);
    }

    private static boolean isKerberos(Optional<String> mechanism) {
        return mechanism.filter(KerberosProperties.MECHANISM::equalsIgnoreCase).isPresent();
    }

    /** Says if SASL settings go unused, or protect less than they do in Kafka's clients. */
    public static List<String> warnings(PropertyValues values) {
        SecurityProtocol protocol = SecurityProtocol.of(values);
        if (protocol == SecurityProtocol.SASL_PLAINTEXT
                && values.text(MECHANISM).orElse("").toUpperCase(Locale.ROOT).startsWith("SCRAM")) {
            return List.of(
                    "kq's clients have no SCRAM exchange: with security.protocol=SASL_PLAINTEXT"
                            + " they send the password unencrypted.");
        }
        if (protocol.usesSasl() || protocol == SecurityProtocol.UNSET) {
            return List.of();
        }
        return saslKey(values).stream()
                .map(key -> "'" + key + "' has no effect with security.protocol=" + protocol + ".")
                .toList();
    }

    private static Optional<String> saslKey(PropertyValues values) {
        return Stream.of(JAAS, SASL_PASSWORD, ENDPOINT, MECHANISM).filter(values::has).findFirst();
    }

    private static LoginProperties ofFiles(PropertyValues values) {
        Optional<Path> file = values.path(PASSWORD_FILE);
        if (file.isEmpty()) {
            return new LoginProperties(values.path(TOKEN_FILE), Optional.empty());
        }
        if (values.has(TOKEN_FILE)) {
            throw values.invalid(
                    TOKEN_FILE,
                    "a token file and a password file are both set",
                    "remove "
                            + TOKEN_FILE
                            + " (KQ_TOKEN_FILE) or "
                            + PASSWORD_FILE
                            + " (KQ_PASSWORD_FILE)");
        }
        Optional<String> user = values.text(USER);
        if (user.isEmpty()) {
            throw values.invalid(
                    PASSWORD_FILE,
                    "a password file is set, but no user",
                    "set " + USER + " (KQ_USER)");
        }
        return password(values, USER, user.get(), file.get(), Optional.empty());
    }

    private static LoginProperties ofSasl(PropertyValues values) {
        String mechanism = values.text(MECHANISM).orElse("PLAIN").toUpperCase(Locale.ROOT);
        if (mechanism.equals("OAUTHBEARER")) {
            return ofOauth(values);
        }
        if (!PASSWORD_MECHANISMS.contains(mechanism) && !selectsKerberos(values)) {
            throw values.unsupported(
                    MECHANISM, MECHANISM + "=" + mechanism + " is not supported", ALTERNATIVES);
        }
        if (values.has(JAAS)) {
            return ofJaas(values);
        }
        if (selectsKerberos(values)) {
            return kerberos(values, KerberosProperties.withoutJaas(values));
        }
        if (!values.has(SASL_USER) || !values.has(SASL_PASSWORD)) {
            throw values.invalid(
                    SecurityProtocol.KEY,
                    "security.protocol selects SASL, but no user and password are set",
                    "set "
                            + JAAS
                            + "; only the tools under Kafka's names read KafkaClient from"
                            + " java.security.auth.login.config");
        }
        String user = values.text(SASL_USER).orElseThrow();
        return password(
                values, SASL_USER, user, Path.of(SASL_PASSWORD), values.secret(SASL_PASSWORD));
    }

    private static LoginProperties ofOauth(PropertyValues values) {
        if (!values.text(ENDPOINT).orElse("").startsWith("file:")) {
            throw values.unsupported(
                    values.has(ENDPOINT) ? ENDPOINT : MECHANISM,
                    "kq's clients do not request OAuth tokens",
                    "save a token in a file, and name it in " + TOKEN_FILE);
        }
        return new LoginProperties(values.path(ENDPOINT), Optional.empty());
    }

    private static LoginProperties ofJaas(PropertyValues values) {
        String text = values.secret(JAAS).orElseThrow();
        String form = "write: LOGIN_MODULE required username=\"USER\" password=\"PASSWORD\";";
        JaasConfig jaas;
        try {
            jaas = JaasConfig.parse(text);
        } catch (IllegalArgumentException e) {
            throw values.invalid(JAAS, JAAS + ": " + e.getMessage(), form);
        }
        boolean isKerberosModule = jaas.module().equals(KerberosProperties.MODULE);
        if (values.has(MECHANISM) && isKerberos(values.text(MECHANISM)) != isKerberosModule) {
            throw values.unsupported(
                    JAAS,
                    JAAS
                            + ": "
                            + jaas
                            + " is not supported with "
                            + MECHANISM
                            + "="
                            + values.text(MECHANISM).orElseThrow(),
                    "GSSAPI needs "
                            + KerberosProperties.MODULE
                            + ", and no other mechanism can use it");
        }
        if (isKerberosModule) {
            return kerberos(values, KerberosProperties.ofOptions(values, JAAS, jaas.options()));
        }
        if (!Set.of("PlainLoginModule", "ScramLoginModule").contains(jaas.module())) {
            throw values.unsupported(JAAS, JAAS + ": " + jaas + " is not supported", ALTERNATIVES);
        }
        if ("true".equalsIgnoreCase(jaas.options().get("tokenauth"))) {
            throw values.unsupported(JAAS, "delegation tokens are not supported", ALTERNATIVES);
        }
        String user = jaas.options().getOrDefault("username", "");
        String password = jaas.options().getOrDefault("password", "");
        if (user.isEmpty() || password.isEmpty()) {
            throw values.invalid(
                    JAAS, JAAS + " has no " + (user.isEmpty() ? "username" : "password"), form);
        }
        return password(values, JAAS, user, Path.of(JAAS), Optional.of(password));
    }

    private static LoginProperties kerberos(PropertyValues values, KerberosLogin login) {
        boolean plaintext = SecurityProtocol.of(values) == SecurityProtocol.SASL_PLAINTEXT;
        return new LoginProperties(
                Optional.empty(), Optional.of(PasswordFile.ofKerberos(login, plaintext)));
    }

    private static LoginProperties password(
            PropertyValues values, String key, String user, Path file, Optional<String> inline) {
        boolean plaintext = SecurityProtocol.of(values) == SecurityProtocol.SASL_PLAINTEXT;
        try {
            return new LoginProperties(
                    Optional.empty(), Optional.of(new PasswordFile(user, file, inline, plaintext)));
        } catch (IllegalArgumentException e) {
            throw values.invalid(key, key + ": " + e.getMessage(), "");
        }
    }
}
