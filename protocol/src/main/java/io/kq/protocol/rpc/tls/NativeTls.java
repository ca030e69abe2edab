package io.kq.protocol.rpc.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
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

    /** The bit of a certificate's key usage (RFC 5280, 4.2.1.3). */
    private static final int DIGITAL_SIGNATURE = 0;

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
        return equivalent && listener.keys() instanceof X509KeyManager keys && isAvailable()
                ? Optional.of(new NativeTls(keys))
                : Optional.empty();
    }

    /** The library is built for glibc. With musl, loading it can crash the JVM. */
    private static boolean isAvailable() {
        return !usesMusl(Path.of("/proc/self/maps")) && OpenSsl.isAvailable();
    }

    /** Whether the process with these memory mappings has loaded musl; see proc_pid_maps(5). */
    static boolean usesMusl(Path mappings) {
        try {
            return Files.readString(mappings, ISO_8859_1).contains("/ld-musl-");
        } catch (IOException notLinux) {
            return false;
        }
    }

    /** For a new connection; empty while the listener's certificate is one that needs the JDK. */
    public Optional<SslContext> context() {
        // The key manager has one key, whatever type is asked for. A reload may retire its alias.
        X509Certificate[] chain = keys.getCertificateChain(keys.chooseServerAlias("", null, null));
        return chain != null && canPresent(chain[0]) ? Optional.of(context) : Optional.empty();
    }

    private static boolean canPresent(X509Certificate certificate) {
        boolean[] keyUsage = certificate.getKeyUsage();
        return switch (certificate.getPublicKey().getAlgorithm()) {
            case "RSA" -> true;
            // BoringSSL enforces the key usage, which the JDK leaves to the client.
            case "EC" -> keyUsage == null || keyUsage[DIGITAL_SIGNATURE];
            default -> false;
        };
    }
}
