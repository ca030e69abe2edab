package io.kq.broker.kafka.training;

import io.kq.broker.config.HostPort;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.InitProducerIdRequestData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponsePartition;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseTopic;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.RecordBatch;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes to and reads from one node with the requests of Kafka's Java client. The JVM compiles only
 * the branches that it has seen, and compiles a method again for each new one, so the workload has
 * both small and large requests.
 */
public final class KafkaTraining {

    private static final int PARTITIONS_MAX = 2;
    private static final int IN_FLIGHT_MAX = 5;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int RECORD_BYTES = 1 << 10;
    private static final int SMALL_BATCH_RECORDS_MAX = 8;
    private static final int LARGE_BATCH_RECORDS = 240;
    private static final int SMALL_FETCH_BYTES = 32 << 10;
    private static final int LARGE_FETCH_BYTES = 1 << 20;

    /** One request in so many is large. The number of requests counts, and the disk is limited. */
    private static final int LARGE_PERIOD = 64;

    private final TrainingConnection connection;
    private final Uuid topicId;
    private final List<Integer> partitions;
    private final SimpleRecord record = new SimpleRecord(new byte[RECORD_BYTES]);

    private KafkaTraining(TrainingConnection connection, Uuid topicId, List<Integer> partitions) {
        this.connection = connection;
        this.topicId = topicId;
        this.partitions = partitions;
    }

    /** Takes {@code HOST:PORT NODE_ID TOPIC}, and {@code produce REQUESTS} or {@code consume}. */
    public static void main(String[] arguments) throws IOException {
        boolean produces = arguments.length == 5 && arguments[3].equals("produce");
        if (!produces && !(arguments.length == 4 && arguments[3].equals("consume"))) {
            throw new IllegalArgumentException(
                    "expected HOST:PORT NODE_ID TOPIC (produce REQUESTS | consume)");
        }
        try (TrainingConnection connection = new TrainingConnection(HostPort.parse(arguments[0]))) {
            KafkaTraining training = of(connection, Integer.parseInt(arguments[1]), arguments[2]);
            if (produces) {
                training.produce(Integer.parseInt(arguments[4]));
            } else {
                training.consume();
            }
        }
    }

    private static KafkaTraining of(TrainingConnection connection, int nodeId, String name)
            throws IOException {
        MetadataRequestData request =
                new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestTopic().setName(name)))
                        .setAllowAutoTopicCreation(false);
        MetadataResponseTopic topic =
                connection.call(request, new MetadataResponseData()).topics().find(name);
        check(topic.errorCode());
        List<Integer> led =
                topic.partitions().stream()
                        .filter(partition -> partition.leaderId() == nodeId)
                        .map(MetadataResponsePartition::partitionIndex)
                        .limit(PARTITIONS_MAX)
                        .toList();
        if (led.isEmpty()) {
            throw new IOException("node " + nodeId + " leads no partition of topic " + name);
        }
        return new KafkaTraining(connection, topic.topicId(), led);
    }

    private void produce(int requests) throws IOException {
        InitProducerIdResponseData producer =
                connection.call(
                        new InitProducerIdRequestData().setTransactionalId(null),
                        new InitProducerIdResponseData());
        check(producer.errorCode());
        int sequence = 0;
        for (int i = 0; i < requests + IN_FLIGHT_MAX; i++) {
            if (i >= IN_FLIGHT_MAX) {
                for (var topic : connection.receive(new ProduceResponseData()).responses()) {
                    for (var partition : topic.partitionResponses()) {
                        check(partition.errorCode());
                    }
                }
            }
            if (i < requests) {
                int records = isLarge(i) ? LARGE_BATCH_RECORDS : 1 + i % SMALL_BATCH_RECORDS_MAX;
                connection.send(produceRequest(producer, sequence, records));
                sequence += records;
            }
        }
    }

    private ProduceRequestData produceRequest(
            InitProducerIdResponseData producer, int sequence, int count) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, record);
        MemoryRecords batch =
                MemoryRecords.withIdempotentRecords(
                        Compression.NONE,
                        producer.producerId(),
                        producer.producerEpoch(),
                        sequence,
                        records);
        TopicProduceData topic = new TopicProduceData().setTopicId(topicId);
        for (int partition : partitions) {
            topic.partitionData()
                    .add(new PartitionProduceData().setIndex(partition).setRecords(batch));
        }
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MILLIS);
        request.topicData().add(topic);
        return request;
    }

    /** Reads all records in one fetch session. */
    private void consume() throws IOException {
        Map<Integer, Long> offsets = new TreeMap<>();
        partitions.forEach(partition -> offsets.put(partition, 0L));
        Set<Integer> unfinished = new HashSet<>(partitions);
        int sessionId = 0;
        for (int epoch = 0; !unfinished.isEmpty(); epoch++) {
            FetchRequestData request =
                    fetchRequest(offsets, isLarge(epoch) ? LARGE_FETCH_BYTES : SMALL_FETCH_BYTES)
                            .setSessionId(sessionId)
                            .setSessionEpoch(sessionId == 0 ? 0 : epoch);
            FetchResponseData response = connection.call(request, new FetchResponseData());
            check(response.errorCode());
            sessionId = response.sessionId();
            for (var topic : response.responses()) {
                for (var partition : topic.partitions()) {
                    check(partition.errorCode());
                    for (RecordBatch batch : ((MemoryRecords) partition.records()).batches()) {
                        offsets.put(partition.partitionIndex(), batch.nextOffset());
                    }
                    if (offsets.getOrDefault(partition.partitionIndex(), 0L)
                            >= partition.highWatermark()) {
                        unfinished.remove(partition.partitionIndex());
                    }
                }
            }
        }
    }

    private FetchRequestData fetchRequest(Map<Integer, Long> offsets, int partitionBytesMax) {
        FetchTopic topic = new FetchTopic().setTopicId(topicId);
        offsets.forEach((partition, offset) ->
                topic.partitions()
                        .add(
                                new FetchPartition()
                                        .setPartition(partition)
                                        .setFetchOffset(offset)
                                        .setPartitionMaxBytes(partitionBytesMax)));
        return new FetchRequestData().setMaxWaitMs(500).setMinBytes(1).setTopics(List.of(topic));
    }

    private static boolean isLarge(int request) {
        return request % LARGE_PERIOD == LARGE_PERIOD - 1;
    }

    private static void check(short errorCode) throws IOException {
        if (errorCode != Errors.NONE.code()) {
            throw new IOException("the node responded with " + Errors.forCode(errorCode));
        }
    }
}
