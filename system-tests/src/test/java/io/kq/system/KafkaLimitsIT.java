package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Threads;
import io.kq.system.harness.Cluster;
import io.kq.system.hostile.KafkaSocket;
import io.kq.system.hostile.KafkaSocket.Frame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A node with the default heap answers Kafka requests at its limits. */
@Tag("rotation")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaLimitsIT {

    private static final int MIB = 1 << 20;
    private static final int PRODUCE_VERSION = 12;
    private static final Executor NEW_THREAD =
            task -> Threads.named("test-client").newThread(task).start();

    private Cluster cluster;
    private Path log;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        log = directory.resolve("node-0/logs/kq.log");
        cluster = Cluster.prepare(directory, 1);
        cluster.node(0).addJvmOption("-Xmx512m");
        cluster.startDeadNodes();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            NewTopic topic =
                    new NewTopic("large", 2, (short) 1)
                            .configs(Map.of("max.message.bytes", Integer.toString(50 * MIB)));
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @AfterEach
    void noConnectionWasClosed() throws IOException {
        assertThat(Files.readAllLines(log)).noneMatch(line -> line.contains("CloseLog"));
    }

    /** Sends a request on {@code count} connections at once, and returns each one's errors. */
    private List<Map<Errors, Integer>> call(int count, ApiMessage request, int version) {
        Frame frame = Frame.of(request, version);
        List<CompletableFuture<Map<Errors, Integer>>> calls =
                Stream.generate(() ->
                                CompletableFuture.supplyAsync(() -> exchange(frame), NEW_THREAD))
                        .limit(count)
                        .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    private Map<Errors, Integer> exchange(Frame frame) {
        try (KafkaSocket socket = new KafkaSocket(cluster.bootstrap())) {
            return socket.call(frame);
        }
    }

    private static String name(int number, int length) {
        String digits = Integer.toString(number);
        return digits + "x".repeat(length - digits.length());
    }

    private static ProduceRequestData produce(int partitionCount, int recordBytes) {
        SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[recordBytes]);
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, record);
        TopicProduceData topic = new TopicProduceData().setName("large");
        for (int i = 0; i < partitionCount; i++) {
            topic.partitionData().add(new PartitionProduceData().setIndex(i).setRecords(batch));
        }
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.setTimeoutMs(60_000).topicData().add(topic);
        return request;
    }

    @Test
    void recordsOf32MebibytesThatTogetherExceedTheBudget() {
        assertThat(call(6, produce(1, 32 * MIB), PRODUCE_VERSION))
                .containsOnly(Map.of(Errors.NONE, 1));
    }

    @Test
    void produceRequestsOfTheLargestSize() {
        assertThat(call(3, produce(2, 50 * MIB - 1024), PRODUCE_VERSION))
                .containsOnly(Map.of(Errors.NONE, 2));
    }

    @Test
    void produceToAsManyPartitionsAsABrokerMayHost() {
        MemoryRecords batch =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        for (int i = 0; i < 32_768; i++) {
            request.topicData()
                    .add(
                            new TopicProduceData()
                                    .setName(name(i, 249))
                                    .setPartitionData(
                                            List.of(new PartitionProduceData().setRecords(batch))));
        }

        assertThat(call(1, request, PRODUCE_VERSION))
                .containsOnly(Map.of(Errors.UNKNOWN_TOPIC_OR_PARTITION, 32_768));
    }

    @Test
    void metadataOfAsManyTopicsAsAClusterMayHave() {
        List<MetadataRequestTopic> topics = new ArrayList<>();
        topics.add(new MetadataRequestTopic().setName("large"));
        while (topics.size() < 131_072) {
            topics.add(new MetadataRequestTopic().setName(name(topics.size(), 249)));
        }
        var request = new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false);

        assertThat(call(1, request, 12))
                .allSatisfy(errors ->
                        assertThat(errors)
                                .containsKey(Errors.NONE)
                                .containsEntry(Errors.UNKNOWN_TOPIC_OR_PARTITION, 10_000));
    }

    @Test
    void describeAsManyGroupsAsTheShardsMayHave() {
        List<String> groups = IntStream.range(0, 100_000).mapToObj(i -> name(i, 255)).toList();

        assertThat(call(1, new DescribeGroupsRequestData().setGroups(groups), 6))
                .containsOnly(Map.of(Errors.GROUP_ID_NOT_FOUND, 100_000));
    }
}
