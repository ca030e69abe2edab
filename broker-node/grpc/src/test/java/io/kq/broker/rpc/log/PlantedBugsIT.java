package io.kq.broker.rpc.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.PartitionLeader;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.v1.RecordFormat;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A bug on a client's stream ends that stream, and fails the test whose node met it. */
class PlantedBugsIT {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final TestNode node = TestNode.start(1, metadata);
    private final ProduceClient producer = new ProduceClient(node);

    @BeforeEach
    void plant() {
        UUID topic = metadata.topic("t", Map.of(), 1);
        eventually("it leads", () -> node.registry.route("t", 0, null) instanceof PartitionLeader);
        producer.await(producer.sendPacked("t", 0, "a"));
        node.memory().log(new TopicIdPartition(topic, 0)).plantBug();
    }

    @AfterEach
    void theNodeHasReportedIt() {
        producer.close();
        assertThatThrownBy(node::close)
                .hasMessageContaining(Bugs.MARKER)
                .hasRootCauseMessage("planted");
    }

    @Test
    void inAProduceStream() {
        producer.sendPacked("t", 0, "b");
        eventually("the stream ends", () -> producer.end != null);
    }

    @Test
    void inAFetchStream() {
        try (FetchClient consumer = new FetchClient(node, new Metadata(), Integer.MAX_VALUE)) {
            consumer.subscribe(
                    FetchClient.subscription(1, "t", 0, 0, RecordFormat.RECORD_FORMAT_PACKED),
                    1 << 20);
            eventually("the stream ends", () -> consumer.end != null);
        }
    }
}
