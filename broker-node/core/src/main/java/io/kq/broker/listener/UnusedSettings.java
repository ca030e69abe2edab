package io.kq.broker.listener;

import static io.kq.broker.config.StartRefusedException.config;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.KerberosKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SecurityKeys;
import io.kq.broker.config.SecurityProtocol;
import io.kq.broker.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rejects security settings that apply to no listener. Their author expects a protection that the
 * node would not give.
 */
final class UnusedSettings {

    private static final String MAP = SecurityKeys.PROTOCOL_MAP.name();

    /** The shared settings that announce TLS. The others only tune it, and may be left over. */
    private static final List<ConfigKey<String>> CERTIFICATE_KEYS =
            List.of(
                    SecurityKeys.KEYSTORE_LOCATION,
                    SecurityKeys.KEYSTORE_KEY,
                    SecurityKeys.KEYSTORE_CHAIN,
                    AccessKeys.TLS_LISTENER_CERT,
                    AccessKeys.TLS_LISTENER_KEY);

    private final Settings settings;
    private final List<ListenerSecurity> listeners;
    private final Map<String, SecurityProtocol> protocols;

    private UnusedSettings(
            Settings settings,
            List<ListenerSecurity> listeners,
            Map<String, SecurityProtocol> protocols) {
        this.settings = settings;
        this.listeners = listeners;
        this.protocols = protocols;
    }

    static void refuse(
            Settings settings,
            SecuredListeners listeners,
            Map<String, SecurityProtocol> protocols) {
        UnusedSettings check = new UnusedSettings(settings, listeners.all(), protocols);
        settings.all().keySet().forEach(check::requireListener);
        listeners.all().forEach(check::requireOwnApply);
        check.requireSharedApply();
    }

    private void requireListener(ConfigKey<?> key) {
        List<String> names = listeners.stream().map(ListenerSecurity::name).toList();
        Optional<String> listener = key.listener().filter(name -> !names.contains(name));
        if (listener.isPresent() && isSet(key)) {
            throw config(
                    "INVALID_CONFIG",
                    key.name() + " is set, but this node has no listener " + listener.get(),
                    "remove it, or use one of " + String.join(", ", names));
        }
    }

    private void requireOwnApply(ListenerSecurity listener) {
        String name = listener.name();
        for (ConfigKey<?> key : SecurityKeys.OF_TLS) {
            if (listener.tls().isEmpty() && isSet(key.forListener(name))) {
                throw config(
                        "INVALID_CONFIG",
                        key.forListener(name).name()
                                + " is set, but "
                                + name
                                + " has no TLS of its own",
                        name.equals(SecuredListeners.ADMIN_HTTP)
                                ? "remove it: admin.listener presents tls.cert"
                                : "remove it, or give " + name + " SSL or SASL_SSL in " + MAP);
            }
        }
        for (ConfigKey<?> key : KerberosKeys.OF_LISTENER) {
            if (!listener.logins().sasl().acceptsTickets() && isSet(key.forListener(name))) {
                throw withoutKerberos(key.forListener(name), name + " does not offer");
            }
        }
        ConfigKey<?> mechanisms = SecurityKeys.SASL_MECHANISMS.forListener(name);
        if (isSet(mechanisms) && !isSasl(listener)) {
            throw config(
                    "INVALID_CONFIG",
                    mechanisms.name() + " is set, but " + name + " is not a SASL listener",
                    "remove it, or give " + name + " SASL_SSL or SASL_PLAINTEXT in " + MAP);
        }
    }

    private void requireSharedApply() {
        List<ListenerSecurity> withTls =
                listeners.stream().filter(one -> one.tls().isPresent()).toList();
        for (ConfigKey<String> key : CERTIFICATE_KEYS) {
            if (withTls.isEmpty() && isSet(key)) {
                throw withoutTls(key);
            }
        }
        if (withTls.isEmpty() && asksForCertificates(NodeKeys.TLS_CLIENT_AUTH)) {
            throw withoutTls(NodeKeys.TLS_CLIENT_AUTH);
        }
        if (asksForCertificates(SecurityKeys.CLIENT_AUTH)
                && withTls.stream().allMatch(this::isSasl)) {
            throw config(
                    "INVALID_CONFIG",
                    "ssl.client.auth is set, but there is no SSL listener that it applies to",
                    "remove it; for a SASL_SSL listener set listener.name.NAME.ssl.client.auth");
        }
        if (isSet(SecurityKeys.SASL_MECHANISMS) && listeners.stream().noneMatch(this::isSasl)) {
            throw config(
                    "INVALID_CONFIG",
                    "sasl.enabled.mechanisms is set, but there is no SASL listener",
                    "remove it, or give a listener SASL_SSL or SASL_PLAINTEXT in " + MAP);
        }
        if (isSet(KerberosKeys.KEYTAB)
                && listeners.stream().noneMatch(one -> one.logins().sasl().acceptsTickets())) {
            throw withoutKerberos(KerberosKeys.KEYTAB, "no listener offers");
        }
    }

    private static RuntimeException withoutKerberos(ConfigKey<?> key, String lack) {
        return config(
                "INVALID_CONFIG",
                key.name() + " is set, but " + lack + " GSSAPI",
                "remove it, or add GSSAPI to sasl.enabled.mechanisms of a SASL listener");
    }

    private static RuntimeException withoutTls(ConfigKey<?> key) {
        return config(
                "MISSING_CONFIG",
                key.name() + " is set, but no client listener has TLS",
                "give a listener SSL or SASL_SSL in " + MAP + ", or set tls.cert, or remove it");
    }

    private boolean isSasl(ListenerSecurity listener) {
        SecurityProtocol protocol = protocols.get(listener.name());
        return protocol != null && protocol.hasSasl();
    }

    private boolean asksForCertificates(ConfigKey<String> key) {
        return !settings.find(key).orElse("none").equals("none");
    }

    private boolean isSet(ConfigKey<?> key) {
        return settings.find(key).isPresent();
    }
}
