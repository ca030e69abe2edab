import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** Moves a topic and its group to kq with MirrorMaker, and back as docs/deploy/migration.md says. */
public final class MirrorExample {

    private static final String TOPICS = "_*example-(orders|stock|debezium|device|back-).*|mm2-.*";
    private static final Map<String, String> CONFIGS =
            Map.of(
                    "retention.ms",
                    "86400000",
                    "compression.type",
                    "lz4",
                    "max.message.bytes",
                    "8000000");

    private final Map<String, String> addresses;
    private final Orders onKafka;
    private final Orders onKq;

    private MirrorExample(String kafka, String kq) throws Exception {
        this.addresses = Map.of("kafka", kafka, "kq", kq);
        this.onKafka = new Orders("Kafka", new Topics(kafka, TOPICS));
        this.onKq = new Orders("kq", new Topics(kq, TOPICS));
    }

    public static void main(String[] args) {
        Example.run(
                kq -> new MirrorExample(KafkaBroker.start(Child.SMALL_JVM), kq.bootstrap()).play());
    }

    private void play() throws Exception {
        onKafka.topics().create(Orders.TOPIC, Orders.PARTITIONS, CONFIGS);
        // Waits for the leaders. If Kafka rejects a producer's first batch for a new partition and
        // accepts its second, the first stays out of sequence until it expires.
        onKafka.topics().read(Orders.TOPIC);
        onKafka.produce(0, 1200);
        deleteFirstOrders(300);
        onKafka.consume(300, 1200);

        moveToKq();
        Map<TopicPartition, Long> cutover = onKq.topics().endOffsets(Orders.TOPIC);
        onKq.produce(1500, 1800);
        onKq.consume(1200, 1800);
        EdgeCases.createOn(onKq.topics());

        moveBack(cutover);
        onKafka.produce(1800, 2100);
        onKafka.consume(1800, 2100);
    }

    /** As retention would. The offsets of the two clusters then differ, and need translation. */
    private void deleteFirstOrders(int count) throws Exception {
        Map<TopicPartition, RecordsToDelete> deletions = new HashMap<>();
        for (int partition = 0; partition < Orders.PARTITIONS; partition++) {
            deletions.put(
                    new TopicPartition(Orders.TOPIC, partition),
                    RecordsToDelete.beforeOffset(count / Orders.PARTITIONS));
        }
        onKafka.topics().admin().deleteRecords(deletions).all().get();
    }

    private void moveToKq() throws Exception {
        Map<String, Object> values = new HashMap<>(addresses);
        values.put("port", Example.freePort());
        String config =
                Example.write(
                        "to-kq.properties", Example.template("mirror/to-kq.properties", values));
        Child mirrorMaker =
                Child.java(
                        "mirror-maker",
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        config,
                        "--clusters",
                        "kq");
        onKq.awaitMirrored(900);
        Example.check("the topic on kq has Kafka's configs", onKq.hasConfigs(CONFIGS));

        AlterConfigOp change =
                new AlterConfigOp(
                        new ConfigEntry("retention.ms", "172800000"), AlterConfigOp.OpType.SET);
        onKafka.topics()
                .admin()
                .incrementalAlterConfigs(Map.of(Orders.CONFIGS, List.of(change)))
                .all()
                .get();
        Example.await(
                "a changed config reaches kq",
                () -> onKq.hasConfigs(Map.of("retention.ms", "172800000")));
        Example.say("a changed config has reached kq");

        onKafka.produce(1200, 1500);
        onKq.topics().read(Orders.TOPIC).awaitCount(1200);
        mirrorMaker.stop();
        Example.checkEqual("kq has Kafka's records", onKafka.contents(), onKq.contents());
    }

    /** Starts at the cutover, because Kafka has the records before it. */
    private void moveBack(Map<TopicPartition, Long> cutover) throws Exception {
        Workers workers = new Workers(addresses.get("kafka"), "example-back", 1);
        String records = workers.create("mirror/back-records.json", addresses);
        List<String> offsets = new ArrayList<>();
        // MirrorMaker stores the last offset that it has copied.
        cutover.forEach(
                (partition, end) ->
                        offsets.add(
                                """
                                {"partition": {"cluster": "kq", "partition": %d, "topic": "%s"},
                                 "offset": {"offset": %d}}
                                """
                                        .formatted(
                                                partition.partition(),
                                                partition.topic(),
                                                end - 1)));
        workers.request(
                "PATCH", "/connectors/" + records + "/offsets", "{\"offsets\": " + offsets + "}");
        workers.request("PUT", "/connectors/" + records + "/resume", "");
        workers.awaitRunning(records);
        workers.awaitRunning(workers.create("mirror/back-groups.json", addresses));
        onKafka.awaitMirrored(1500);
        EdgeCases.awaitOn(onKafka.topics());
        workers.stop();
        Example.checkEqual("Kafka has kq's records", onKq.contents(), onKafka.contents());
    }
}
