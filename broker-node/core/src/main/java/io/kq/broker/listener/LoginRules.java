package io.kq.broker.listener;

import java.time.Duration;

/**
 * How the clients of a listener authenticate, over any protocol.
 *
 * @param lifetime of a login with a password, token or ticket; zero: no limit
 */
public record LoginRules(SaslRules sasl, CertificateRules certificates, Duration lifetime) {

    /** Whether a client without credentials is admitted as {@code User:ANONYMOUS}. */
    public boolean admitsAnonymous() {
        return !sasl.isEnabled() && !certificates.areRequired();
    }

    /** Whether nobody is admitted while the cluster has no SCRAM user. */
    public boolean needsUsers() {
        return sasl.acceptsPasswords()
                && !sasl.acceptsTokens()
                && !sasl.acceptsTickets()
                && !certificates.nameClients();
    }
}
