package io.kq.protocol.kerberos;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a client gets its Kerberos tickets. With both sources, the ticket cache comes first. The
 * realms and KDCs come from the JVM's {@code java.security.krb5.conf}.
 *
 * @param serviceName the first component of the nodes' principals
 * @param principal the client's; empty: that of the ticket cache
 * @param ticketCache a file; empty: {@code KRB5CCNAME}, or else the user's default
 */
public record KerberosLogin(
        String serviceName,
        Optional<String> principal,
        Optional<Path> keytab,
        boolean usesTicketCache,
        Optional<Path> ticketCache) {

    /** The default of {@code sasl.kerberos.service.name}. */
    public static final String SERVICE_NAME = "kafka";

    public KerberosLogin {
        if (!serviceName.matches("[^/@\\s]+")) {
            throw new IllegalArgumentException(
                    "the service name must be only the first component of a principal, such as"
                            + " kafka");
        }
        if (keytab.isEmpty() && !usesTicketCache) {
            throw new IllegalArgumentException("a Kerberos login needs a keytab or a ticket cache");
        }
        if (keytab.isPresent() && principal.isEmpty()) {
            throw new IllegalArgumentException("a login with a keytab needs a principal");
        }
    }

    /** Logs in with a keytab, and again before the ticket expires. */
    public static KerberosLogin ofKeytab(String principal, Path keytab) {
        return new KerberosLogin(
                SERVICE_NAME, Optional.of(principal), Optional.of(keytab), false, Optional.empty());
    }

    /**
     * Uses the ticket that {@code kinit} has stored, and renews it for as long as the KDC allows.
     */
    public static KerberosLogin ofTicketCache() {
        return new KerberosLogin(
                SERVICE_NAME, Optional.empty(), Optional.empty(), true, Optional.empty());
    }

    /** Returns a copy for nodes with another {@code sasl.kerberos.service.name}. */
    public KerberosLogin withServiceName(String name) {
        return new KerberosLogin(name, principal, keytab, usesTicketCache, ticketCache);
    }
}
