package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.kq.internal.v1.AllocateProducerIdsRequest;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.ControllerServiceGrpc;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that know each other by certificate, and those who come to them. */
@Tag("slow")
class TlsIT {

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static Shell stranger;
    private static Shell user;

    @BeforeAll
    static void start() {
        stranger = Shell.in(directory);
        assertThat(stranger.run("kq certs dev --dir certs --client alice").exitCode()).isZero();
        cluster =
                Cluster.prepare(directory.resolve("cluster"), 3, Map.of("tls.ca", file("ca.pem")));
        cluster.nodes()
                .forEach(node ->
                        node.start(
                                Map.of(
                                        "tls.cert",
                                        file("node-" + node.id() + ".pem"),
                                        "tls.key",
                                        file("node-" + node.id() + ".key"))));
        cluster.nodes().forEach(node -> node.awaitReady());
        stranger = stranger.against(cluster);
        user = stranger.with("KQ_TLS_CA", file("ca.pem"));
        assertThat(user.run("kq topics --create --topic t --replication-factor 3").exitCode())
                .isZero();
    }

    private static String file(String name) {
        return directory.resolve("certs").resolve(name).toString();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void recordsGoToAllReplicasAndBack() {
        assertThat(user.run("echo one | kq produce -t t --sync").exitCode()).isZero();
        assertThat(user.run("kq consume -t t --from-beginning --max-messages 1").out())
                .isEqualTo("one\n");
        assertThat(user.run("kq topics --describe --under-replicated-partitions").out()).isEmpty();
    }

    @Test
    void whoDoesNotEncryptOrTrustsOthersIsToldThatNobodyAnswers() {
        assertNobody(stranger, "kq topics --list --request-timeout 3s");
        assertThat(stranger.run("kq certs dev --dir others --nodes 0").exitCode()).isZero();
        String others = directory.resolve("others").resolve("ca.pem").toString();
        assertNobody(stranger.with("KQ_TLS_CA", others), "kq topics --list");
    }

    /** On a busy machine the command can time out before a handshake has failed. */
    private static void assertNobody(Shell shell, String command) {
        eventually(
                "the error names TLS",
                () -> {
                    Ran ran = shell.run(command);
                    assertThat(ran.exitCode()).as(ran.toString()).isEqualTo(5);
                    assertThat(ran.err()).doesNotContain("\tat ");
                    if (ran.err().contains("TLS")) {
                        return true;
                    }
                    assertThat(ran.err()).contains("accepts the connection but does not answer");
                    return false;
                });
    }

    @Test
    void onlyNodesOpenTheNodePort() throws IOException {
        assertThat(identify("node-1")).isZero();
        assertThatThrownBy(() -> identify("client-alice"))
                .isInstanceOf(StatusRuntimeException.class);
    }

    /** Whoever has stolen one node's key is that node, and no other. */
    @Test
    void nodesSpeakInTheirOwnNamesOnly() throws IOException {
        assertThatThrownBy(() ->
                        call(
                                "node-1",
                                channel ->
                                        ControllerServiceGrpc.newBlockingStub(channel)
                                                .allocateProducerIds(idsOf(2))))
                .hasMessageContaining("PERMISSION_DENIED")
                .hasMessageContaining("not for node 2");
        assertThatThrownBy(() ->
                        call(
                                "node-1",
                                channel ->
                                        ControllerServiceGrpc.newBlockingStub(channel)
                                                .allocateProducerIds(idsOf(1))))
                .as("it is asked for its epoch")
                .message()
                .doesNotContain("PERMISSION_DENIED");
    }

    private static AllocateProducerIdsRequest idsOf(int broker) {
        return AllocateProducerIdsRequest.newBuilder().setBrokerId(broker).build();
    }

    /** Asks node 0 who it is, with somebody's certificate. */
    private static int identify(String who) throws IOException {
        return call(
                who,
                channel ->
                        BirthServiceGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(30, TimeUnit.SECONDS)
                                .identify(IdentifyRequest.getDefaultInstance())
                                .getNodeId());
    }

    /** Asks something at the node port of node 0. */
    private static <A> A call(String who, Function<ManagedChannel, A> question) throws IOException {
        TlsCredentials credentials =
                TlsCredentials.ofClient(
                        new TlsFiles(
                                Path.of(file("ca.pem")),
                                Optional.of(
                                        new TlsFiles.Own(
                                                Path.of(file(who + ".pem")),
                                                Path.of(file(who + ".key"))))));
        EventLoopGroup loops = TunedTransport.eventLoops("caller", 1);
        ManagedChannel channel =
                TunedTransport.secured(
                                TunedTransport.channel("127.0.0.1", port("node.listener"), loops),
                                () -> toNodes(credentials))
                        .build();
        try {
            return question.apply(channel);
        } finally {
            channel.shutdownNow();
            var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private static SslContext toNodes(TlsCredentials credentials) {
        try {
            return credentials.toNodes();
        } catch (SSLException e) {
            throw new AssertionError(e);
        }
    }

    private static int port(String listener) {
        String address = Objects.requireNonNull(cluster.node(0).setting(listener));
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    @Test
    void noPortSpeaksInTheClear() throws IOException {
        for (String listener : new String[] {"listeners", "node.listener", "metadata.listener"}) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(listener))) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream()
                        .write(
                                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
                                        .getBytes(US_ASCII));
                socket.shutdownOutput();
                byte[] answer = socket.getInputStream().readAllBytes();
                // Nothing, or an alert of TLS (RFC 8446, 5.1), never settings of HTTP/2.
                assertThat(answer.length == 0 || answer[0] == 21).as(listener).isTrue();
            }
        }
    }

