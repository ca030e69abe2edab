import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes an example's input and reads its output, as strings, with Kafka's Java client. */
final class Topics {

    private final String bootstrap;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final AtomicReference<Exception> sendFailure = new AtomicReference<>();

    /**
     * @param names a pattern for all topics that the example and its system will create
     */
    Topics(String bootstrap, String names) throws Exception {
        this.bootstrap = bootstrap;
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        for (String existing : admin.listTopics().names().get()) {
            if (existing.matches(names)) {
                throw new IllegalStateException(
                        "Topic %s exists. The example needs a cluster without the topics %s"
                                .formatted(existing, names));
            }
        }
        this.producer = producer(Map.of("linger.ms", 50));
    }

    Admin admin() {
        return admin;
    }

    KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        all.put("isolation.level", "read_committed");
        all.put("auto.offset.reset", "earliest");
        all.put("enable.auto.commit", false);
        all.put("allow.auto.create.topics", false);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    void create(String topic, int partitions) throws Exception {
        create(topic, partitions, Map.of());
    }

    void create(String topic, int partitions, Map<String, String> configs) throws Exception {
        NewTopic definition = new NewTopic(topic, Optional.of(partitions), Optional.empty());
        admin.createTopics(List.of(definition.configs(configs))).all().get();
    }

    void send(String topic, String key, String value) {
        send(new ProducerRecord<>(topic, key, value));
    }

    void send(ProducerRecord<String, String> record) {
        producer.send(record, (written, failure) -> sendFailure.compareAndSet(null, failure));
    }

    /** Returns when everything that was sent is acknowledged. */
    void flush() throws Exception {
        producer.flush();
        if (sendFailure.get() != null) {
            throw sendFailure.get();
        }
    }

    /** The high watermarks, which are past any open transaction. */
    Map<TopicPartition, Long> endOffsets(String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> query = new HashMap<>();
        admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .forEach(
                        one ->
                                query.put(
                                        new TopicPartition(topic, one.partition()),
                                        OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin.listOffsets(query)
                .all()
                .get()
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    Map<TopicPartition, Long> committedOffsets(String group) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, committed) -> offsets.put(partition, committed.offset()));
        return offsets;
    }

    /** Starts to read a topic from its beginning, as soon as it exists. */
    Output read(String topic) throws Exception {
        Example.await(topic + " exists", () -> admin.listTopics().names().get().contains(topic));
        return new Output(this, topic);
    }
}
