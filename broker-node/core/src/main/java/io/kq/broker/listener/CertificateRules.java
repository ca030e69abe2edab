package io.kq.broker.listener;

import java.util.Optional;

/**
 * What a listener does with client certificates.
 *
 * @param naming empty: a certificate names nobody, as on a SASL_SSL listener
 * @param hasNodeTrust whether {@code tls.ca} verifies them. Only then does a node's URI in one mean
 *     anything: any other CA could write it too.
 */
public record CertificateRules(
        Demand demand, Optional<CertificateNaming> naming, boolean hasNodeTrust) {

    public static final CertificateRules NONE =
            new CertificateRules(Demand.NONE, Optional.empty(), false);

    /** The values of {@code ssl.client.auth}. */
    public enum Demand {
        NONE,
        REQUESTED,
        REQUIRED
    }

    public boolean areRequested() {
        return demand != Demand.NONE;
    }

    public boolean areRequired() {
        return demand == Demand.REQUIRED;
    }

    /** Whether a client can authenticate with a certificate alone. */
    public boolean nameClients() {
        return areRequested() && naming.isPresent();
    }
}
