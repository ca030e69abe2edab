import java.util.Properties;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.kafka.bolt.KafkaBolt;
import org.apache.storm.kafka.spout.FirstPollOffsetStrategy;
import org.apache.storm.kafka.spout.KafkaSpout;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

/**
 * A Storm topology that reads the speeds of trucks and writes an alert for each that is too high.
 */
final class SpeedTopology {

    static final String SPEEDS = "example-storm-speeds";
    static final String ALERTS = "example-storm-alerts";
    static final String GROUP = "example-storm";
    static final int SPEED_MAX = 80;

    private SpeedTopology() {}

    static StormTopology build(String bootstrap) {
        KafkaSpoutConfig<String, String> spout =
                KafkaSpoutConfig.builder(bootstrap, SPEEDS)
                        .setProp("group.id", GROUP)
                        .setFirstPollOffsetStrategy(FirstPollOffsetStrategy.UNCOMMITTED_EARLIEST)
                        .setOffsetCommitPeriodMs(1000)
                        .build();
        Properties producer = new Properties();
        producer.put("bootstrap.servers", bootstrap);
        producer.put("key.serializer", StringSerializer.class.getName());
        producer.put("value.serializer", StringSerializer.class.getName());
        KafkaBolt<String, String> sink =
                new KafkaBolt<String, String>()
                        .withProducerProperties(producer)
                        .withTopicSelector(ALERTS);

        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("speeds", new KafkaSpout<>(spout), 2);
        builder.setBolt("check", new SpeedCheck()).shuffleGrouping("speeds");
        builder.setBolt("alerts", sink).shuffleGrouping("check");
        return builder.createTopology();
    }

    private static final class SpeedCheck extends BaseBasicBolt {

        private static final long serialVersionUID = 1;

        @Override
        public void execute(Tuple record, BasicOutputCollector collector) {
            String truck = record.getStringByField("key");
            int speed = Integer.parseInt(record.getStringByField("value"));
            if (speed > SPEED_MAX) {
                collector.emit(new Values(truck, truck + " drives " + speed));
            }
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("key", "message"));
        }
    }
}
