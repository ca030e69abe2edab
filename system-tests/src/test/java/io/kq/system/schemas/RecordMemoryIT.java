package io.kq.system.schemas;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.record.BatchRecord.Header;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.FreePorts;
import io.kq.schema.WireFormat;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Shell;
import io.kq.v1.Error;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.RecordFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Records that would take many times their size as objects, at a node with a small heap. */
@Tag("rotation")
@TestInstance(Lifecycle.PER_CLASS)
class RecordMemoryIT {

    private final String http = "127.0.0.1:" + FreePorts.next();
    private Cluster cluster;
    private ManagedChannel channel;
    private KqAdmin admin;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.prepare(directory, 1, Map.of("admin.listener", http));
        cluster.startDeadNodes();
        channel = ManagedChannelBuilder.forTarget(cluster.bootstrap()).usePlaintext().build();
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
    }

    @AfterAll
    void stop() {
        admin.close();
        channel.shutdownNow();
        cluster.close();
    }

    private void create(String topic, Map<String, String> configs) {
        admin.createTopic(new NewTopic(topic, 1, 1, List.of(), configs, false, false)).join();
    }

    private int register(String topic, SchemaType type, String text) {
        SchemaDefinition schema = SchemaDefinition.of(type, text.replace('\'', '"'));
        return admin.schemas().register(NewSchema.of(topic + "-value", schema)).join().id();
    }

    private int createValidated(String topic, String schema) {
        create(topic, Map.of("value.schema.validation", "payload"));
        return register(topic, SchemaType.JSON, schema);
    }

    private static ByteString batch(int schemaId, String json, CompressionCodec codec) {
        RecordBatchBuilder builder = new RecordBatchBuilder(json.length() + 100);
        builder.append(1_000, null, WireFormat.frame(schemaId, json.getBytes(UTF_8)));
        return ByteString.copyFrom(builder.build(codec));
    }

    /** The error, which is empty if the batch is accepted. Retries as a producer does. */
    private Error produce(String topic, ByteString batch) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder().setTopic(topic).setTimeoutMs(120_000).setPacked(batch);
        AtomicReference<Error> last = new AtomicReference<>(Error.getDefaultInstance());
        eventually(
                "the batch is accepted or rejected for good",
                Duration.ofMinutes(2),
                () -> {
                    Error error =
                            LogServiceGrpc.newBlockingStub(channel)
                                    .produceOnce(request.build())
                                    .getResults(0)
                                    .getError();
                    last.set(error);
                    return error.getReason().isEmpty()
                            || !ErrorCode.valueOf(error.getReason()).isRetriable();
                });
        return requireNonNull(last.get());
    }

    private static String array(String item, int count) {
        return "[" + (item + ",").repeat(count - 1) + item + "]";
    }

    @Test
    void manyViolationsAreRejectedAtTheFirst() {
        int id = createValidated("strings", "{'items':{'type':'string'}}");
        for (ByteString batch :
                List.of(
                        batch(id, array("1", 500_000), CompressionCodec.NONE),
                        batch(id, array("1", 1_500_000), CompressionCodec.ZSTD))) {
            Error error = produce("strings", batch);
            assertThat(error.getReason()).isEqualTo("INVALID_RECORD");
            assertThat(error.getMessage()).contains("field '[0]'");
        }
    }

    @Test
    void largeValidArraysAreAcceptedFromSeveralProducersAtOnce() {
        int id = createValidated("objects", "{'items':{'properties':{'a':{'type':'integer'}}}}");
        List<CompletableFuture<Error>> results =
                Stream.of(12_000_000, 40_000_000, 12_000_000)
                        .map(bytes ->
                                batch(id, array("{\"a\":1}", bytes / 8), CompressionCodec.ZSTD))
                        .map(batch ->
                                CompletableFuture.supplyAsync(() -> produce("objects", batch)))
                        .toList();
        assertThat(results).allSatisfy(result -> assertThat(result.join().getMessage()).isEmpty());
    }

    @Test
    void aPayloadThatCanNeverFitIsRejectedForGood() {
        int id = createValidated("names", "{}");
        String names =
                IntStream.range(0, 400_000)
                        .mapToObj(i -> "\"" + i + "\":0")
                        .collect(Collectors.joining(",", "{", "}"));
        Error error = produce("names", batch(id, names, CompressionCodec.ZSTD));
        assertThat(error.getReason()).isEqualTo("INVALID_RECORD");
        assertThat(error.getMessage()).contains("record 0", "too large", "KQ_HEAP_OPTS");
    }

    @Test
    void theConsoleShowsTheBytesOfWhatItCannotDecode(@TempDir Path directory) {
        create("messages", Map.of());
        int id =
                register(
                        "messages",
                        SchemaType.PROTOBUF,
                        "syntax = 'proto3'; message M { repeated M m = 1; }");
        for (int count : List.of(400_000, 1)) {
            ByteString batch = batch(id, "\0" + "\n\0".repeat(count), CompressionCodec.NONE);
            assertThat(produce("messages", batch).getMessage()).isEmpty();
        }
        String url = "http://" + http + "/api/v1/topics/messages/records";
        assertThat(
                        JsonParser.parseString(Shell.in(directory).run("curl -s " + url).out())
                                .getAsJsonObject()
                                .getAsJsonArray("partitions")
                                .get(0)
                                .getAsJsonObject()
                                .getAsJsonObject("decodedValues")
                                .keySet())
                .containsExactly("1");
    }

    @Test
    void millionsOfHeadersAreNotServedAsPlainRecords() {
        create("headers", Map.of());
        RecordBatchBuilder builder = new RecordBatchBuilder(21 << 20);
        builder.append(1_000, null, null, Collections.nCopies(10_000_000, new Header("", null)));
        ByteString batch = ByteString.copyFrom(builder.build(CompressionCodec.ZSTD));
        assertThat(produce("headers", batch).getMessage()).isEmpty();

        FetchOnceRequest.Builder request = FetchOnceRequest.newBuilder();
        request.addSubscriptionsBuilder()
                .setTopic("headers")
                .setFormat(RecordFormat.RECORD_FORMAT_PLAIN);
        assertThat(
                        LogServiceGrpc.newBlockingStub(channel)
                                .fetchOnce(request.build())
                                .getData(0)
                                .getError()
                                .getReason())
                .isEqualTo("MESSAGE_TOO_LARGE");
    }
}
