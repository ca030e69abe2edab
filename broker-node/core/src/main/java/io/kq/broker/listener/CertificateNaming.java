package io.kq.broker.listener;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.SecurityKeys;
import io.kq.protocol.rpc.tls.PeerCertificate;
import java.util.Optional;
import java.util.function.Function;

/**
 * How a client certificate becomes a user name.
 *
 * @param source where the name comes from, for the message to a client that has none
 * @param name empty: the certificate has none
 */
public record CertificateNaming(String source, Function<PeerCertificate, Optional<String>> name) {

    static CertificateNaming of(ListenerSettings settings) {
        return settings.find(SecurityKeys.PRINCIPAL_RULES)
                .map(rules ->
                        new CertificateNaming(
                                "name under " + SecurityKeys.PRINCIPAL_RULES.name(),
                                certificate -> rules.nameOf(certificate.subject())))
                .orElseGet(() -> ofPart(settings.node().get(AccessKeys.AUTH_CERTIFICATE_NAME)));
    }

    private static CertificateNaming ofPart(String part) {
        return switch (part) {
            case "dn" -> new CertificateNaming("subject", one -> Optional.of(one.subject()));
            case "uri" ->
                    new CertificateNaming("URI among its alternative names", PeerCertificate::uri);
            default -> new CertificateNaming("common name", PeerCertificate::commonName);
        };
    }
}
