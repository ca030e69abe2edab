import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.StateRestoreListener;

/**
 * A Kafka Streams application. It joins the positions of trucks with their fleets, and counts the
 * positions of each fleet in five-minute windows. Arguments: BOOTSTRAP STATE_DIRECTORY.
 */
public final class TruckStreams {

    /** The key is a truck, the value its fleet. */
    static final String FLEETS = "example-trucks-fleets";

    /** The key is a truck, the value {@code LATITUDE,LONGITUDE}. */
    static final String POSITIONS = "example-trucks-positions";

    /** The key is a truck, the value {@code FLEET LATITUDE,LONGITUDE}. */
    static final String JOINED = "example-trucks-joined";

    /** The key is {@code FLEET@WINDOW_START}, the value its count so far. */
    static final String COUNTS = "example-trucks-counts";

    static final Duration WINDOW = Duration.ofMinutes(5);

    private TruckStreams() {}

    static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> fleets = builder.table(FLEETS);
        KStream<String, String> positions = builder.stream(POSITIONS);
        KStream<String, String> joined = positions.join(fleets, (at, fleet) -> fleet + " " + at);
        joined.to(JOINED);
        joined.groupBy((truck, value) -> value.substring(0, value.indexOf(' ')))
                // After a failure one task can be far behind the others; its records are not late.
                .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, Duration.ofDays(2)))
                .count(Materialized.as("counts"))
                .toStream()
                .map(
                        (at, count) ->
                                KeyValue.pair(
                                        at.key() + "@" + at.window().start(), count.toString()))
                .to(COUNTS);
        return builder.build();
    }

    public static void main(String[] args) {
        Properties config = new Properties();
        config.put("application.id", "example-trucks");
        config.put("bootstrap.servers", args[0]);
        config.put("state.dir", args[1]);
        config.put("processing.guarantee", "exactly_once_v2");
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        // Emits every update, so that a repeated or lost one shows in the output.
        config.put("statestore.cache.max.bytes", 0);
        // Shorter than the defaults, so that the example ends soon.
        config.put("repartition.purge.interval.ms", 1000);
        config.put("session.timeout.ms", 6000);
        config.put("heartbeat.interval.ms", 1000);

        KafkaStreams streams = new KafkaStreams(topology(), config);
        streams.setGlobalStateRestoreListener(new RestoreLog());
        streams.setStateListener(
                (state, previous) -> {
                    System.out.println("State " + state);
                    if (state == KafkaStreams.State.ERROR) {
                        Runtime.getRuntime().halt(1);
                    }
                });
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private static final class RestoreLog implements StateRestoreListener {

        @Override
        public void onRestoreStart(TopicPartition changelog, String store, long from, long to) {}

        @Override
        public void onBatchRestored(TopicPartition changelog, String store, long to, long count) {}

        @Override
        public void onRestoreEnd(TopicPartition changelog, String store, long count) {
            if (count > 0) {
                System.out.println(
                        "Restored " + store + " from " + count + " records of " + changelog);
            }
        }
    }
}
