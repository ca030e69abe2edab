package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.rest.RestClient;
import io.kq.broker.rpc.http.RawHttpClient;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The admin port and the registry's listener of a node that starts, stops or uses TLS. */
class HttpListenersIT {

    private static final Path PEM = Path.of("../../protocol/src/test/resources/pem");

    private final RestClient admin = new RestClient(FreePorts.next());
    private final RestClient dedicated = new RestClient(FreePorts.next());
    private final StopSequence stop = new StopSequence();

    @TempDir private Path directory;

    private CompletableFuture<Node> start(String... more) {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.add("coordination.shards=1");
        settings.add("admin.listener=127.0.0.1:" + admin.port());
        settings.add("schema.registry.listener=127.0.0.1:" + dedicated.port());
        NodeConfig config = InJvmNode.config(directory, settings.toArray(String[]::new));
        NodeEnvironment environment =
                NodeEnvironment.ofProcess(InJvmNode.HOST, (where, cause) -> {});
        return CompletableFuture.supplyAsync(() -> Node.start(config, environment, stop));
    }

    @AfterEach
    void stopNode() {
        stop.abandonStart();
        stop.run();
    }

    private void assertUnavailable(String state) {
        for (RestClient client : List.of(admin, dedicated)) {
            assertThat(
                            List.of(
                                    client.get("/schemas/ids/1"),
                                    client.post(
                                            "/subjects/s/versions",
                                            RestClient.schema("JSON", "{}"))))
                    .allSatisfy(response -> {
                        assertThat(response.status()).isEqualTo(503);
                        assertThat(response.error()).isEqualTo(503);
                        assertThat(response.body()).contains(state);
                    });
        }
        for (String path : List.of("/api/v1/topics", "/api/v1/watch?call=health", "/")) {
            assertThat(admin.get(path).status()).isEqualTo(503);
            assertThat(admin.get(path).json().get("error").toString()).contains("NOT_READY", state);
        }
        assertThat(admin.get("/livez").status()).isEqualTo(200);
    }

    @Test
    void aNodeThatWaitsForItsQuorumAnswers503() {
        int own = FreePorts.next();
        var _ =
                start(
                        "node.listener=127.0.0.1:" + own,
                        "metadata.listener=127.0.0.1:" + FreePorts.next(),
                        "metadata.peers=0@127.0.0.1:%d,1@127.0.0.1:%d,2@127.0.0.1:%d"
                                .formatted(own, FreePorts.next(), FreePorts.next()));
        eventually("the admin port is open", () -> accepts(admin.port()));
        assertThat(admin.get("/schemas/ids/1").status()).isEqualTo(503);
        eventually("the registry's listener is open", () -> accepts(dedicated.port()));
        assertUnavailable("starting");
    }

    @Test
    void theRegistryListenerRejectsALargeBodyInTheRegistrysFormat() throws IOException {
        Node _ = start().join();
        try (RawHttpClient client = new RawHttpClient(dedicated.port())) {
            client.send("POST /subjects/s/versions HTTP/1.1\r\nContent-Length: 3000000\r\n\r\n{");
            assertThat(client.response())
                    .startsWith("HTTP/1.1 413")
                    .contains("json", "{\"error_code\":413,\"message\":\"the request body");
        }
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException closed) {
            return false;
        }
    }

    @Test
    void aStoppingNodeAnswers503() {
        Node _ = start().join();
        dedicated.register("s", "JSON", "{}");
        for (Stage stage : List.of(Stage.LEAVE, Stage.QUORUM, Stage.SERVICES, Stage.PARTITIONS)) {
            stop.runEarly(stage);
            assertUnavailable("stopping");
        }
    }

    @Test
    void theRegistrysListenerHasTheCertificateAndTlsVersionsOfClientListeners() throws Exception {
        Node _ =
                start(
                                "tls.ca=" + PEM.resolve("ca.pem"),
                                "tls.cert=" + PEM.resolve("rsa.pem"),
                                "tls.key=" + PEM.resolve("rsa-pkcs1.key"),
                                "tls.listener.cert=" + PEM.resolve("public.pem"),
                                "tls.listener.key=" + PEM.resolve("public.pem"),
                                "tls.client.auth=required",
                                "ssl.enabled.protocols=TLSv1.2,TLSv1.3")
                        .join();
        Path ca = PEM.resolve("public-ca.pem");
        TlsFiles.Own own =
                new TlsFiles.Own(PEM.resolve("ec-client-only.pem"), PEM.resolve("ec-sec1.key"));
        SSLContext certified =
                TlsCredentials.ofClient(new TlsFiles(ca, Optional.of(own))).forHttp();
        SSLContext anonymous = TlsCredentials.ofClient(new TlsFiles(ca, Optional.empty())).toHttp();
        for (String version : List.of("TLSv1.2", "TLSv1.3")) {
            assertThat(subjects(certified, version)).startsWith("HTTP/1.1 200");
            assertThat(subjects(anonymous, version)).startsWith("HTTP/1.1 401");
        }
    }

    /** The client offers HTTP/2, as curl does, and the listener must not choose it. */
    private String subjects(SSLContext tls, String version) throws IOException {
        try (SSLSocket socket =
                (SSLSocket) tls.getSocketFactory().createSocket("localhost", dedicated.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setProtocols(new String[] {version});
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write("GET /subjects HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
            assertThat(socket.getApplicationProtocol()).isNotEqualTo("h2");
            return new String(socket.getInputStream().readNBytes(12), US_ASCII);
        }
    }
}
