package io.kq.system.drill;

import static io.kq.runtime.Eventually.eventually;

import com.google.gson.Gson;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** The process of {@code drill/Shop.java}, with an empty disk of its own. */
final class ShopProcess implements AutoCloseable {

    private static final Path EXAMPLES = Path.of("../examples/systems").toAbsolutePath();

    private final int port = FreePorts.next();
    private final Process process;

    ShopProcess(Path directory, String bootstrap) throws IOException {
        Files.createDirectories(directory);
        Path worker =
                Files.writeString(
                        directory.resolve("worker.properties"),
                        Files.readString(EXAMPLES.resolve("connect/worker.properties"))
                                .replace("${bootstrap}", bootstrap)
                                .replace("${port}", Integer.toString(port))
                                .replace("${group}", "connect"));
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx512m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-XX:MetaspaceSize=256m",
                                "-Dlog4j2.configurationFile="
                                        + EXAMPLES.resolve("common/log4j2.properties"),
                                "-Djava.io.tmpdir=" + directory,
                                "-cp",
                                System.getProperty("kq.drill.classpath"),
                                "Shop",
                                bootstrap,
                                directory.resolve("state").toString(),
                                worker.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("shop.log").toFile())
                        .start();
    }

    /** An exactly-once source that copies a file to the topic {@code lines}. */
    void createConnector(Path file) {
        String config =
                new Gson()
                        .toJson(
                                Map.of(
                                        "connector.class",
                                        "org.apache.kafka.connect.file.FileStreamSourceConnector",
                                        "file",
                                        file.toString(),
                                        "topic",
                                        "lines",
                                        "exactly.once.support",
                                        "required"));
        request("PUT", "/connectors/journal/config", config);
    }

    boolean hasConnector() {
        return request("GET", "/connectors", "").contains("journal");
    }

    private String request(String method, String path, String body) {
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(Drill.TIMEOUT)
                        .build();
        AtomicReference<String> result = new AtomicReference<>("");
        eventually(
                "Connect accepts " + request,
                Drill.TIMEOUT,
                () -> {
                    HttpResponse<String> response =
                            http.send(request, HttpResponse.BodyHandlers.ofString());
                    result.set(response.body());
                    return response.statusCode() < 300;
                });
        return String.valueOf(result.get());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
