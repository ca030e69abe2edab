package io.kq.broker.rest;

import static io.kq.broker.rest.RestClient.schema;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.kq.broker.InJvmNode;
import io.kq.broker.rpc.http.RawHttpClient;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.runtime.Eventually;
import io.kq.runtime.FreePorts;
import io.kq.schema.WireFormat;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.Record;
import io.kq.v1.TopicServiceGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The REST API of one node. Each test has subjects of its own. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("heavy")
class RestApiIT {

    private static final String RECORD = "{'type':'record','name':'R','fields':[%s]}";

    private final RestClient rest = new RestClient(FreePorts.next());
    private final RestClient dedicated = new RestClient(FreePorts.next());
    private Path directory;
    private InJvmNode node;

    private InJvmNode start() {
        return InJvmNode.start(
                directory,
                List.of(
                        "coordination.shards=1",
                        "admin.listener=127.0.0.1:" + rest.port(),
                        "schema.registry.listener=127.0.0.1:" + dedicated.port(),
                        "schema.registry.max.bytes=10MiB"));
    }

    @BeforeAll
    void startWithoutARegistryTopic(@TempDir Path temporary) {
        directory = temporary;
        node = start();
        assertThat(rest.get("/subjects").ok()).isEqualTo("[]");
        assertThat(rest.post("/subjects/a/versions", schema("AVRO", "{")).error()).isEqualTo(42201);
        assertThat(rest.get("/api/v1/topics").ok()).doesNotContain(RegistryRecord.TOPIC);
    }

