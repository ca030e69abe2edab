import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A Flink job that reads the names of trucks, and writes each with its count so far, exactly once.
 * Arguments: BOOTSTRAP CHECKPOINT_DIRECTORY [CHECKPOINT_TO_RESTORE].
 */
public final class CountJob {

    static final String REPORTS = "example-flink-reports";
    static final String COUNTS = "example-flink-counts";

    private CountJob() {}

    public static void main(String[] args) throws Exception {
        KafkaSource<String> source =
                KafkaSource.<String>builder()
                        .setBootstrapServers(args[0])
                        .setTopics(REPORTS)
                        .setGroupId("example-flink")
                        .setStartingOffsets(OffsetsInitializer.earliest())
                        .setValueOnlyDeserializer(new SimpleStringSchema())
                        .build();
        KafkaSink<String> sink =
                KafkaSink.<String>builder()
                        .setBootstrapServers(args[0])
                        .setRecordSerializer(
                                KafkaRecordSerializationSchema.builder()
                                        .setTopic(COUNTS)
                                        .setValueSerializationSchema(new SimpleStringSchema())
                                        .build())
                        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                        .setTransactionalIdPrefix("example-flink")
                        // Flink's default of one hour exceeds transaction.max.timeout.ms.
                        .setProperty("transaction.timeout.ms", "900000")
                        .build();

        StreamExecutionEnvironment flink =
                StreamExecutionEnvironment.createLocalEnvironment(2, config(args));
        flink.fromSource(source, WatermarkStrategy.noWatermarks(), "reports")
                .uid("reports")
                .map(
                        truck -> Tuple2.of(truck, 1),
                        Types.<Tuple2<String, Integer>>TUPLE(Types.STRING, Types.INT))
                .keyBy(report -> report.f0, Types.STRING)
                .sum(1)
                .uid("count")
                .map(count -> count.f0 + " " + count.f1)
                .sinkTo(sink)
                .uid("counts");
        flink.execute("count reports");
    }

    private static Configuration config(String[] args) {
        Configuration config = new Configuration();
        config.setString("execution.checkpointing.interval", "1s");
        config.setString("execution.checkpointing.dir", args[1]);
        config.setString(
                "execution.checkpointing.externalized-checkpoint-retention",
                "RETAIN_ON_CANCELLATION");
        if (args.length > 2) {
            config.setString("execution.state-recovery.path", args[2]);
        }
        // A restart would hide an error from the broker.
        config.setString("restart-strategy.type", "none");
        config.setString("rest.address", "127.0.0.1");
        config.setString("rest.bind-address", "127.0.0.1");
        config.setString("jobmanager.bind-host", "127.0.0.1");
        config.setString("taskmanager.bind-host", "127.0.0.1");
        config.setString("taskmanager.host", "127.0.0.1");
        return config;
    }
}
