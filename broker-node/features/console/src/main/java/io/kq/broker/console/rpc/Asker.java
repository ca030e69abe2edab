package io.kq.broker.console.rpc;

import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Who sent a request, as far as HTTP says it.
 *
 * @param authorization a token or password, in the form of its header; empty: none
 * @param host where from: {@code 10.0.0.7}
 * @param certificate the TLS session, if the client presented a trusted certificate
 */
public record Asker(Optional<String> authorization, String host, Optional<SSLSession> certificate) {

    /** A client without a certificate. */
    public Asker(Optional<String> authorization, String host) {
        this(authorization, host, Optional.empty());
    }
}
