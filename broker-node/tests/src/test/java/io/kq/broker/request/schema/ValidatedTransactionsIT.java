package io.kq.broker.request.schema;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.broker.kafka.testing.TransactionMessages;
import io.kq.broker.rest.RestClient;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnResponseData;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import io.kq.kafka.shaded.common.message.EndTxnResponseData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.FreePorts;
import io.kq.schema.WireFormat;
import io.kq.v1.Acks;
import io.kq.v1.EndTransactionRequest;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.Record;
import io.kq.v1.TransactionOutcome;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionalProducer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transactions on topics that validate keys and values. A batch first waits for the registry and
 * then for the coordinator. Markers have a key and a value without a schema, so no transaction
 * would end if they were validated.
 */
@TestInstance(Lifecycle.PER_CLASS)
class ValidatedTransactionsIT {

    private static final int BATCHES = 6;

    private final RestClient rest = new RestClient(FreePorts.next());
    private KafkaCluster cluster;
    private int schemaCount;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = KafkaCluster.start(directory, 1, "admin.listener=127.0.0.1:" + rest.port());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String createTopic(String protocol, String depth) throws Exception {
        String name = protocol + "-" + depth;
        Map<String, String> configs =
                Map.of("key.schema.validation", depth, "value.schema.validation", depth);
        try (Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
        return name;
    }

    private int register(String topic) {
        return rest.register(
                topic + "-value",
                "AVRO",
                "{'type':'fixed','name':'Number','size':1,'doc':'" + schemaCount++ + "'}");
    }

    /**
     * Values with two ids, of which the broker has not seen the later one. It holds up the rest.
     */
    private List<byte[]> values(String topic, int first) {
        int known = register(topic);
        int unseen = register(topic);
        return IntStream.range(0, BATCHES)
                .mapToObj(i ->
                        WireFormat.frame(
                                i % 3 == 1 ? unseen : known, new byte[] {(byte) (first + i)}))
                .toList();
    }

    /** It reads to the high watermark, so it fails if a transaction has no marker. */
    private List<Integer> readCommitted(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<Integer> numbers = new ArrayList<>();
        try (var uncommitted = cluster.consumer(Map.of());
                var consumer = cluster.consumer(Map.of("isolation.level", "read_committed"))) {
            long end = uncommitted.endOffsets(List.of(partition)).getOrDefault(partition, -1L);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            eventually(
                    "every transaction has ended",
                    () -> {
                        consumer.poll(Duration.ofMillis(50))
                                .forEach(record ->
                                        numbers.add((int) record.value()[WireFormat.HEADER_BYTES]));
                        return consumer.position(partition) >= end;
                    });
        }
        return numbers;
    }

    private void assertOnlyCommittedInOrder(String topic) {
        assertThat(readCommitted(topic))
                .containsExactly(10, 11, 12, 13, 14, 15, 30, 31, 32, 33, 34, 35);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "payload"})
    void kafkaBatchesStayInTheirTransactionAndInOrder(String depth) throws Exception {
        String topic = createTopic("kafka", depth);
        // A batch for each record.
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("transactional.id", topic, "batch.size", 0))) {
            producer.initTransactions();
            send(producer, topic, values(topic, 0));
            producer.abortTransaction();
            send(producer, topic, values(topic, 10));
            producer.commitTransaction();

            send(producer, topic, List.of(values(topic, 20).get(0), new byte[] {'x'}));
            assertThatThrownBy(producer::commitTransaction)
                    .isInstanceOf(KafkaException.class)
                    .hasStackTraceContaining("zero byte");
            producer.abortTransaction();

            send(producer, topic, values(topic, 30));
            producer.commitTransaction();
        }
        assertOnlyCommittedInOrder(topic);
    }

    private static void send(
            KafkaProducer<byte[], byte[]> producer, String topic, List<byte[]> values) {
        producer.beginTransaction();
        for (byte[] value : values) {
            var _ = producer.send(new ProducerRecord<>(topic, value));
        }
        producer.flush();
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "payload"})
    void grpcBatchesStayInTheirTransactionAndInOrder(String depth) throws Exception {
        String topic = createTopic("grpc", depth);
        TransactionalProducer producer =
                TransactionServiceGrpc.newBlockingStub(cluster.channel(0))
                        .initTransactions(
                                InitTransactionsRequest.newBuilder()
                                        .setTransactionalId(topic)
                                        .setTimeoutMs(600_000)
                                        .build())
                        .getProducer();
        assertThat(produce(producer, topic, values(topic, 0))).containsOnly("");
        producer = end(producer, TransactionOutcome.TRANSACTION_OUTCOME_ABORT);
        assertThat(produce(producer, topic, values(topic, 10))).containsOnly("");
        TransactionalProducer ended = producer;
        producer = end(producer, TransactionOutcome.TRANSACTION_OUTCOME_COMMIT);

        assertThat(produce(producer, topic, List.of(values(topic, 20).get(0), new byte[] {'x'})))
                .containsExactly("", "INVALID_RECORD");
        producer = end(producer, TransactionOutcome.TRANSACTION_OUTCOME_ABORT);

        assertThat(produce(producer, topic, values(topic, 30))).containsOnly("");
        assertThat(produce(ended, topic, values(topic, 40)))
                .as("late batches of an earlier transaction")
                .containsOnly("FENCED_PRODUCER_EPOCH");
        TransactionalProducer _ = end(producer, TransactionOutcome.TRANSACTION_OUTCOME_COMMIT);
        assertOnlyCommittedInOrder(topic);
    }

    @Test
    void noMarkerGetsIntoTheRegistrysTopic() {
        int id = register("markers");
        try (RawKafkaClient client = cluster.connect()) {
            InitProducerIdResponseData init =
                    client.call(
                            TransactionMessages.init("markers"),
                            5,
                            InitProducerIdResponseData.class);
            TransactionMessages producer =
                    new TransactionMessages("markers", init.producerId(), init.producerEpoch());
            AddPartitionsToTxnResponseData added =
                    client.call(
                            producer.addPartitions(RegistryRecord.TOPIC),
                            3,
                            AddPartitionsToTxnResponseData.class);
            EndTxnResponseData _ = client.call(producer.end(true), 3, EndTxnResponseData.class);

            assertThat(register("markers")).isEqualTo(id + 1);
            assertThat(added.resultsByTopicV3AndBelow())
                    .flatMap(AddPartitionsToTxnTopicResult::resultsByPartition)
                    .extracting(partition -> Errors.forCode(partition.partitionErrorCode()))
                    .containsExactly(Errors.INVALID_TOPIC_EXCEPTION);
        }
    }

    /** Sends a batch for each value in one request, and returns their errors. */
    private List<String> produce(
            TransactionalProducer producer, String topic, List<byte[]> values) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        for (int i = 0; i < values.size(); i++) {
            request.addBatchesBuilder()
                    .setTopic(topic)
                    .setAcks(Acks.ACKS_ALL)
                    .setTransactionalId(producer.getTransactionalId())
                    .getPlainBuilder()
                    .setProducerId(producer.getProducerId())
                    .setProducerEpoch(producer.getProducerEpoch())
                    .setBaseSequence(i)
                    .addRecords(Record.newBuilder().setValue(ByteString.copyFrom(values.get(i))));
        }
        return LogServiceGrpc.newBlockingStub(cluster.channel(0))
                .produceOnce(request.build())
                .getResultsList()
                .stream()
                .map(result -> result.getError().getReason())
                .toList();
    }

    private TransactionalProducer end(TransactionalProducer producer, TransactionOutcome outcome) {
        return TransactionServiceGrpc.newBlockingStub(cluster.channel(0))
                .endTransaction(
                        EndTransactionRequest.newBuilder()
                                .setProducer(producer)
                                .setOutcome(outcome)
                                .build())
                .getProducer();
    }
}