    @AfterAll
    void stop() {
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    @Test
    void registersAndFindsSchemas() {
        int id = rest.register("find%2Fme", "AVRO", "{'type':'fixed', 'name':'F', 'size':3}");
        String text = "'schema':'{\\'type\\':\\'fixed\\',\\'name\\':\\'F\\',\\'size\\':3}'";
        String version = "{'subject':'find/me','version':1,'id':" + id + "," + text + "}";
        assertThat(rest.get("/schemas/ids/" + id).ok()).isEqualTo("{" + text + "}");
        assertThat(rest.get("/subjects/find%2Fme/versions/latest").ok()).isEqualTo(version);
        assertThat(
                        rest.post(
                                        "/subjects/find%2Fme",
                                        schema("AVRO", "{'name':'F','type':'fixed','size':3}"))
                                .ok())
                .isEqualTo(version);
        assertThat(rest.get("/schemas?subjectPrefix=find").ok()).isEqualTo("[" + version + "]");
        assertThat(rest.get("/subjects/find%2Fme/versions/1/schema").ok())
                .isEqualTo("{'type':'fixed','name':'F','size':3}");
        assertThat(rest.get("/schemas/ids/" + id + "/versions").ok())
                .isEqualTo("[{'subject':'find/me','version':1}]");
        assertThat(rest.get("/subjects?subjectPrefix=find&offset=0&limit=-1").ok())
                .isEqualTo("['find/me']");
        assertThat(rest.post("/subjects/find%2Fme", schema("AVRO", "'int'")).error())
                .isEqualTo(40403);
        Map.of(
                        "/schemas/ids/999999",
                        40403,
                        "/schemas/ids/x",
                        404,
                        "/subjects/none/versions",
                        40401,
                        "/subjects/find%2Fme/versions/2",
                        40402,
                        "/subjects/find%2Fme/versions/0",
                        42202,
                        "/associations/resources/-/t",
                        404)
                .forEach((path, code) ->
                        assertThat(rest.get(path).error()).as(path).isEqualTo(code));
    }

    @Test
    void checksCompatibilityWithReasons() {
        rest.register("evolve", "AVRO", RECORD.formatted(""));
        JsonObject breaking = schema("AVRO", RECORD.formatted("{'name':'n','type':'int'}"));
        assertThat(rest.post("/compatibility/subjects/evolve/versions/latest", breaking).ok())
                .isEqualTo("{'is_compatible':false}");
        assertThat(rest.post("/compatibility/subjects/evolve/versions?verbose=True", breaking).ok())
                .contains("n: the writer lacks this field");
        assertThat(rest.post("/subjects/evolve/versions", breaking).error()).isEqualTo(409);
        assertThat(rest.get("/config/evolve").error()).isEqualTo(40408);
        assertThat(rest.put("/config/evolve", "{'compatibility':'SOME'}").error()).isEqualTo(42203);
        assertThat(rest.put("/config/evolve", "{'compatibility':'FORWARD'}").ok())
                .isEqualTo("{'compatibility':'FORWARD'}");
        assertThat(rest.post("/subjects/evolve/versions", breaking).status()).isEqualTo(200);
        assertThat(rest.delete("/config/evolve").ok())
                .isEqualTo("{'compatibilityLevel':'FORWARD'}");
        assertThat(rest.get("/config/evolve?defaultToGlobal=true").ok())
                .isEqualTo("{'compatibilityLevel':'BACKWARD'}");
    }

    @Test
    void deletesSoftlyAndThenPermanently() {
        int id = rest.register("doomed", "JSON", "{'title':'doomed'}");
        assertThat(rest.delete("/subjects/doomed?permanent=true").error()).isEqualTo(40405);
        assertThat(rest.delete("/subjects/doomed/versions/latest").ok()).isEqualTo("1");
        assertThat(rest.get("/subjects/doomed/versions").error()).isEqualTo(40401);
        assertThat(rest.get("/subjects/doomed/versions?deleted=true").ok()).isEqualTo("[1]");
        assertThat(rest.get("/schemas/ids/" + id).ok()).contains("'schemaType':'JSON'");
        assertThat(rest.delete("/subjects/doomed?permanent=true").ok()).isEqualTo("[1]");
        assertThat(rest.get("/schemas/ids/" + id).error()).isEqualTo(40403);
    }

    @Test
    void inlinesAvroReferencesOnRequest() {
        String inner = "{'type':'fixed','name':'Hash','size':4}";
        rest.register("hash", "AVRO", inner);
        JsonObject outer = schema("AVRO", "['Hash']");
        outer.add("references", JsonParser.parseString("[{name:'Hash',subject:'hash',version:1}]"));
        assertThat(rest.post("/subjects/hashes/versions", outer).ok()).contains("id");
        String path = "/subjects/hashes/versions/1/schema";
        assertThat(rest.get(path + "?format=resolved").ok()).isEqualTo("[" + inner + "]");
        assertThat(rest.get(path).ok()).isEqualTo("['Hash']");
    }

    @Test
    void namesItsClusterAndAnswersOtherPathsInItsOwnFormat() {
        assertThat(rest.get("/v1/metadata/id").ok()).containsPattern("'kafka-cluster':'[\\w-]+'");
        assertThat(rest.get("/v1/metadata/version").error()).isEqualTo(404);
        assertThat(rest.get("/exporters").error()).isEqualTo(404);
    }

    @Test
    void resolvesProtobufReferencesAndServesDescriptors() {
        rest.register("item.proto", "PROTOBUF", "syntax='proto3'; message Item {}");
        JsonObject order =
                schema(
                        "PROTOBUF",
                        "syntax='proto3'; import 'item.proto'; message Order { Item item = 1; }");
        assertThat(rest.post("/subjects/order/versions", order).error()).isEqualTo(42201);
        order.add(
                "references",
                JsonParser.parseString("[{name:'item.proto',subject:'item.proto',version:1}]"));
        int id = rest.post("/subjects/order/versions", order).json().get("id").getAsInt();
        assertThat(rest.get("/subjects/item.proto/versions/1/referencedby").ok())
                .isEqualTo("[" + id + "]");
        assertThat(rest.delete("/subjects/item.proto").error()).isEqualTo(42206);
        JsonObject serialized = rest.get("/schemas/ids/" + id + "?format=serialized").json();
        assertThat(
                        new String(
                                Base64.getDecoder().decode(serialized.get("schema").getAsString()),
                                ISO_8859_1))
                .contains(".Item");
        assertThat(rest.post("/subjects/order", serialized).ok()).contains("'id':" + id);
        assertThat(rest.post("/subjects/order/versions?normalize=true", order).ok())
                .isEqualTo(rest.post("/subjects/order/versions?normalize=true", serialized).ok());
    }

    @Test
    void importModeKeepsTheId() {
        assertThat(rest.put("/mode/old", "{'mode':'IMPORT'}").ok()).isEqualTo("{'mode':'IMPORT'}");
        JsonObject old =
                schema("AVRO", RECORD.formatted("{'name':'n','type':'int','default':null}"));
        old.addProperty("id", 5000);
        old.addProperty("version", 7);
        assertThat(rest.post("/subjects/old/versions", old).ok()).isEqualTo("{'id':5000}");
        assertThat(rest.delete("/mode/old").ok()).isEqualTo("{'mode':'IMPORT'}");
        assertThat(rest.get("/mode/old").error()).isEqualTo(40409);
        assertThat(rest.get("/subjects/old/versions").ok()).isEqualTo("[7]");
    }

    @Test
    void negotiatesMediaTypesAndRejectsBadRequests() {
        assertThat(rest.get("/subjects").type()).isEqualTo(MediaTypes.DEFAULT);
        assertThat(
                        rest.with("Accept", MediaTypes.DEFAULT + ";q=0.5, application/json")
                                .get("/")
                                .type())
                .isEqualTo("application/json");
        assertThat(rest.with("Accept", "text/*").get("/subjects").error()).isEqualTo(406);
        assertThat(rest.with("Content-Type", "text/plain").put("/config", "{}").error())
                .isEqualTo(415);
        assertThat(rest.with("Origin", "http://example.com").delete("/subjects/bad").error())
                .isEqualTo(403);
        assertThat(rest.send("PUT", "/subjects", "").error()).isEqualTo(405);
        assertThat(rest.send("POST", "/subjects/bad", "[]").error()).isEqualTo(422);
        assertThat(rest.send("POST", "/compatibility/subjects/bad/versions", "{").error())
                .isEqualTo(400);
        assertThat(rest.get("/subjects?limit=many").error()).isEqualTo(400);
        Map.of(
                        "{",
                        400,
                        "[]",
                        422,
                        "{}",
                        42201,
                        "{\"schema\":1}",
                        422,
                        "[".repeat(5000),
                        400,
                        "{\"schema\":\"{}\",\"schemaType\":\"XML\"}",
                        42201)
                .forEach((body, code) ->
                        assertThat(rest.send("POST", "/subjects/bad/versions", body).error())
                                .as(body)
                                .isEqualTo(code));
        assertThat(
                        rest.post(
                                        "/subjects/bad/versions",
                                        schema(
                                                "AVRO",
                                                " ".repeat(SchemaLimits.LENGTH_MAX) + "'int'"))
                                .error())
                .isEqualTo(42209);
        assertThat(rest.post("/subjects/a%00b/versions", schema("AVRO", "'int'")).error())
                .isEqualTo(42208);
        assertThat(rest.get("/subjects/bad/versions?deleted=true").error()).isEqualTo(40401);
    }

    @Test
    void theDedicatedListenerServesNothingElse() {
        assertThat(dedicated.get("/schemas/types").ok()).isEqualTo("['JSON','PROTOBUF','AVRO']");
        List.of("/metrics", "/api/v1/topics", "/index.html")
                .forEach(path -> assertThat(dedicated.get(path).error()).isEqualTo(404));
        assertThat(rest.get("/").type()).startsWith("text/html");
    }

    @Test
    void concurrentRegistrationsGetDistinctIds() {
        List<Integer> ids =
                IntStream.range(0, 20)
                        .parallel()
                        .mapToObj(i ->
                                rest.register(
                                        "many-" + i % 10,
                                        "JSON",
                                        "{'title':'many " + i % 10 + "'}"))
                        .toList();
        assertThat(ids.subList(0, 10)).doesNotHaveDuplicates().isEqualTo(ids.subList(10, 20));
    }

    @Test
    void theLargestSchemasSurviveARestartAndTheRegistryHasALimit() {
        IntFunction<String> large =
                i -> "{'title':'" + i + "€".repeat(400_000) + "x".repeat(600_000) + "'}";
        int id = rest.register("large", "JSON", large.apply(0));
        IntStream.range(1, 4).forEach(i -> rest.register("large", "JSON", large.apply(i)));
        // Each has under 2^20 characters, which take 2 MiB.
        assertThat(rest.post("/subjects/large/versions", schema("JSON", large.apply(4))).body())
                .contains("schema.registry.max.bytes");
        assertThat(rest.get("/metrics").ok())
                .containsPattern("kq_store_used.store='schema_registry'.* 8\\d{6}")
                .containsPattern("kq_store_limit.store='schema_registry'.* 1.048576E7");
        stop();
        node = start();
        assertThat(rest.get("/schemas/ids/" + id + "/schema").ok().equals(large.apply(0))).isTrue();
        assertThat(rest.delete("/subjects/large").ok())
                .isEqualTo(rest.delete("/subjects/large?permanent=true").ok())
                .isEqualTo("[1,2,3,4]");
    }

    @Test
    void theConsoleListsSubjectsAndDecodesRecords() {
        int id =
                rest.register(
                        "shown-value", "AVRO", RECORD.formatted("{'name':'shown','type':'int'}"));
        CreateTopicResponse _ =
                TopicServiceGrpc.newBlockingStub(node.channel())
                        .createTopic(
                                CreateTopicRequest.newBuilder()
                                        .setName("shown")
                                        .setPartitionCount(1)
                                        .build());
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder()
                .setTopic("shown")
                .setTimeoutMs(30_000)
                .getPlainBuilder()
                .addRecords(
                        Record.newBuilder()
                                .setValue(
                                        ByteString.copyFrom(WireFormat.frame(id, new byte[] {14}))))
                .addRecords(
                        Record.newBuilder()
                                .setValue(ByteString.copyFrom(WireFormat.frame(id, new byte[0]))));
        Eventually.eventually(
                "the records are written",
                () ->
                        !LogServiceGrpc.newBlockingStub(node.channel())
                                .produceOnce(request.build())
                                .getResults(0)
                                .hasError());
        assertThat(rest.get("/api/v1/topics/shown/records").ok())
                .contains("'decodedValues':{'0':'{\\'shown\\':7}'}");
        assertThat(rest.get("/api/v1/subjects?prefix=shown").ok())
                .contains("'subject':'shown-value'");
        assertThat(rest.get("/api/v1/subjects/schema?subject=shown-value").ok())
                .contains("'id':" + id);
    }

    @Test
    void servesTwoThousandKeepAliveClientsOnEitherPort() throws IOException {
        int id = rest.register("fleet", "JSON", "{'title':'fleet'}");
        for (RestClient port : List.of(rest, dedicated)) {
            List<RawHttpClient> fleet = new ArrayList<>();
            try {
                for (int i = 0; i < 2_000; i++) {
                    fleet.add(new RawHttpClient(port.port()));
                }
                for (String path : List.of("/schemas/ids/" + id, "/subjects/fleet/versions/1")) {
                    for (RawHttpClient client : fleet) {
                        client.send(RawHttpClient.get(path));
                    }
                    assertThat(rest.get("/livez").status()).isEqualTo(200);
                    for (RawHttpClient client : fleet) {
                        assertThat(client.response()).startsWith("HTTP/1.1 200").contains("fleet");
                    }
                }
            } finally {
                for (RawHttpClient client : fleet) {
                    client.close();
                }
            }
        }
    }

    @Test
    void slowReadersOfLargeResponsesHoldUpNobody() throws IOException {
        // Together they are more than the kernel buffers for a connection.
        String text = "{'title':'" + "x".repeat(300_000) + "'}";
        List<String> subjects = IntStream.range(0, 30).mapToObj(i -> "slow-" + i).toList();
        subjects.forEach(subject -> rest.register(subject, "JSON", text));
        List<RawHttpClient> readers = new ArrayList<>();
        try {
            for (int i = 0; i < 12; i++) {
                readers.add(new RawHttpClient(dedicated.port()));
                readers.get(i).send("GET /schemas?subjectPrefix=slow- HTTP/1.0\r\n");
                readers.get(i).send("Host: localhost\r\n\r\n");
                assertThat(readers.get(i).head()).startsWith("HTTP/1.1 200");
            }
            String all = dedicated.get("/schemas?subjectPrefix=slow-").body();
            assertThat(JsonParser.parseString(all).getAsJsonArray()).hasSize(subjects.size());
            // It was not disconnected to free a thread.
            assertThat(readers.get(0).rest().equals(all)).isTrue();
        } finally {
            for (RawHttpClient reader : readers) {
                reader.close();
            }
            for (String subject : subjects) {
                assertThat(rest.delete("/subjects/" + subject).ok())
                        .isEqualTo(rest.delete("/subjects/" + subject + "?permanent=true").ok());
            }
        }
    }

    @Test
    void theConsoleRejectsDeepNestingAndHugeExponents() {
        RestClient console = rest.with("Content-Type", "application/json");
        for (String body :
                List.of(
                        "[".repeat(100_000),
                        "{'partitionCount':1e999999999}",
                        "{'partitionCount':'1e-999999999'}")) {
            assertThat(console.send("POST", "/api/v1/topics", body.replace('\'', '"')).status())
                    .isEqualTo(400);
        }
    }
}
