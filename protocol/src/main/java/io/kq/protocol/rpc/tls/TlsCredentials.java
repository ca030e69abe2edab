package io.kq.protocol.rpc.tls;

import io.grpc.netty.GrpcSslContexts;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;

/**
 * Keys and authorities of {@link TlsFiles}, and what Netty needs to use them. Files that are
 * replaced count for connections made after the next {@link #refresh}. Any thread.
 */
public final class TlsCredentials {

    /** The only one that kq speaks, unless a client listener has other {@link TlsVersions}. */
    public static final String VERSION = "TLSv1.3";

    /**
     * The JDK links each resumed session to the one that it came from, so a lasting connection
     * retains the sessions of all later ones until they can no longer be resumed: a day by default.
     */
    private static final long NODE_RESUMPTION_SECONDS = 600;

    /** One for the same files, so that clients who share connections can see that they may. */
    private static final Map<Use, TlsCredentials> LOADED = new ConcurrentHashMap<>();

    private record Use(TlsFiles files, OptionalInt nodeId) {}

    private final Use use;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();

    /** Of servers by the name that was dialled, and of clients. */
    private final AdvancedTlsX509TrustManager hosts;

    /** Of nodes, whatever address they have now. */
    private final AdvancedTlsX509TrustManager nodes;

    private volatile PemFiles loaded;

    private TlsCredentials(Use use) throws IOException {
        this.use = use;
        try {
            this.hosts =
                    AdvancedTlsX509TrustManager.newBuilder()
                            .setVerification(Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION)
                            .build();
            this.nodes =
                    AdvancedTlsX509TrustManager.newBuilder()
                            .setVerification(Verification.CERTIFICATE_ONLY_VERIFICATION)
                            .setSslSocketAndEnginePeerVerifier(new NodeCertificate())
                            .build();
        } catch (CertificateException e) {
            throw new IOException("this JVM has no X.509 trust manager", e);
        }
        this.loaded = PemFiles.read(use.files(), use.nodeId());
        trustAndShow(loaded);
    }

    /**
     * Loads a client's, once in a process.
     *
     * @throws IOException a file cannot be read, or is not what it should be; the message names it
     */
    public static TlsCredentials ofClient(TlsFiles files) throws IOException {
        return of(new Use(files, OptionalInt.empty()));
    }

    /**
     * Loads a node's: its certificate has to name it, and to be issued by the authorities.
     *
     * @throws IOException as {@link #ofClient}
     */
    public static TlsCredentials ofNode(TlsFiles files, int nodeId) throws IOException {
        return of(new Use(files, OptionalInt.of(nodeId)));
    }

    /**
     * Loads the CAs of a listener's clients. Not shared, so that {@link #refresh} tells each
     * listener of a change.
     *
     * @throws IOException as {@link #ofClient}
     */
    public static TlsCredentials ofTrustStore(Path file, TlsSecrets secrets) throws IOException {
        return new TlsCredentials(
                new Use(new TlsFiles(file, Optional.empty(), secrets), OptionalInt.empty()));
    }

    private static TlsCredentials of(Use use) throws IOException {
        TlsCredentials known = LOADED.get(use);
        if (known != null) {
            return known;
        }
        TlsCredentials made = new TlsCredentials(use);
        TlsCredentials first = LOADED.putIfAbsent(use, made);
        return first == null ? made : first;
    }

    /**
     * Loads files that were replaced since. What was loaded before stays until all of them can be
     * used together.
     *
     * @return whether there is anything new
     * @throws IOException as {@link #ofClient}
     */
    public synchronized boolean refresh() throws IOException {
        if (PemFiles.written(use.files()).equals(loaded.written())) {
            return false;
        }
        PemFiles found = PemFiles.read(use.files(), use.nodeId());
        trustAndShow(found);
        loaded = found;
        return true;
    }

    private void trustAndShow(PemFiles found) throws IOException {
        try {
            hosts.updateTrustCredentials(PemFiles.array(found.authorities()));
            nodes.updateTrustCredentials(PemFiles.array(found.authorities()));
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificates cannot be used: " + e.getMessage(), e);
        }
        PrivateKey key = found.key();
        if (key != null) {
            keys.updateIdentityCredentials(PemFiles.array(found.certificates()), key);
        }
    }

    /** When the first of the certificates that this end shows ends, since the epoch. */
    public long endsAtMillis() {
        return loaded.certificates().stream()
                .mapToLong(certificate -> new PeerCertificate(certificate).endsAtMillis())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Checks who is at the other end of a session that may be an old one: a resumed session is not
     * checked by itself, and its authority may be trusted no more.
     *
     * @throws GeneralSecurityException it is no node, or not any more
     */
    public void requireNode(SSLSession session) throws GeneralSecurityException {
        X509Certificate[] chain;
        try {
            chain = chain(session);
        } catch (SSLPeerUnverifiedException nobody) {
            throw new CertificateException("the peer presented no certificate", nobody);
        }
        loaded.requireNode(chain);
    }

    /**
     * Whether the other end of a session that began a while ago may go on as who it said it is:
     * what it showed may have ended since, or its authority be trusted no more. Who showed nothing
     * may.
     */
    public boolean stillTrusts(SSLSession session) {
        try {
            loaded.requireIssued(chain(session));
            return true;
        } catch (SSLPeerUnverifiedException showedNothing) {
            return true;
        } catch (GeneralSecurityException trustedNoMore) {
            return false;
        }
    }

    private static X509Certificate[] chain(SSLSession session) throws SSLPeerUnverifiedException {
        return Arrays.stream(session.getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
    }

    /** Verifies the certificates of clients and of servers by name. */
    TrustManager hostTrust() {
        return hosts;
    }

    /** For a server that only nodes may connect to. */
    public SslContext forNodes() throws SSLException {
        return serverBuilder(keys, ClientAuth.REQUIRE)
                .trustManager(nodes)
                .sessionTimeout(NODE_RESUMPTION_SECONDS)
                .build();
    }

    /** For a client of nodes, who shows a certificate if it has one. */
    public SslContext toHosts() throws SSLException {
        return clientBuilder().trustManager(hosts).build();
    }

    /** For a node that connects to others. */
    public SslContext toNodes() throws SSLException {
        return clientBuilder().trustManager(nodes).sessionTimeout(NODE_RESUMPTION_SECONDS).build();
    }

    private static SslContextBuilder serverBuilder(KeyManager keys, ClientAuth auth) {
        return GrpcSslContexts.configure(SslContextBuilder.forServer(keys), SslProvider.JDK)
                .protocols(VERSION)
                .clientAuth(auth);
    }

    private SslContextBuilder clientBuilder() {
        SslContextBuilder builder =
                GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                        .protocols(VERSION);
        return use.files().own().isPresent() ? builder.keyManager(keys) : builder;
    }

    /** For an HTTP server. It treats an untrusted optional client certificate as absent. */
    public SSLContext forHttp() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {keys}, new TrustManager[] {new OptionalClientTrust(hosts)}, null);
        return context;
    }

    /** For clients of such servers, who check the name that they dialled. */
    public SSLContext toHttp() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {hosts}, null);
        return context;
    }

    /** What this end shows, for libraries that bring their own gRPC. */
    public KeyManager keyManager() {
        return keys;
    }

    /** Trusts nodes only, for such libraries. */
    public TrustManager nodeTrust() {
        return nodes;
    }
}
