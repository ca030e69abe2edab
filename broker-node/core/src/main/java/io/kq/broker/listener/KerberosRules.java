package io.kq.broker.listener;

import static io.kq.broker.config.StartRefusedException.config;

import io.kq.broker.config.KerberosKeys;
import io.kq.broker.config.KerberosName;
import io.kq.broker.config.KerberosNames;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The Kerberos tickets that a listener accepts, and how it names their holders.
 *
 * @param service the first component of the principals whose keys it uses
 * @param principal narrows those further. If it is of another service, only its realm does.
 */
public record KerberosRules(
        Path keytab, String service, Optional<KerberosName> principal, KerberosNames names) {

    /** RFC 4559. */
    private static final String HTTP_SERVICE = "HTTP";

    static KerberosRules of(ListenerSettings listener) {
        Optional<String> keytab = listener.find(KerberosKeys.KEYTAB);
        if (keytab.isEmpty()) {
            throw config(
                    "MISSING_CONFIG",
                    "sasl.enabled.mechanisms gives the listener "
                            + listener.name()
                            + " GSSAPI, but it has no keytab",
                    "set " + KerberosKeys.KEYTAB.name());
        }
        Optional<KerberosName> principal = listener.find(KerberosKeys.PRINCIPAL);
        return new KerberosRules(
                Path.of(keytab.get()),
                principal
                        .map(KerberosName::primary)
                        .orElseGet(() -> listener.get(KerberosKeys.SERVICE_NAME)),
                principal,
                listener.get(KerberosKeys.NAME_RULES));
    }

    /** The same for an HTTP port, as far as it has no settings of its own. */
    KerberosRules onHttp(ListenerSettings port) {
        Optional<KerberosName> own = port.own(KerberosKeys.PRINCIPAL);
        return new KerberosRules(
                port.own(KerberosKeys.KEYTAB).map(Path::of).orElse(keytab),
                own.map(KerberosName::primary)
                        .or(() -> port.own(KerberosKeys.SERVICE_NAME))
                        .orElse(HTTP_SERVICE),
                own.or(() -> principal),
                port.own(KerberosKeys.NAME_RULES).orElse(names));
    }

    /**
     * Whether a key of this principal counts. Whoever shares a key can issue a ticket in any name,
     * so a keytab's other keys must not.
     */
    public boolean usesKeyOf(KerberosName owner, String defaultRealm) {
        if (!owner.primary().equals(service)) {
            return false;
        }
        if (principal.isEmpty()) {
            return true;
        }
        KerberosName only = principal.get();
        return owner.realm().equals(only.realm().isEmpty() ? defaultRealm : only.realm())
                && (!only.primary().equals(service) || owner.instance().equals(only.instance()));
    }

    /** The principals whose keys count, for messages. */
    public String wanted() {
        return principal
                .filter(only -> only.primary().equals(service))
                .map(KerberosName::toString)
                .orElse("the service " + service);
    }
}
