package io.kq.client.properties;

import io.kq.protocol.kerberos.KerberosLogin;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** A Kerberos login as Kafka's Java clients or librdkafka configure it. */
final class KerberosProperties {

    static final String MECHANISM = "GSSAPI";
    static final String MODULE = "Krb5LoginModule";
    static final String SERVICE = "sasl.kerberos.service.name";
    static final String KEYTAB = "sasl.kerberos.keytab";

    private static final String PRINCIPAL = "sasl.kerberos.principal";
    private static final String JAAS_FILE = "java.security.auth.login.config";

    private KerberosProperties() {}

    /**
     * Without {@code sasl.jaas.config}: a keytab, the JVM's JAAS file, or else the ticket cache.
     */
    static KerberosLogin withoutJaas(PropertyValues values) {
        Optional<Path> keytab = values.path(KEYTAB);
        if (keytab.isEmpty() && System.getProperty(JAAS_FILE) != null) {
            return ofOptions(values, SecurityProtocol.KEY, optionsOfJvm(values));
        }
        Map<String, String> options = new HashMap<>();
        values.text(PRINCIPAL).ifPresent(principal -> options.put("principal", principal));
        keytab.ifPresent(file -> options.put("keytab", file.toString()));
        options.put(keytab.isPresent() ? "usekeytab" : "useticketcache", "true");
        return ofOptions(values, keytab.isPresent() ? KEYTAB : SERVICE, options);
    }

    private static Map<String, String> optionsOfJvm(PropertyValues values) {
        AppConfigurationEntry[] modules;
        try {
            modules = Configuration.getConfiguration().getAppConfigurationEntry("KafkaClient");
        } catch (SecurityException unreadable) {
            // The parser's message can quote a password.
            modules = null;
        }
        if (modules == null || !modules[0].getLoginModuleName().endsWith("." + MODULE)) {
            throw values.invalid(
                    SecurityProtocol.KEY,
                    JAAS_FILE + " names no readable file with a " + MODULE + " in KafkaClient",
                    "correct it, or set sasl.jaas.config");
        }
        Map<String, String> options = new HashMap<>();
        modules[0]
                .getOptions()
                .forEach((name, value) ->
                        options.put(name.toLowerCase(Locale.ROOT), String.valueOf(value)));
        return options;
    }

    /**
     * Translates the options of the JDK's login module.
     *
     * @param key the property to which an error refers
     * @param options by name in lower case
     */
    static KerberosLogin ofOptions(PropertyValues values, String key, Map<String, String> options) {
        Optional<String> inOptions = Optional.ofNullable(options.get("servicename"));
        Optional<String> service = values.text(SERVICE).or(() -> inOptions);
        if (inOptions.isPresent() && !inOptions.equals(service)) {
            throw values.invalid(
                    SERVICE, SERVICE + " differs from serviceName in the JAAS entry", "remove one");
        }
        try {
            return new KerberosLogin(
                    service.orElse(KerberosLogin.SERVICE_NAME),
                    Optional.ofNullable(options.get("principal")),
                    file(options, "keytab").filter(set -> isTrue(options, "usekeytab")),
                    isTrue(options, "useticketcache"),
                    file(options, "ticketcache"));
        } catch (IllegalArgumentException e) {
            throw values.invalid(
                    key,
                    key + ": " + e.getMessage(),
                    "a JAAS entry needs useTicketCache=true, or useKeyTab=true, keyTab and"
                            + " principal");
        }
    }

    private static boolean isTrue(Map<String, String> options, String name) {
        return "true".equalsIgnoreCase(options.get(name));
    }

    private static Optional<Path> file(Map<String, String> options, String name) {
        return Optional.ofNullable(options.get(name))
                .map(path -> Path.of(path.replaceFirst("(?i)^file:", "")));
    }
}
