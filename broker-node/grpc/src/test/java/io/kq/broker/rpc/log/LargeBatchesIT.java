package io.kq.broker.rpc.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.partition.PartitionLeader;
import io.kq.v1.RecordFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Batches above the usual message size. Node 2 leads, and node 1 forwards to it. */
class LargeBatchesIT {

    private static final String VALUE = "x".repeat(12 << 20);

    private final HandMadeMetadata metadata = new HandMadeMetadata();

    /** Room for one such batch. */
    private final TestNode one = TestNode.start(1, metadata, new MemoryLogStore(), 20 << 20);

    private final TestNode two = TestNode.start(2, metadata, new MemoryLogStore(), 40 << 20);

    @BeforeEach
    void produceThroughNodeOne() {
        one.knows(two);

        metadata.topic("t", Map.of("max.message.bytes", "16MiB"), 2);
        eventually("leads", () -> two.registry.route("t", 0, null) instanceof PartitionLeader);
        try (ProduceClient client = new ProduceClient(one)) {
            assertThat(client.await(client.sendPacked("t", 0, VALUE)).getError().getReason())
                    .isEmpty();
        }
    }

    @AfterEach
    void close() {
        eventually(
                "released", () -> one.service.inflightBytes() + two.service.inflightBytes() == 0);
        eventually("closed", () -> two.memory().openSlices() == 0);
        one.close();
        two.close();
    }

    private static FetchClient consumer(TestNode node, RecordFormat format, int readMax) {
        FetchClient client = new FetchClient(node, new io.grpc.Metadata(), readMax);
        client.subscribe(FetchClient.subscription(1, "t", 0, 0, format), 1);
        return client;
    }

    @Test
    void stalledConsumerIsChargedForItsBatchUntilItReadsIt() {
        try (FetchClient stalled = consumer(one, RecordFormat.RECORD_FORMAT_PACKED, 0)) {
            eventually("charged", () -> one.service.inflightBytes() > VALUE.length());
            try (FetchClient second = consumer(one, RecordFormat.RECORD_FORMAT_PACKED, 9)) {
                assertThat(second.awaitError(1).getError().getReason()).isEqualTo("OVERLOADED");
            }

            stalled.request(9);

            assertThat(stalled.awaitValues(1, 1).get(0).length()).isEqualTo(VALUE.length());
            eventually("released", () -> one.service.inflightBytes() < VALUE.length());
            eventually("released by the leader", () -> two.service.inflightBytes() == 0);
        }
    }

    @Test
    void plainConsumersAreToldToUseThePackedFormat() {
        for (int i = 0; i < 3; i++) {
            try (FetchClient client = consumer(two, RecordFormat.RECORD_FORMAT_PLAIN, 9)) {
                assertThat(client.awaitError(1).getError().getMessage()).contains("packed format");
            }
        }
    }
}
