package io.kq.broker.rpc.http;

import io.kq.protocol.rpc.tls.PeerCertificate;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * What an HTTP request presents, before it is authenticated.
 *
 * @param authorization the header's value
 * @param certificate the session, if it has a client certificate that is still trusted
 * @param lostTrust it has one that no longer is, as a resumed session may
 */
public record HttpCredentials(
        Optional<String> authorization, Optional<SSLSession> certificate, boolean lostTrust) {

    public static HttpCredentials of(HttpCall call, Predicate<SSLSession> trusted) {
        Optional<SSLSession> presented =
                call.tls().filter(session -> PeerCertificate.of(session).isPresent());
        Optional<SSLSession> valid = presented.filter(trusted);
        return new HttpCredentials(
                Optional.ofNullable(call.headers().get("authorization")),
                valid,
                presented.isPresent() && valid.isEmpty());
    }

    /** Whether the client port would have refused this client in its TLS handshake. */
    public boolean failsHandshake(boolean certificatesRequired) {
        return lostTrust || (certificatesRequired && certificate.isEmpty());
    }

    /** Leaves out the header, which is a secret. */
    @Override
    public String toString() {
        return "HttpCredentials";
    }
}
