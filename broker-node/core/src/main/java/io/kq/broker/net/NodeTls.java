package io.kq.broker.net;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.protocol.rpc.netty.OpenConnections;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.io.FileProblem;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's own certificate, which the ports between nodes present and require of their peers. */
public final class NodeTls {

    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    private final TlsCredentials credentials;
    private final OpenConnections nodes = new OpenConnections();
    private volatile Contexts contexts;

    /** Written by the refresher's thread only; empty: all was well. */
    private volatile String problem = "";

    /**
     * What there is to watch.
     *
     * @param endsAtMillis when the node's certificate ends, since the epoch
     * @param refusesNewer whether there are newer files that cannot be used
     */
    public record Status(long endsAtMillis, boolean refusesNewer) {}

    /** With the sessions that were begun by it: new ones are made when certificates change. */
    private record Contexts(SslContext forNodes, SslContext toNodes) {}

    private NodeTls(TlsCredentials credentials) throws SSLException {
        this.credentials = credentials;
        this.contexts = newContexts();
    }

    private Contexts newContexts() throws SSLException {
        return new Contexts(credentials.forNodes(), credentials.toNodes());
    }

    /**
     * Looks for replaced files; says once what is wrong with them. Disconnects nodes whose
     * certificates have expired or lost their CA. One thread.
     *
     * @return whether new files are in use
     */
    boolean refresh() {
        String now = "";
        boolean replaced = false;
        try {
            replaced = credentials.refresh();
            if (replaced) {
                contexts = newContexts();
                LOG.info("Read new certificates; new connections use them");
            }
        } catch (IOException e) {
            now = FileProblem.of(e);
        }
        if (!now.equals(problem) && !now.isEmpty()) {
            LOG.warn("Cannot use the new certificate files, keeping the previous ones: {}", now);
        }
        problem = now;
        nodes.closeUnless(credentials::stillTrusts);
        return replaced;
    }

    /** As of the last {@link #refresh}. Any thread. */
    Status status() {
        return new Status(credentials.endsAtMillis(), !problem.isEmpty());
    }

    /** Connections to the node port: sessions, feeds, replication and forwarded calls. */
    public OpenConnections nodes() {
        return nodes;
    }

    /**
     * As the settings have it; empty: nothing is encrypted. Reads the files.
     *
     * @throws StartRefusedException one of them is missing or cannot be used
     */
    static Optional<NodeTls> of(int nodeId, Settings settings) {
        List<ConfigKey<String>> keys =
                List.of(NodeKeys.TLS_CERT, NodeKeys.TLS_KEY, NodeKeys.TLS_CA);
        if (keys.stream().noneMatch(key -> settings.find(key).isPresent())) {
            return Optional.empty();
        }
        TlsFiles files =
                new TlsFiles(
                        path(settings, NodeKeys.TLS_CA),
                        Optional.of(
                                new TlsFiles.Own(
                                        path(settings, NodeKeys.TLS_CERT),
                                        path(settings, NodeKeys.TLS_KEY))));
        try {
            return Optional.of(new NodeTls(TlsCredentials.ofNode(files, nodeId)));
        } catch (IOException e) {
            throw StartRefusedException.config(
                    "CERTIFICATE_UNUSABLE",
                    "TLS cannot be used: " + FileProblem.of(e),
                    "correct tls.cert, tls.key and tls.ca (docs/deploy/security.md lists the"
                            + " requirements)");
        }
    }

    private static Path path(Settings settings, ConfigKey<String> key) {
        return Path.of(
                settings.find(key)
                        .orElseThrow(() ->
                                StartRefusedException.config(
                                        "MISSING_CONFIG",
                                        key.name() + " is not set, but other tls settings are",
                                        "set tls.cert, tls.key and tls.ca, or none")));
    }

    /** For the Raft port, which has gRPC of its own. */
    public TlsCredentials credentials() {
        return credentials;
    }

    /** For the admin port. */
    public SSLContext forHttp() {
        try {
            return credentials.forHttp();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /** The current context of the node port. */
    public SslContext forNodes() {
        return contexts.forNodes();
    }

    /** The current context for connections to other nodes. */
    public SslContext toNodes() {
        return contexts.toNodes();
    }
}
