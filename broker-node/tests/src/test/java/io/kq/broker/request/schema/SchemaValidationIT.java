package io.kq.broker.request.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.rest.RestClient;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.Eventually;
import io.kq.runtime.FreePorts;
import io.kq.schema.WireFormat;
import io.kq.v1.DeleteRecordsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import io.kq.v1.Record;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker-side validation on both protocols, and the protection of the registry's topic. */
@TestInstance(Lifecycle.PER_CLASS)
class SchemaValidationIT {

    /** The count 1 and an empty note. */
    private static final byte[] VALID = {2, 0};

    /** The note claims five bytes. */
    private static final byte[] TRUNCATED = {2, 10};

    private final RestClient rest = new RestClient(FreePorts.next());
    private KafkaCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = KafkaCluster.start(directory, 1, "admin.listener=127.0.0.1:" + rest.port());
        admin = cluster.admin();
    }

    @AfterAll
    void stop() {
        admin.close();
        cluster.close();
    }

    private void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs))).all().get();
    }

    private int register(String subject, String doc) {
        return rest.register(
                subject,
                "AVRO",
                "{'type':'record','name':'shop.Order','doc':'%s','fields':[{'name':'count','type':'int'},{'name':'note','type':'string'}]}"
                        .formatted(doc));
    }

    private static Record value(byte[] bytes) {
        return Record.newBuilder().setValue(ByteString.copyFrom(bytes)).build();
    }

    private List<ProduceResult> produce(String topic, List<List<Record>> batches) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        batches.forEach(batch ->
                request.addBatchesBuilder()
                        .setTopic(topic)
                        .setTimeoutMs(30_000)
                        .getPlainBuilder()
                        .addAllRecords(batch));
        return LogServiceGrpc.newBlockingStub(cluster.channel(0))
                .produceOnce(request.build())
                .getResultsList();
    }

    private String error(String topic, Record... batch) {
        return produce(topic, List.of(List.of(batch))).get(0).getError().getMessage();
    }

    @Test
    void anIdMustBeALiveVersionOfTheTopicsSubject() throws Exception {
        create("ids", Map.of("value.schema.validation", "id"));
        Record foreign = value(WireFormat.frame(register("other-value", "other"), VALID));
        Record own = value(WireFormat.frame(register("ids-value", "ids"), TRUNCATED));
        assertThat(error("ids", own, Record.getDefaultInstance())).isEmpty();
        assertThat(error("ids", own, foreign))
                .contains("value of record 1", "not a version of subject 'ids-value'");
        assertThat(error("ids", value("plain".getBytes(UTF_8)))).contains("record 0", "zero byte");
        assertThat(produce("ids", List.of(List.of(own))).get(0).getBaseOffset())
                .as("nothing rejected was written")
                .isEqualTo(2);
        assertThat(rest.delete("/subjects/ids-value").ok()).isEqualTo("[1]");
        Eventually.eventually(
                "the deleted version is rejected", () -> !error("ids", own).isEmpty());
    }

    @Test
    void batchesKeepTheirOrderWhileOneWaitsForTheRegistry() throws Exception {
        create("order", Map.of("value.schema.validation", "id"));
        Record known = value(WireFormat.frame(register("order-value", "first"), VALID));
        assertThat(error("order", known)).isEmpty();
        Record fresh = value(WireFormat.frame(register("order-value", "second"), VALID));
        Record unknown = value(WireFormat.frame(99_999, VALID));
        List<ProduceResult> results =
                produce(
                        "order",
                        Stream.of(known, fresh, known, unknown, known).map(List::of).toList());
        assertThat(results)
                .extracting(result ->
                        result.hasError()
                                ? result.getError().getReason()
                                : Long.toString(result.getBaseOffset()))
                .containsExactly("1", "2", "3", "INVALID_RECORD", "4");
    }

    @ParameterizedTest
    @CsvSource({"id,none", "id,zstd", "payload,none", "payload,gzip"})
    void kafkaProducersAreCheckedToo(String depth, String codec) throws Exception {
        String topic = depth + "-" + codec;
        create(topic, Map.of("value.schema.validation", depth));
        int id = register(topic + "-value", topic);
        byte[] bad =
                depth.equals("id")
                        ? WireFormat.frame(99_999, VALID)
                        : WireFormat.frame(id, TRUNCATED);
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(
                        Map.of(
                                "compression.type",
                                codec,
                                "retries",
                                0,
                                "enable.idempotence",
                                false))) {
            assertThat(
                            producer.send(new ProducerRecord<>(topic, WireFormat.frame(id, VALID)))
                                    .get()
                                    .offset())
                    .isZero();
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic, bad)).get())
                    .hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("record 0")
                    .hasMessageContaining(depth.equals("id") ? "schema 99999" : "field 'note'");
            assertThat(
                            producer.send(new ProducerRecord<>(topic, WireFormat.frame(id, VALID)))
                                    .get()
                                    .offset())
                    .isEqualTo(1);
        }
    }

    @Test
    void keysPayloadsAndRecordNamesAreChecked() throws Exception {
        create(
                "named",
                Map.of(
                        "key.schema.validation",
                        "payload",
                        "key.subject.name.strategy",
                        "topic_record"));
        int id = register("named-key", "named");
        Function<byte[], Record> keyed =
                payload ->
                        Record.newBuilder()
                                .setKey(ByteString.copyFrom(WireFormat.frame(id, payload)))
                                .setValue(ByteString.copyFromUtf8("any"))
                                .build();
        assertThat(error("named", keyed.apply(VALID))).contains("subject 'named-shop.Order'");
        register("named-shop.Order", "named");
        assertThat(error("named", keyed.apply(VALID))).isEmpty();
        assertThat(error("named", keyed.apply(VALID), keyed.apply(TRUNCATED)))
                .contains("key of record 1", "field 'note'");
    }

    @Test
    void clientsCannotDamageTheRegistrysTopic() throws Exception {
        register("any", "any");
        String topic = RegistryRecord.TOPIC;
        assertThat(admin.listTopics().names().get()).doesNotContain(topic);
        assertThat(
                        error(
                                topic,
                                value(VALID).toBuilder()
                                        .setKey(ByteString.copyFromUtf8("id/1"))
                                        .build()))
                .contains("internal");
        DeleteRecordsRequest.Builder deletion = DeleteRecordsRequest.newBuilder();
        deletion.addDeletionsBuilder().setTopic(topic).setBeforeOffset(1);
        assertThat(
                        LogServiceGrpc.newBlockingStub(cluster.channel(0))
                                .deleteRecords(deletion.build())
                                .toString())
                .contains("internal");
        AlterConfigOp expire =
                new AlterConfigOp(
                        new ConfigEntry("cleanup.policy", "delete"), AlterConfigOp.OpType.SET);
        assertThat(
                        List.of(
                                admin.deleteTopics(List.of(topic)).all(),
                                admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2)))
                                        .all(),
                                admin.incrementalAlterConfigs(
                                                Map.of(
                                                        new ConfigResource(
                                                                ConfigResource.Type.TOPIC, topic),
                                                        List.of(expire)))
                                        .all()))
                .allSatisfy(change ->
                        assertThatThrownBy(change::get)
                                .hasMessageContaining("stores the schema registry"));
    }
}
