package io.kq.broker.kafka.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Stores;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.ManualEnlister;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.log.DataPlane;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.ProducerIds;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Node 1 without sockets, with metadata that the test changes. Broker 2 is at port 2002. */
final class LogNode implements AutoCloseable {

    final HandMadeMetadata metadata = new HandMadeMetadata();
    final TestPolicy policy = new TestPolicy();
    final ManualEnlister coordinator = new ManualEnlister();
    final PartitionRegistry registry;
    final LogOperations operations;

    /** What a request for a producer id leads to. */
    volatile ProducerIds producerIds = () -> CompletableFuture.completedFuture(77L);

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final AtomicInteger topicCount = new AtomicInteger();
    private final DataPlane plane;

    private LogNode(Function<FaultHandler, LogStore> open) {

        FaultHandler collected = (where, cause) -> faults.add(cause);
        LogStore store = open.apply(collected);
        plane =
                DataPlane.open(
                        1, store, metadata, () -> producerIds.next(), coordinator, collected);
        registry = plane.registry();
        operations = plane.operations();
        metadata.broker(1, 2001, 1);
        metadata.broker(2, 2002, 1);
        registry.registered(1);
    }

    static LogNode onDisk(Path directory) {
        return new LogNode(faults ->
                LogStore.open(directory, LogStoreConfig.defaults(), Clock.system(), faults));
    }

    static LogNode inMemory(MemoryLogStore store) {
        return new LogNode(faults -> store);
    }

    /** A new topic whose partitions this node leads. */
    Requests topic(int partitionCount, String... configs) {
        return topic("topic-" + topicCount.incrementAndGet(), partitionCount, configs);
    }

    Requests topic(String name, int partitionCount, String... configs) {
        Map<String, String> set = new HashMap<>();
        for (int i = 0; i < configs.length; i += 2) {
            set.put(configs[i], configs[i + 1]);
        }
        int[] leaders = new int[partitionCount];
        Arrays.fill(leaders, 1);
        Requests topic = new Requests(name, metadata.topic(name, set, leaders));
        IntStream.range(0, partitionCount).forEach(partition -> awaitLeader(topic, partition));
        return topic;
    }

    /** Starts the next leader epoch of partition 0 on this node. */
    void reelect(Requests topic, List<Integer> replicas, List<Integer> isr) {
        metadata.lead(topic.topic(), 0, 1, replicas, isr);
        awaitLeader(topic, 0);
    }

    /** Hands partition 0 to broker 2, in the next epoch. */
    void moveLeader(Requests topic) {
        metadata.lead(topic.topic(), 0, 2, List.of(1, 2), List.of(1, 2));
    }

    private void awaitLeader(Requests topic, int partition) {
        int epoch =
                metadata.image()
                        .topic(topic.topic())
                        .orElseThrow()
                        .partitions()
                        .get(partition)
                        .leaderEpoch();
        eventually(
                "a leader",
                () ->
                        ((PartitionLeader) registry.route(topic.topic(), partition, null))
                                        .leaderEpoch()
                                == epoch);
    }

    PartitionLog log(Requests topic) {
        return registry.logOf(new TopicIdPartition(topic.topicId(), 0)).orElseThrow();
    }

    /** A new connection of a super user, for one API. */
    HandlerDriver connect(ApiKeys api) {
        return connect(api, TestPolicy.ROOT);
    }

    HandlerDriver connect(ApiKeys api, String user) {
        ApiHandler<?> handler =
                LogApis.handlers(operations, new Stores(MemoryPlan.PROCESS)).stream()
                        .filter(one -> one.api().key() == api)
                        .findFirst()
                        .orElseThrow();
        return new HandlerDriver(handler, policy.context(user));
    }

    /** Runs a test for each version that the API's handler declares, on a new connection. */
    Stream<DynamicTest> everyVersion(ApiKeys api, BiConsumer<HandlerDriver, Short> test) {
        return connect(api).versions().stream()
                .map(version ->
                        DynamicTest.dynamicTest(
                                api.name + " v" + version,
                                () -> test.accept(connect(api), version)));
    }

    /** Writes one batch to each of the partitions 0, 1, ..., with acks=1. */
    void write(Requests topic, ByteBuffer... batches) {
        assertThat(
                        Requests.partitions(
                                connect(ApiKeys.PRODUCE)
                                        .call(
                                                topic.produce(1, batches),
                                                12,
                                                ProduceResponseData.class)))
                .allMatch(partition -> partition.errorCode() == 0);
    }

    @Override
    public void close() {
        plane.close();
        assertThat(faults).isEmpty();
    }
}
