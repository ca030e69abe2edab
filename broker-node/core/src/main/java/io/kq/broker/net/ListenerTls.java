package io.kq.broker.net;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.listener.CertificateRules.Demand;
import io.kq.broker.listener.TlsRules;
import io.kq.broker.listener.TlsRules.Source;
import io.kq.protocol.rpc.netty.OpenConnections;
import io.kq.protocol.rpc.tls.NativeTls;
import io.kq.protocol.rpc.tls.PeerCertificate;
import io.kq.protocol.rpc.tls.ServerCertificate;
import io.kq.protocol.rpc.tls.ServerContexts;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.runtime.io.FileProblem;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate and the trusted CAs of one client listener. Each is reloaded on its own, so that
 * a bad file never holds up another renewal. Any thread, except for {@link #refresh}.
 */
public final class ListenerTls {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerTls.class);

    private final String name;
    private final TlsRules rules;
    private final Demand demand;
    private final boolean isHttp;

    /** Empty: the node's own is presented. */
    private final Optional<ServerCertificate> certificate;

    /** Empty: the listener has no trust store of its own. */
    private final Optional<TlsCredentials> ownTrust;

    /** Its own or else the node's; empty: neither exists, and no certificates are requested. */
    private final Optional<TlsCredentials> trust;

    private final ServerContexts contexts;
    private final OpenConnections connections = new OpenConnections();

    /** Why the last reload failed, by setting. */
    private final Map<String, String> problems = new ConcurrentHashMap<>();

    /** Replaced when the CAs change, along with the sessions that it could resume. */
    private volatile SslContext context;

    /** Empty: all connections use the JDK's {@link #context}. */
    private final Optional<NativeTls> nativeTls;

    /** Of the latest connection, so that only a change is logged. */
    private final AtomicReference<String> provider = new AtomicReference<>("");

    private interface Load<T> {
        T run() throws IOException;
    }

    /**
     * Reads the files.
     *
     * @param isHttp whether it serves HTTP/1.1 in place of gRPC and Kafka
     * @param mayUseNative whether BoringSSL is allowed
     * @throws StartRefusedException one of them is unusable
     */
    ListenerTls(
            String name,
            TlsRules rules,
            Demand demand,
            boolean isHttp,
            boolean mayUseNative,
            Optional<TlsCredentials> node) {
        this.name = name;
        this.rules = rules;
        this.demand = demand;
        this.isHttp = isHttp;
        this.certificate =
                rules.certificate()
                        .map(source ->
                                load(
                                        source,
                                        () ->
                                                ServerCertificate.read(
                                                        source.files(), rules.secrets())));
        this.ownTrust =
                rules.trust()
                        .map(source ->
                                load(
                                        source,
                                        () ->
                                                TlsCredentials.ofTrustStore(
                                                        source.files(), rules.secrets())));
        this.trust = ownTrust.or(() -> node);
        KeyManager keys =
                certificate
                        .map(ServerCertificate::keyManager)
                        .orElseGet(() -> node.orElseThrow().keyManager());
        this.contexts = new ServerContexts(keys, trust, rules.versions(), rules.cipherSuites());
        this.context = newContext();
        this.nativeTls = mayUseNative && !isHttp ? newNativeTls() : Optional.empty();
    }

    private Optional<NativeTls> newNativeTls() {
        try {
            return NativeTls.of(contexts, clientAuth());
        } catch (SSLException e) {
            LOG.warn("Failed to set up BoringSSL; using the JDK's TLS listener={}", name, e);
            return Optional.empty();
        }
    }

    private <T> T load(Source<?> source, Load<T> load) {
        try {
            return load.run();
        } catch (IOException e) {
            throw StartRefusedException.config(
                    "CERTIFICATE_UNUSABLE",
                    "the listener "
                            + name
                            + " cannot use "
                            + source.setting()
                            + ": "
                            + FileProblem.of(e),
                    "correct it (docs/reference/listeners.md lists the requirements)");
        }
    }

    private ClientAuth clientAuth() {
        return switch (demand) {
            case NONE -> ClientAuth.NONE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            // HTTP answers a missing certificate with a 401 that explains it.
            case REQUIRED -> isHttp ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE;
        };
    }

    private SslContext newContext() {
        ClientAuth clientAuth = clientAuth();
        try {
            return isHttp ? contexts.forHttp(clientAuth) : contexts.forGrpc(clientAuth);
        } catch (SSLException e) {
            throw new IllegalStateException("this JVM cannot create a TLS context", e);
        }
    }

    /**
     * Reloads replaced files, and disconnects clients whose certificates have expired or lost their
     * CA. One thread.
     *
     * @param nodeReloaded whether {@code tls.ca} may have changed since the last call
     */
    void refresh(boolean nodeReloaded) {
        certificate.ifPresent(one -> reload(rules.certificate().orElseThrow(), one::refresh));
        boolean trustChanged =
                ownTrust.map(own -> reload(rules.trust().orElseThrow(), own::refresh))
                        .orElse(nodeReloaded);
        if (trustChanged || nodeReloaded) {
            context = newContext();
        }
        connections.closeUnless(trustChanged ? this::trusts : ListenerTls::isUnexpired);
    }

    /** Whether new files are in use. A failure is logged once. */
    private boolean reload(Source<?> source, Load<Boolean> load) {
        try {
            boolean changed = load.run();
            problems.remove(source.setting());
            if (changed) {
                LOG.info("Reloaded {} listener={}", source.setting(), name);
            }
            return changed;
        } catch (IOException e) {
            String problem = FileProblem.of(e);
            if (!problem.equals(problems.put(source.setting(), problem))) {
                LOG.warn(
                        "Failed to reload {}; keeping the previous one listener={}: {}",
                        source.setting(),
                        name,
                        problem);
            }
            return false;
        }
    }

    private static boolean isUnexpired(SSLSession session) {
        return PeerCertificate.of(session).map(PeerCertificate::isInTime).orElse(true);
    }

    /** Whether the client's certificate, if it presented one, is valid under the current CAs. */
    public boolean trusts(SSLSession session) {
        return trust.map(cas -> cas.stillTrusts(session))
                .orElseGet(() -> PeerCertificate.of(session).isEmpty());
    }

    NodeTls.Status status() {
        return new NodeTls.Status(
                certificate.map(ServerCertificate::expiresAtMillis).orElse(Long.MAX_VALUE),
                !problems.isEmpty());
    }

    /** Those that {@link #refresh} checks. */
    public OpenConnections connections() {
        return connections;
    }

    /** For a new connection. */
    public SslContext context() {
        Optional<SslContext> faster = nativeTls.flatMap(NativeTls::context);
        String selected = faster.isPresent() ? "BoringSSL" : "JDK";
        if (!selected.equals(provider.getAndSet(selected))) {
            LOG.info("Selected the TLS provider listener={} provider={}", name, selected);
        }
        return faster.orElse(context);
    }

    /** The same for a server that does not use Netty's handler. */
    public SSLEngine newEngine() {
        return context.newEngine(ByteBufAllocator.DEFAULT);
    }
}
