package io.kq.system.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.embedded.EmbeddedKq;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code kq schemas import} from a source that returns at most two elements of a list. */
@Tag("rotation")
class SchemaImportIT {

    private static final int PAGE_MAX = 2;
    private static final Pattern OFFSET = Pattern.compile("offset=(\\d+)");

    private final Map<String, Object> responses = new ConcurrentHashMap<>();
    private HttpServer source;
    private EmbeddedKq node;
    private Kq kq;
    private String command;

    @BeforeEach
    void start() throws IOException {
        source = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        source.createContext("/", this::respond);
        source.start();
        node = EmbeddedKq.start();
        kq = new Kq(node.address(0));
        command = "schemas import --from http://localhost:" + source.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        source.stop(0);
        node.close();
    }

    private void respond(HttpExchange exchange) throws IOException {
        Object found = responses.get(exchange.getRequestURI().getPath());
        if (found instanceof List<?> list) {
            Matcher offset = OFFSET.matcher(String.valueOf(exchange.getRequestURI().getQuery()));
            int skipped = offset.find() ? Integer.parseInt(offset.group(1)) : 0;
            found = list.stream().skip(skipped).limit(PAGE_MAX).toList();
        }
        byte[] body = new Gson().toJson(found).getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(found == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private void add(String subject, int version, int id, String text, String... referenced) {
        String path = "/subjects/" + subject + "/versions";
        responses.put(path, IntStream.rangeClosed(1, version).boxed().toList());
        Map<String, Object> json =
                new HashMap<>(Map.of("id", id, "schema", text.replace('\'', '"')));
        for (String other : referenced) {
            json.put("references", List.of(Map.of("name", other, "subject", other, "version", 1)));
        }
        responses.put(path + "/" + version, json);
    }

    @Test
    void listsAllThatWouldFailAndCopiesTheRestOnlyOnRequest() {
        responses.put(
                "/subjects", List.of(":.test:a", "broken", "gone", "good", "twin", "user", "x-1"));
        add("broken", 1, 1, "'text'");
        add("good", 1, 2, "'int'");
        add("good", 2, 3, "'long'");
        add("good", 3, 4, "'double'");
        add("twin", 1, 4, "'string'");
        add("user", 1, 5, "'int'", "broken");
        responses.put("/schemas/ids/7", Map.of("schema", "\"null\""));
        responses.put("/schemas/ids/7/versions", List.of(Map.of("subject", "cut", "version", 1)));
        String excluding = command + " --exclude x-.*";

        Kq.Result dryRun = kq.run(excluding + " --dry-run", "");
        assertThat(dryRun.exitCode()).isEqualTo(1);
        assertThat(dryRun.out().lines().map(line -> line.replaceFirst(": .*", "")))
                .containsExactly(
                        "Cannot import :.test:a",
                        "Cannot import broken version 1",
                        "Cannot import cut",
                        "Cannot import gone",
                        "Cannot import twin version 1",
                        "Cannot import user version 1",
                        "Excluded 1 subject(s).",
                        "Would import 3 version(s) of 1 subject(s).");

        assertThat(kq.run(excluding, "").err()).contains("Nothing was changed", "--skip-failed");
        assertThat(kq.ok("schemas config")).contains("READWRITE");
        assertThat(kq.ok("schemas list -o json")).doesNotContain("good");

        assertThat(kq.ok(excluding + " --skip-failed")).contains("Imported 3 version(s)");
        assertThat(kq.ok("schemas get --id 4")).isEqualTo("'double'\n");
        assertThat(kq.ok("schemas config")).contains("READWRITE");
        assertThat(kq.run("schemas get --subject twin", "").err()).contains("kq schemas list");
    }

    @Test
    void continuesAnInterruptedImportAndReportsConflictsWithIt() {
        responses.put("/subjects", List.of("inner", "outer"));
        String inner = "{'type':'fixed','name':'F','size':1}";
        add("inner", 1, 10, inner);
        add("outer", 1, 11, "['F']", "inner");
        kq.ok("schemas config --mode import");
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(node.address(0)))) {
            SchemaDefinition first = SchemaDefinition.of(SchemaType.AVRO, inner.replace('\'', '"'));
            admin.schemas().register(new NewSchema("inner", first, false, 10, 1)).join();
        }

        assertThat(kq.ok(command)).startsWith("Imported 2 version(s)");
        assertThat(kq.ok("schemas get --subject outer --resolved")).isEqualTo("[" + inner + "]\n");

        Kq.Result dryRun = kq.run(command + " --dry-run", "");
        assertThat(dryRun.exitCode()).isZero();
        assertThat(dryRun.err()).contains("needs --force");

        add("outer", 2, 10, "'int'");
        assertThat(kq.run(command + " --force --dry-run -o json", "").out())
                .contains("'subject':'outer','version':2", "id 10 belongs to a different schema");
    }
}
