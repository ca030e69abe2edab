package io.kq.broker.admin;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.Listener;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.rpc.http.HttpLimits;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminServerTest {

    private static final int NODE = SampleNode.ID;

    private final SampleNode node = new SampleNode(NODE, 2, NODE);
    private final HttpClient client = HttpClient.newHttpClient();
    private volatile Optional<String> notReady = Optional.of("not an active member");
    private final HttpLimits limits = HttpLimits.of(100, Duration.ofMinutes(10), 0, Clock.system());
    private AdminServer server;

    @BeforeEach
    void open() throws IOException {
        server =
                AdminServer.open(
                        new Listener("admin.listener", new HostPort("127.0.0.1", 0)),
                        Optional.empty(),
                        Optional.empty(),
                        limits,
                        call -> false);
    }

    private void show() {
        server.show(new NodeMetrics(node.sources(), 2), () -> notReady);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private HttpResponse<String> ask(String method, String path)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
        return client.send(
                HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build(),
                BodyHandlers.ofString());
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return ask("GET", path);
    }

    /** It has no certificate to show either, but comes to say so only to who speaks TLS 1.3. */
    @Test
    void speaksNoOlderVersionOfTls() throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, null, null);
        Listener listener = new Listener("admin.listener", new HostPort("127.0.0.1", 0));
        try (AdminServer encrypted =
                        AdminServer.open(
                                listener,
                                Optional.of(tls),
                                Optional.empty(),
                                limits,
                                call -> false);
                SSLSocket socket =
                        (SSLSocket)
                                tls.getSocketFactory()
                                        .createSocket(
                                                InetAddress.getLoopbackAddress(),
                                                encrypted.port())) {
            socket.setSoTimeout(60_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThatThrownBy(socket::startHandshake).hasMessageContaining("protocol_version");
        }
    }

    @Test
    void aNodeThatWaitsForOthersLivesAndIsNotReady() throws Exception {
        assertThat(get("/livez").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").statusCode()).isEqualTo(503);
        assertThat(get("/metrics").statusCode()).isEqualTo(503);
        assertThat(get("/readyz").body()).isEqualTo("not ready: still starting\n");
    }

    @Test
    void aLivingNodeIsReadyWhenItSaysSo() throws Exception {
        show();
        assertThat(get("/livez").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").statusCode()).isEqualTo(503);
        assertThat(get("/readyz").body()).isEqualTo("not ready: not an active member\n");
        notReady = Optional.empty();
        assertThat(get("/readyz").statusCode()).isEqualTo(200);
    }

    @Test
    void metricsTellOfWhatIsLedHereAndWhoLags() throws Exception {
        show();
        node.metadata.lead("t", 2, 2, List.of(NODE, 2, 3));
        node.metadata.lead("t", 2, NODE, List.of(NODE, 2, 3));
        HttpResponse<String> metrics = get("/metrics");
        assertThat(metrics.headers().firstValue("Content-Type").orElse(""))
                .startsWith("text/plain; version=0.0.4");
        assertThat(metrics.body().lines())
                .contains(
                        "kq_replication_leaders 2.0",
                        "kq_replication_under_replicated_partitions 1.0",
                        "kq_replication_under_min_isr_partitions 1.0",
                        "kq_replication_elections_total 1.0",
                        "kq_replication_lag_max_records 20.0",
                        "kq_controller_active 0.0")
                .anyMatch(line -> line.startsWith("jvm_memory_used_bytes{"));
    }

    @Test
    void onlyThePartitionsThatLagMostHaveMetersOfTheirOwn() throws Exception {
        show();
        assertThat(
                        get("/metrics")
                                .body()
                                .lines()
                                .filter(l -> l.startsWith("kq_replication_lag_records{")))
                .hasSize(2)
                .contains(
                        "kq_replication_lag_records{partition=\"2\",replica=\"2\",topic=\"t\"}"
                                + " 20.0");
    }

    @Test
    void nothingElseIsServed() throws Exception {
        assertThat(get("/metrics/x").statusCode()).isEqualTo(404);
        assertThat(get("/").statusCode()).isEqualTo(404);
        HttpResponse<String> posted = ask("POST", "/livez");
        assertThat(posted.statusCode()).isEqualTo(405);
        assertThat(posted.headers().firstValue("Allow")).hasValue("GET, HEAD");
        assertThat(ask("HEAD", "/livez").statusCode()).isEqualTo(200);
    }

    private Socket begun(String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }

    /** Whoever runs nodes kills one that does not say that it lives. */
    @Test
    void probesAreAnsweredWhateverOthersDo() throws Exception {
        show();
        List<Socket> others = new ArrayList<>();
        try {
            for (int i = 0; i < 150; i++) {
                others.add(begun("GET /livez HTTP/1.1\r\nHost: loc"));
                others.add(
                        begun("POST /x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n1"));
                others.add(begun("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n"));
            }
            assertTimeoutPreemptively(
                    Duration.ofSeconds(5),
                    () -> assertThat(get("/livez").statusCode()).isEqualTo(200));
        } finally {
            for (Socket other : others) {
                other.close();
            }
        }
    }

    /** A page at a name of its maker's that leads to this machine reads what is at that name. */
    @Test
    void metricsOfThisMachineAreNotForPagesOfStrangers() throws Exception {
        show();
        for (String host : List.of("evil.example", "localhost", "127.0.0.1:8080")) {
            try (Socket socket =
                    begun(
                            "GET /metrics HTTP/1.1\r\nHost: "
                                    + host
                                    + "\r\nConnection: close\r\n\r\n")) {
                String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
                assertThat(answer.contains("kq_replication_leaders"))
                        .as(host)
                        .isEqualTo(!host.startsWith("evil"));
            }
        }
    }

    @Test
    @Tag("heavy")
    void whatIsNoRequestOrTooLargeIsRefused() throws Exception {
        for (String nonsense :
                List.of(
                        "NONSENSE\r\n\r\n",
                        "GET /" + "x".repeat(100_000) + " HTTP/1.1\r\n\r\n",
                        "POST / HTTP/1.1\r\nContent-Length: 3000000\r\n\r\n"
                                + "x".repeat(2_200_000))) {
            try (Socket socket = begun(nonsense)) {
                String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
                assertThat(answer).startsWith("HTTP/1.1 4");
            }
        }
        assertThat(get("/livez").statusCode()).isEqualTo(200);
    }

    private int statusOfMetrics(String authorization) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + server.port() + "/metrics");
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return client.send(request.build(), BodyHandlers.ofString()).statusCode();
    }

    @Test
    void metricsAreForThoseWhoHaveTheTokenWhereThereIsOne(@TempDir Path directory)
            throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "secret\n");
        close();
        server = second("admin.listener=127.0.0.1:0", "metrics.token.file=" + file).orElseThrow();
        show();
        assertThat(get("/livez").statusCode()).isEqualTo(200);
        assertThat(get("/metrics").headers().firstValue("WWW-Authenticate")).hasValue("Bearer");
        for (String wrong : List.of("", "secret", "Bearer", "Bearer ", "Bearer secret2")) {
            assertThat(statusOfMetrics(wrong)).as(wrong).isEqualTo(401);
        }
        assertThat(statusOfMetrics("Bearer secret")).isEqualTo(200);

        Files.writeString(file, "newer");
        assertThat(statusOfMetrics("Bearer secret")).isEqualTo(401);
        assertThat(statusOfMetrics("Bearer newer")).isEqualTo(200);
        Files.writeString(file, "");
        assertThat(statusOfMetrics("Bearer ")).isEqualTo(401);
        Files.delete(file);
        assertThat(statusOfMetrics("Bearer newer")).isEqualTo(401);
        assertThatThrownBy(() -> second("metrics.token.file=" + file))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("has no token: it cannot be read");
    }

    @Test
    void tokenFileWithSeveralLinesDeniesScrapesButNotTheStart(@TempDir Path directory)
            throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "old\nnew\n");
        close();
        server = second("admin.listener=127.0.0.1:0", "metrics.token.file=" + file).orElseThrow();
        show();
        assertThat(statusOfMetrics("Bearer new")).isEqualTo(401);
    }

    private Optional<AdminServer> second(String... settings) {
        Settings read = ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of(settings));
        return AdminServer.ofSettings(read, Optional.empty(), false, limits, call -> false);
    }

    @Test
    void aPortThatWasAskedForAndIsTakenIsRefused() {
        assertThatThrownBy(() -> second("admin.listener=127.0.0.1:" + server.port()))
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        e ->
                                assertThat(e.forPeople())
                                        .contains(
                                                "is taken", "set admin.listener to another port"));
    }

    @Test
    void goesWithoutTheUsualPortIfAnotherNodeHasIt() throws IOException {
        HostPort usual = HostPort.parse(NodeKeys.ADMIN_LISTENER.defaultText());
        // Where somebody on this machine has it already, so much the better.
        try (ServerSocket taken = new ServerSocket()) {
            try {
                taken.bind(new InetSocketAddress(usual.host(), usual.port()));
            } catch (BindException alreadyTaken) {
                assertThat(taken.isBound()).isFalse();
            }
            assertThat(second()).isEmpty();
        }
    }
}
