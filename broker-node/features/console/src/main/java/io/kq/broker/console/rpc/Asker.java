package io.kq.broker.console.rpc;

import io.kq.broker.login.Identity;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Who sent a request, as far as HTTP says it.
 *
 * @param authorization a token or password, in the form of its header; empty: none
 * @param host where from: {@code 10.0.0.7}
 * @param certificate the TLS session, if the client presented a trusted certificate
 * @param verified the holder of a Kerberos ticket, whom the port has already authenticated
 */
public record Asker(
        Optional<String> authorization,
        String host,
        Optional<SSLSession> certificate,
        Optional<Identity> verified) {

    /** A client whom the services authenticate. */
    public Asker(Optional<String> authorization, String host, Optional<SSLSession> certificate) {
        this(authorization, host, certificate, Optional.empty());
    }

    /** A client without a certificate. */
    public Asker(Optional<String> authorization, String host) {
        this(authorization, host, Optional.empty());
    }
}
