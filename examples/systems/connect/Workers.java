import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** A distributed Kafka Connect cluster, controlled through its REST API. */
final class Workers {

    static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** By worker id, which is the address of its REST API. */
    private final Map<String, Child> running = new LinkedHashMap<>();

    /** Starts the workers, and waits until all have joined their group. */
    Workers(String bootstrap, String group, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            int port = Example.freePort();
            Map<String, ?> values = Map.of("bootstrap", bootstrap, "group", group, "port", port);
            String name = "worker-" + i;
            String config =
                    Example.write(
                            name + ".properties",
                            Example.template("connect/worker.properties", values));
            running.put(
                    "127.0.0.1:" + port,
                    Child.java(name, "org.apache.kafka.connect.cli.ConnectDistributed", config));
        }
        for (String worker : running.keySet()) {
            Example.await(
                    worker + " is healthy",
                    () -> !send(worker, "GET", "/health", "").isMissingNode());
        }
    }

    /** Creates the connector that a file of the examples defines, and returns its name. */
    String create(String file, Map<String, ?> values) throws Exception {
        String definition = Example.template(file, values);
        String name = JSON.readTree(definition).get("name").asText();
        Example.await(
                name + " is created",
                () -> {
                    send(any(), "POST", "/connectors", definition);
                    return !send(any(), "GET", "/connectors/" + name, "").isMissingNode();
                });
        return name;
    }

    /** Sends an idempotent request, and repeats it during a rebalance. */
    void request(String method, String path, String body) throws Exception {
        Example.await(
                method + " " + path + " succeeds",
                () -> !send(any(), method, path, body).isMissingNode());
    }

    /** Waits until a live worker runs the connector's first task. */
    void awaitRunning(String connector) throws Exception {
        Example.await(
                connector + " is running",
                () -> {
                    JsonNode task = task(connector);
                    return task.path("state").asText().equals("RUNNING")
                            && running.containsKey(task.path("worker_id").asText());
                });
    }

    void killWorkerOf(String connector) throws Exception {
        awaitRunning(connector);
        running.remove(task(connector).get("worker_id").asText()).kill();
    }

    void stop() {
        running.values().forEach(Child::stop);
    }

    private JsonNode task(String connector) throws InterruptedException, IOException {
        JsonNode status = send(any(), "GET", "/connectors/" + connector + "/status", "");
        if (status.findValuesAsText("state").contains("FAILED")) {
            throw new AssertionError(connector + " has failed: " + status);
        }
        return status.path("tasks").path(0);
    }

    private String any() {
        return running.keySet().iterator().next();
    }

    /** The body of the response, or a missing node if the request may succeed later. */
    private JsonNode send(String worker, String method, String path, String body)
            throws InterruptedException, IOException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + worker + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(Duration.ofSeconds(100))
                        .build();
        HttpResponse<String> response;
        try {
            response = http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException notListeningYet) {
            return MissingNode.getInstance();
        }
        if (response.statusCode() == 400) {
            throw new AssertionError(method + " " + path + " is invalid: " + response.body());
        }
        if (response.statusCode() >= 300) {
            return MissingNode.getInstance();
        }
        return response.body().isEmpty() ? JSON.nullNode() : JSON.readTree(response.body());
    }
}