    @Test
    void noPortSpeaksAnOlderVersion() throws IOException {
        for (String listener : new String[] {"listeners", "node.listener", "metadata.listener"}) {
            try (SSLSocket socket =
                    (SSLSocket)
                            SSLSocketFactory.getDefault()
                                    .createSocket(
                                            InetAddress.getLoopbackAddress(), port(listener))) {
                socket.setSoTimeout(60_000);
                socket.setEnabledProtocols(new String[] {"TLSv1.2"});
                assertThatThrownBy(socket::startHandshake)
                        .as(listener)
                        .hasMessageContaining("protocol_version");
            }
        }
    }

    @Test
    void newCertificatesNeedNoRestart() throws IOException {
        Path log = directory.resolve("cluster/node-2/logs/kq.log");
        for (String name : new String[] {"node-2.pem", "node-2.key"}) {
            Files.delete(Path.of(file(name)));
        }
        assertThat(user.run("kq certs dev --dir certs").out().lines()).hasSize(2);
        eventually(
                "node 2 reads its new certificate",
                Duration.ofSeconds(60),
                () -> {
                    try (Stream<String> lines = Files.lines(log)) {
                        return lines.anyMatch(line -> line.contains("Read new certificates"));
                    }
                });
        assertThat(user.run("kq topics --list -b " + cluster.node(2).address()).out())
                .isEqualTo("t\n");
    }

    @Test
    void aNodeRefusesToStartWithCertificatesThatCannotBeUsed() {
        Ran ran =
                stranger.run(
                        "kq server check-config --override node.id=0 --override tls.ca=certs/ca.pem"
                                + " --override tls.cert=certs/ca.pem --override tls.key=nowhere");
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("nowhere", "[CERTIFICATE_UNUSABLE]", "next: ");
        assertThat(check("node-0", "node-1")).contains("is not the key of");
        assertThat(check("client-alice", "client-alice")).contains("would be refused", "node/0");
        assertThat(check("node-1", "node-1")).contains("would be refused", "node/0");
        assertThat(check("node-0", "node-0")).isEmpty();
    }

    /** What node 0 has to say of a certificate and a key. */
    private static String check(String certificate, String key) {
        return stranger.run(
                        "kq server check-config --override node.id=0 --override tls.ca=certs/ca.pem"
                                + " --override tls.cert=certs/"
                                + certificate
                                + ".pem --override tls.key=certs/"
                                + key
                                + ".key")
                .err();
    }
}
