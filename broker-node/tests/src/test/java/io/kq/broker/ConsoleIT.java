package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.kq.runtime.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of a whole node, as a browser and a script see it. */
class ConsoleIT {

    private static final int PORT = FreePorts.next();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static final int WATCHERS_MAX = 16;
    private static final List<Socket> SILENT = new ArrayList<>();

    private static InJvmNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = InJvmNode.start(directory, "admin.listener=127.0.0.1:" + PORT);
        eventually(
                "a topic is made",
                () ->
                        post("topics", "{\"name\":\"orders\",\"partitionCount\":2}")
                                .contains("true"));
    }

    @AfterAll
    static void stop() {
        assertThat(node.faults()).isEmpty();
        node.close();
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return CLIENT.send(request.build(), BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String get(String path) {
        return send(request("/api/v1/" + path)).body();
    }

    private static String post(String path, String json) {
        return send(request("/api/v1/" + path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(json)))
                .body();
    }

    @Test
    void recordsAreWrittenAndFoundByTheirKey() {
        // The key "a" and the value "b", in base64.
        String written =
                post(
                        "topics/orders/records",
                        "{\"records\":[{\"key\":\"YQ==\",\"value\":\"Yg==\"}]}");
        assertThat(written).contains("\"baseOffset\":\"").doesNotContain("error");
        assertThat(get("topics/orders/records?key=a")).contains("\"key\":\"YQ==\"");
        assertThat(get("topics/orders/records?key=b")).doesNotContain("\"key\":\"YQ==\"");
    }

    @Test
    void recordsAreEncodedWithASchemaAndFoundByWhatTheyDecodeTo() {
        assertThat(post("topics", "{\"name\":\"payments\"}")).contains("true");
        String schema =
                "{'type':'record','name':'P','fields':[{'name':'id','type':'long'},"
                    + "{'name':'status','type':{'type':'enum','name':'S','symbols':['PAID','DECLINED']}}]}";
        String submission =
                "{'schema':{'subject':'payments-value','definition':{'text':'%s'}}}"
                        .replace('\'', '"')
                        .formatted(schema.replace("'", "\\\""));
        eventually(
                "it is registered", () -> post("subjects/register", submission).contains("\"id\""));

        assertThat(pay("{'id':4711,'status':'DECLINED'}")).contains("\"baseOffset\":\"0\"");
        assertThat(pay("{'id':12,'status':'PAID'}")).contains("\"baseOffset\":\"1\"");
        assertThat(pay("{'id':1,'status':'LOST'}")).contains("The value cannot be encoded", "LOST");

        assertThat(payments("value", "4711")).containsExactly("0");
        assertThat(payments("value", "\"status\":\"DECLINED\"")).containsExactly("0");
        assertThat(payments("search", "\"status\": \"paid\"")).containsExactly("1");
        assertThat(payments("where", "value.id < 100 and value.status = PAID"))
                .containsExactly("1");
        assertThat(payments("where", "value.id > 0")).containsExactly("0", "1");
        assertThat(get("topics/payments/records?where=id")).contains("invalid at character 1");
    }

    private static String pay(String json) {
        byte[] value = json.replace('\'', '"').getBytes(US_ASCII);
        return post(
                "topics/payments/records?valueSubject=payments-value",
                "{\"records\":[{\"value\":\""
                        + Base64.getEncoder().encodeToString(value)
                        + "\"}]}");
    }

    /** The offsets of the matches. */
    private static Set<String> payments(String parameter, String text) {
        String page =
                get(
                        "topics/payments/records?"
                                + parameter
                                + "="
                                + URLEncoder.encode(text, US_ASCII));
        return JsonParser.parseString(page)
                .getAsJsonObject()
                .getAsJsonArray("partitions")
                .get(0)
                .getAsJsonObject()
                .getAsJsonObject("decodedValues")
                .keySet();
    }

    @Test
    void aTopicListsItsGroupsWithTheirLag() {
        assertThat(post("topics", "{\"name\":\"read\"}")).contains("true");
        eventually(
                "three records are written",
                () ->
                        post("topics/read/records", "{\"records\":[{},{},{}]}")
                                .contains(
                                        "\"baseOffset\":\"0\",\"logStartOffset\":\"0\",\"duplicate\":false}"));
        Map.of("reader", "read", "other", "orders")
                .forEach((group, topic) -> {
                    String offsets = "{\"offsets\":[{\"topic\":\"" + topic + "\",\"offset\":1}]}";
                    eventually(
                            "committed",
                            () -> post("groups/" + group + "/offsets", offsets).equals("{}"));
                });

        String row = "\"committedOffset\":\"1\",\"endOffset\":\"3\",\"lag\":\"2\"";
        assertThat(get("groups/reader/lag")).contains(row);
        assertThat(get("topics/read/groups"))
                .contains("\"group\":\"reader\"", row, "\"examinedCount\":2")
                .doesNotContain("other");
    }

    @Test
    void pagesAreServedWithAPolicyThatLetsNothingElseIn() {
        HttpResponse<String> page = send(request("/"));
        assertThat(page.body()).startsWith("<!doctype html>");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
                .startsWith("default-src 'self';");
        String tag = page.headers().firstValue("ETag").orElseThrow();
        assertThat(send(request("/").header("If-None-Match", tag)).statusCode()).isEqualTo(304);
        assertThat(send(request("/nothing.js")).statusCode()).isEqualTo(404);
    }

    @Test
    void otherSitesAreRefused() {
        HttpResponse<String> foreign =
                send(
                        request("/api/v1/topics")
                                .header("Content-Type", "application/json")
                                .header("Origin", "http://evil.example")
                                .POST(BodyPublishers.ofString("{\"name\":\"evil\"}")));
        assertThat(foreign.statusCode()).isEqualTo(403);
        assertThat(get("topics/evil")).contains("TOPIC_NOT_FOUND");
    }

    @Test
    @Tag("rotation")
    void whoWatchesIsToldOfWhatChanges() throws Exception {
        HttpResponse<InputStream> response =
                CLIENT.send(
                        request(
                                        "/api/v1/watch?call=topics%3Fsearch%3Dwatched&call=history%2Fcluster")
                                .build(),
                        BodyHandlers.ofInputStream());
        assertThat(response.headers().firstValue("Content-Type").orElse(""))
                .startsWith("text/event-stream");
        try (BufferedReader events =
                new BufferedReader(
                        new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            assertThat(events.readLine())
                    .startsWith("data: {\"call\":0,\"status\":200,\"body\":{\"topics\":[]");
            assertThat(post("topics", "{\"name\":\"watched\"}")).contains("true");
            assertThat(nextOf(events, "\"name\":\"watched\"")).contains("\"call\":0");
            // The first reading has no rate yet, and each one has a lag.
            assertThat(nextOf(events, "MEASURE_LAG")).contains("\"call\":1");
        }
    }

    private static String nextOf(BufferedReader events, String text) throws IOException {
        String line = events.readLine();
        while (line != null && !line.contains(text)) {
            line = events.readLine();
        }
        return String.valueOf(line);
    }

    /** They ask for much and read nothing: neither probes nor other readers wait for them. */
    @Test
    void thoseWhoDoNotReadHarmNobody() throws Exception {
        List<Socket> watching = new ArrayList<>();
        try {
            for (int i = 0; i < WATCHERS_MAX + 4; i++) {
                silent("/vendor/uplot.js");
                watching.add(silent("/api/v1/watch?call=health"));
            }
            assertThat(send(request("/livez")).body()).isEqualTo("ok\n");
            assertThat(get("health")).contains("\"healthy\":");
            int refused = 0;
            for (Socket socket : watching) {
                byte[] begin = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
                refused += new String(begin, US_ASCII).endsWith("503") ? 1 : 0;
            }
            // Of the test above one may still be there, who has not been missed yet.
            assertThat(refused).isBetween(4, 5);
        } finally {
            for (Socket socket : SILENT) {
                socket.close();
            }
        }
    }

    private static Socket silent(String path) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), PORT);
        SILENT.add(socket);
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }
}
