package io.kq.broker.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Calls a registry's REST API on loopback. In JSON, single quotes stand for double ones. */
public record RestClient(int port, List<String> headers) {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A response. */
    public record Response(int status, String body, String type) {

        /** The body of a 200, with single quotes. */
        public String ok() {
            assertThat(status).as(body).isEqualTo(200);
            return body.replace('"', '\'');
        }

        /** The {@code error_code}, after checking that it agrees with the status. */
        public int error() {
            assertThat(status).as(body).isNotEqualTo(200);
            int code = json().get("error_code").getAsInt();
            assertThat(Integer.toString(code)).startsWith(Integer.toString(status));
            return code;
        }

        public JsonObject json() {
            return JsonParser.parseString(body).getAsJsonObject();
        }
    }

    public RestClient(int port) {
        this(port, List.of());
    }

    public RestClient with(String header, String value) {
        return new RestClient(
                port, Stream.concat(headers.stream(), Stream.of(header, value)).toList());
    }

    /** The body of a request with this schema. */
    public static JsonObject schema(String type, String text) {
        JsonObject body = new JsonObject();
        body.addProperty("schemaType", type);
        body.addProperty("schema", text.replace('\'', '"'));
        return body;
    }

    /** Registers a schema and returns its id. */
    @CanIgnoreReturnValue
    public int register(String subject, String type, String text) {
        Response response = post("/subjects/" + subject + "/versions", schema(type, text));
        assertThat(response.ok()).startsWith("{'id':");
        return response.json().get("id").getAsInt();
    }

    public Response get(String path) {
        return send("GET", path, "");
    }

    public Response post(String path, JsonObject body) {
        return send("POST", path, body.toString());
    }

    public Response put(String path, String body) {
        return send("PUT", path, body.replace('\'', '"'));
    }

    public Response delete(String path) {
        return send("DELETE", path, "");
    }

    public Response send(String method, String path, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(Duration.ofMinutes(1))
                        .header("Content-Type", MediaTypes.DEFAULT);
        for (int i = 0; i < headers.size(); i += 2) {
            request.setHeader(headers.get(i), headers.get(i + 1));
        }
        try {
            HttpResponse<String> response =
                    HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Response(
                    response.statusCode(),
                    response.body(),
                    response.headers().firstValue("Content-Type").orElse(""));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
