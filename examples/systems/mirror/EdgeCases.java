import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Topics, a record and a group that MirrorMaker would leave behind with its default settings. */
final class EdgeCases {

    private static final List<String> TOPICS =
            List.of("example-stock.replica", "__example-debezium", "example-device.heartbeats");
    private static final String SINK_GROUP = "connect-example-warehouse";
    private static final Map<TopicPartition, OffsetAndMetadata> SINK_OFFSETS =
            Map.of(new TopicPartition(TOPICS.get(0), 0), new OffsetAndMetadata(1));

    /** Above the default max.message.bytes, so it arrives only if its copy is compressed too. */
    private static final String DOCUMENT = "x".repeat(1_500_000);

    private EdgeCases() {}

    static void createOn(Topics cluster) throws Exception {
        try (var producer =
                cluster.producer(Map.of("compression.type", "zstd", "max.request.size", 2 << 20))) {
            for (String topic : TOPICS) {
                cluster.create(topic, 1);
                producer.send(new ProducerRecord<>(topic, DOCUMENT)).get();
            }
        }
        cluster.admin().alterConsumerGroupOffsets(SINK_GROUP, SINK_OFFSETS).all().get();
    }

    static void awaitOn(Topics cluster) throws Exception {
        for (String topic : TOPICS) {
            Output output = cluster.read(topic);
            output.awaitCount(1);
            Example.check(
                    topic + " has its record of 1.5 MB", output.values().equals(List.of(DOCUMENT)));
        }
        Example.await(
                SINK_GROUP + " has its offset",
                () -> cluster.committedOffsets(SINK_GROUP).values().stream().anyMatch(n -> n > 0));
        Example.say(SINK_GROUP + " has its offset");
    }
}
