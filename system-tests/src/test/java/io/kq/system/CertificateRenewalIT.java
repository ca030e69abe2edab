package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.protocol.rpc.tls.PeerCertificate;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.system.harness.Authority;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.IdleGroups;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A running cluster outlives its first certificate, then its first CA, and still fails over. */
@Tag("rotation")
class CertificateRenewalIT {

    private static final Duration FIRST_LIFETIME = Duration.ofSeconds(45);

    /** Nodes look for new files every ten seconds. */
    private static final Duration RENEW_BEFORE = Duration.ofSeconds(15);

    private static final Duration LONG = Duration.ofHours(12);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void clusterFailsOverAfterItsCertificatesAndItsCaWereReplaced() throws Throwable {
        Path ca = directory.resolve("ca.pem");
        Path certificate = directory.resolve("node.pem");
        Path key = directory.resolve("node.key");
        Authority oldCa = new Authority(directory, "old");
        Authority newCa = new Authority(directory, "new");
        Authority.Issued renewed = oldCa.issue(LONG);
        Authority.Issued rotated = newCa.issue(LONG);
        Authority.Issued first = oldCa.issue(FIRST_LIFETIME);
        Authority.replace(ca, oldCa.certificatePem());
        first.writeTo(certificate, key);
        Path clientCa = directory.resolve("client-ca.pem");
        Authority.replace(clientCa, oldCa.certificatePem() + newCa.certificatePem());
        Map<String, String> tls =
                Map.of(
                        "tls.ca",
                        ca.toString(),
                        "tls.cert",
                        certificate.toString(),
                        "tls.key",
                        key.toString());

        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), 3, tls)) {
            ClientConfig client =
                    ClientConfig.of(cluster.bootstrap())
                            .withTls(new TlsFiles(clientCa, Optional.empty()));
            PeerCertificate expiring = new PeerCertificate(first.certificate());
            cluster.nodes().forEach(NodeProcess::start);
            awaitReadyOrRenewalTime(cluster, expiring);
            renewed.writeTo(certificate, key);
            Authority.replace(ca, oldCa.certificatePem() + newCa.certificatePem());
            cluster.nodes().forEach(NodeProcess::awaitReady);

            try (ClusterUnderLoad load =
                    new ClusterUnderLoad(
                            directory,
                            cluster,
                            ClusterUnderLoad.lightPlanFor(cluster, client.tls()))) {
                load.start();
                IdleGroups.commit(load);
                eventually("the first certificate expires", TIMEOUT, () -> !expiring.isInTime());
                killController(cluster, client);
                load.awaitProgress();
                cluster.startDeadNodes();

                try (SSLSocket raftPort = connect(cluster, "metadata.listener", renewed, clientCa);
                        SSLSocket nodePort = connect(cluster, "node.listener", renewed, clientCa)) {
                    awaitReload(cluster, () -> rotated.writeTo(certificate, key));
                    assertThat(isClosed(raftPort) || isClosed(nodePort)).isFalse();
                    awaitReload(cluster, () -> Authority.replace(ca, newCa.certificatePem()));
                    eventually(
                            "the Raft port drops the old CA's connection",
                            () -> isClosed(raftPort));
                    eventually(
                            "the node port drops the old CA's connection",
                            () -> isClosed(nodePort));
                }
                killController(cluster, client);
                load.awaitProgress();
                IdleGroups.assertKept(load);
                load.finishUntrimmed();
                load.checkHistory();
            }
        }
    }

    /** On a slow machine the renewal cannot wait for the nodes. */
    private static void awaitReadyOrRenewalTime(Cluster cluster, PeerCertificate expiring) {
        long renewalMillis = expiring.endsAtMillis() - RENEW_BEFORE.toMillis();
        eventually(
                "the nodes are ready",
                TIMEOUT,
                () ->
                        System.currentTimeMillis() > renewalMillis
                                || cluster.nodes().stream()
                                        .allMatch(node -> node.output().contains(" ready ")));
    }

    /** Once all replicas are in sync, so that the partitions can do without it. */
    private static void killController(Cluster cluster, ClientConfig client) {
        AtomicInteger leader = new AtomicInteger();
        try (KqAdmin admin = KqAdmin.open(client)) {
            eventually(
                    "the cluster is healthy",
                    TIMEOUT,
                    () -> {
                        leader.set(admin.describeQuorum().get().leader());
                        return leader.get() >= 0 && admin.health().get().healthy();
                    });
        }
        cluster.node(leader.get()).kill();
    }

    private static void awaitReload(Cluster cluster, Executable replaceFiles) throws Throwable {
        Map<NodeProcess, Long> before = new HashMap<>();
        for (NodeProcess node : cluster.nodes()) {
            before.put(node, reloads(node));
        }
        replaceFiles.execute();
        before.forEach((node, count) ->
                eventually("node " + node.id() + " reloads", TIMEOUT, () -> reloads(node) > count));
    }

    private static long reloads(NodeProcess node) throws IOException {
        return Files.readAllLines(node.configFile().resolveSibling("logs/kq.log")).stream()
                .filter(line -> line.contains("Read new certificates"))
                .count();
    }

    /** An idle HTTP/2 connection to a port of node 0, as another node would have. */
    private SSLSocket connect(Cluster cluster, String listener, Authority.Issued own, Path ca)
            throws Exception {
        TlsFiles.Own files =
                new TlsFiles.Own(directory.resolve("peer.pem"), directory.resolve("peer.key"));
        own.writeTo(files.certificates(), files.key());
        TlsCredentials credentials = TlsCredentials.ofClient(new TlsFiles(ca, Optional.of(files)));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {credentials.keyManager()},
                new TrustManager[] {credentials.nodeTrust()},
                null);
        String address = Objects.requireNonNull(cluster.node(0).setting(listener));
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), port);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.getOutputStream()
                .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(US_ASCII));
        socket.setSoTimeout(100);
        return socket;
    }

    private static boolean isClosed(SSLSocket socket) {
        try {
            socket.getInputStream().readAllBytes();
            return true;
        } catch (SocketTimeoutException stillOpen) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }
}
