package io.kq.benchmark.scale.clients;

import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.concurrent.CompletableFuture;

/** A Kafka connection that sends Produce requests. */
record KafkaProducer(KafkaConnection connection, String topic) implements Producer {

    /** The last version that names topics and not their ids. */
    private static final int PRODUCE_VERSION = 12;

    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MILLIS = 30_000;

    @Override
    public CompletableFuture<Void> send(byte[] value) {
        MemoryRecords records =
                MemoryRecords.withRecords(
                        Compression.NONE, new SimpleRecord(System.currentTimeMillis(), value));
        TopicProduceData batches = new TopicProduceData().setName(topic);
        batches.partitionData().add(new PartitionProduceData().setRecords(records));
        ProduceRequestData request =
                new ProduceRequestData().setAcks(ACKS_ALL).setTimeoutMs(TIMEOUT_MILLIS);
        request.topicData().add(batches);
        return connection
                .call(request, PRODUCE_VERSION, new ProduceResponseData())
                .thenApply(response -> response.responses().iterator().next())
                .thenAccept(result ->
                        KafkaConnection.check(result.partitionResponses().get(0).errorCode()));
    }

    @Override
    public void close() {
        connection.close();
    }
}
