package io.kq.protocol.rpc.tls;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;

/**
 * A client listener's BoringSSL context, which encrypts with less CPU than the JDK's. It is used
 * only where it accepts the same clients as the JDK's (ADR 119). Any thread.
 *
 * <p>It takes reloaded keys by itself and trusts no CA, so it is never replaced. Netty frees its
 * native memory when it is garbage collected.
 */
public final class NativeTls {

    private static final Set<String> KEY_ALGORITHMS = Set.of("RSA", "EC");

    private final X509KeyManager keys;
    private final SslContext context;

    private NativeTls(X509KeyManager keys) throws SSLException {
        this.keys = keys;
        this.context =
                GrpcSslContexts.configure(SslContextBuilder.forServer(keys), SslProvider.OPENSSL)
                        .protocols(TlsCredentials.VERSION)
                        .build();
    }

    /**
     * For gRPC and Kafka clients; empty if the listener needs the JDK, or the library is missing.
     */
    public static Optional<NativeTls> of(ServerContexts listener, ClientAuth asked)
            throws SSLException {
        // BoringSSL rejects EdDSA client certificates, cannot restrict the suites of TLS 1.3, and
        // has its own rules for TLS 1.2.
        boolean equivalent =
                asked == ClientAuth.NONE
                        && listener.versions() == TlsVersions.TLS_1_3
                        && listener.cipherSuites().containsAll(CipherSuites.OF_TLS_1_3);
        return equivalent && listener.keys() instanceof X509KeyManager keys && OpenSsl.isAvailable()
                ? Optional.of(new NativeTls(keys))
                : Optional.empty();
    }

    /** For a new connection; empty while the listener's key is one that needs the JDK. */
    public Optional<SslContext> context() {
        // The key manager has one key, whatever type is asked for. A reload may retire its alias.
        X509Certificate[] chain = keys.getCertificateChain(keys.chooseServerAlias("", null, null));
        return chain != null && KEY_ALGORITHMS.contains(chain[0].getPublicKey().getAlgorithm())
                ? Optional.of(context)
                : Optional.empty();
    }
}
