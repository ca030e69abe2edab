package io.kq.broker.login;

import io.kq.broker.access.CallerName;
import io.kq.broker.listener.CertificateRules;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.rpc.tls.PeerCertificate;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * What a client's certificate means to one listener.
 *
 * @param principal empty: it has no valid name of the configured kind
 * @param isTrusted whether the listener's CAs issued it. A resumed session skips that check of the
 *     handshake, and some JDKs resume a session that another listener began.
 * @param namesNode whether the node port would accept it
 */
record ClientCertificate(
        Optional<Principal> principal, boolean isTrusted, boolean namesNode, long expiresAtMillis) {

    /** The TLS session keeps the result under this name, so that it is parsed once. */
    private static final String CACHE_KEY = "kq.certificate";

    private record Cached(Predicate<SSLSession> trust, Optional<ClientCertificate> certificate) {}

    /** Empty: the client presented none. */
    static Optional<ClientCertificate> of(
            SSLSession session, CertificateRules rules, Predicate<SSLSession> trust) {
        if (session.getValue(CACHE_KEY) instanceof Cached cached && cached.trust().equals(trust)) {
            return cached.certificate();
        }
        Optional<ClientCertificate> found =
                PeerCertificate.of(session)
                        .map(peer ->
                                new ClientCertificate(
                                        rules.naming()
                                                .flatMap(by -> by.name().apply(peer))
                                                .flatMap(CallerName::of),
                                        trust.test(session),
                                        rules.hasNodeTrust() && !peer.nodeIds().isEmpty(),
                                        peer.endsAtMillis()));
        session.putValue(CACHE_KEY, new Cached(trust, found));
        return found;
    }
}
