package io.kq.deploy.kubernetes;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** etcd, kube-apiserver and kube-controller-manager, listening on loopback only. */
final class ControlPlane implements AutoCloseable {

    /** For any single step; generous, because the machine may be busy. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path programs;
    private final Path directory;
    private final String token = UUID.randomUUID().toString();
    private final int port;
    private final Deque<Process> processes = new ArrayDeque<>();
    private @Nullable HttpClient http;

    /**
     * Starts nothing yet.
     *
     * @param programs the directory with the three servers and kubectl
     * @param directory for their data and logs
     */
    ControlPlane(Path programs, Path directory) throws IOException {
        this.programs = programs;
        this.directory = directory;
        this.port = FreePorts.next();
    }

    /** A path that {@code k8s/test.sh} passes to the suites. */
    static Path property(String name) {
        return Path.of(Objects.requireNonNull(System.getProperty(name), "run deploy/k8s/test.sh"));
    }

    void start() throws IOException, GeneralSecurityException {
        String etcd = "http://127.0.0.1:" + FreePorts.next();
        String peer = "http://127.0.0.1:" + FreePorts.next();
        run(
                "etcd",
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        Path tokens = Files.writeString(file("tokens.csv"), token + ",admin,1,system:masters\n");
        Path key = serviceAccountKey();
        run(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=" + directory,
                "--token-auth-file=" + tokens,
                "--authorization-mode=RBAC",
                "--service-cluster-ip-range=10.96.0.0/24",
                "--service-account-issuer=kq-test",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key);
        // The key is written after the certificate.
        eventually("the API server has a certificate", TIMEOUT, () -> exists("apiserver.key"));
        TlsFiles trust = new TlsFiles(file("apiserver.crt"), Optional.empty());
        http = HttpClient.newBuilder().sslContext(TlsCredentials.ofClient(trust).toHttp()).build();
        eventually(
                "the API server is ready",
                TIMEOUT,
                () -> call("GET", "/readyz", "").statusCode() == 200);
        writeKubeconfig();
        run(
                "kube-controller-manager",
                "--kubeconfig=" + file("kubeconfig"),
                "--controllers=statefulset,disruption,job,garbagecollector",
                "--leader-elect=false",
                "--secure-port=0");
    }

    private Path serviceAccountKey() throws IOException, GeneralSecurityException {
        byte[] key =
                KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate().getEncoded();
        return Files.writeString(
                file("service-accounts.key"),
                "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(key)));
    }

    private void writeKubeconfig() throws IOException {
        Files.writeString(
                file("kubeconfig"),
                """
                apiVersion: v1
                kind: Config
                clusters: [{name: t, cluster: {server: '%s', certificate-authority: '%s'}}]
                users: [{name: t, user: {token: '%s'}}]
                contexts: [{name: t, context: {cluster: t, user: t}}]
                current-context: t
                """
                        .formatted(address(), file("apiserver.crt"), token));
    }

    private void run(String program, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(programs.resolve(program).toString()));
        command.addAll(List.of(options));
        processes.push(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(file(program + ".log").toFile())
                        .start());
    }

    /** One request to the API server; a PATCH is a JSON merge patch. */
    HttpResponse<String> call(String method, String path, String body)
            throws IOException, InterruptedException {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(address() + path))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", type)
                        .timeout(TIMEOUT)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return Objects.requireNonNull(http).send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** The same, for a request that has to succeed. */
    JsonObject json(String method, String path, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> response = call(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    Path kubectl() {
        return programs.resolve("kubectl");
    }

    int port() {
        return port;
    }

    Path certificate() {
        return file("apiserver.crt");
    }

    /** A command that can reach this control plane, and none of the user's own. */
    ProcessBuilder command(List<String> words) {
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", System.getenv("PATH"));
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("KUBECONFIG", file("kubeconfig").toString());
        return builder;
    }

    private String address() {
        return "https://127.0.0.1:" + port;
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private boolean exists(String name) {
        return Files.exists(file(name));
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
