package io.kq.broker.config;

import java.util.List;

/** Settings of SASL/GSSAPI; part of {@link KeyCatalog#ALL}. */
public final class KerberosKeys {

    public static final ConfigKey<String> KEYTAB =
            ConfigKey.absent(
                    "sasl.kerberos.keytab",
                    ConfigType.text(),
                    "required with GSSAPI",
                    "The keytab with the node's service keys. A changed file is reloaded within a"
                            + " second.");

    public static final ConfigKey<String> SERVICE_NAME =
            ConfigKey.of(
                    "sasl.kerberos.service.name",
                    new ConfigType<>("name", "", KerberosKeys::serviceName),
                    "kafka",
                    "Clients log in with a ticket for any host of this service in the keytab. The"
                            + " HTTP ports use `HTTP`, unless it is set with their prefix.");

    public static final ConfigKey<KerberosName> PRINCIPAL =
            ConfigKey.absent(
                    "sasl.kerberos.principal",
                    new ConfigType<>("SERVICE/HOST@REALM", "", KerberosKeys::principal),
                    "all of `sasl.kerberos.service.name`",
                    "Accepts only tickets for this principal of the keytab, as Kafka does. It"
                            + " overrides `sasl.kerberos.service.name`.");

    public static final ConfigKey<KerberosNames> NAME_RULES =
            ConfigKey.of(
                    "sasl.kerberos.principal.to.local.rules",
                    new ConfigType<>("rules", "", KerberosNames::parse),
                    "DEFAULT",
                    "Kafka's rules that turn a Kerberos principal into a user name. `DEFAULT` takes"
                            + " the first component of a principal in the default realm.");

    public static final ConfigKey<String> KRB5_CONF =
            ConfigKey.absent(
                    "java.security.krb5.conf",
                    ConfigType.text(),
                    "the JVM option of this name, or else `/etc/krb5.conf`",
                    "The Kerberos configuration of the whole JVM. A node reads the default realm,"
                            + " the permitted clock skew and the encryption types from it.");

    /** The settings that can also be given for one listener. */
    public static final List<ConfigKey<?>> OF_LISTENER =
            List.of(KEYTAB, SERVICE_NAME, PRINCIPAL, NAME_RULES);

    private KerberosKeys() {}

    private static String serviceName(String text) {
        if (!text.matches("[^/@\\s]+")) {
            throw new IllegalArgumentException(
                    "must be only the first component of a principal, such as kafka");
        }
        return text;
    }

    private static KerberosName principal(String text) {
        return KerberosName.parse(text)
                .filter(name -> !name.primary().isEmpty() && !text.contains("*"))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "is not a principal such as kafka/host@EXAMPLE.COM"));
    }
}
