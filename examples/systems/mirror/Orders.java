import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The application that migrates, on one cluster: a producer of numbered orders, and a group. */
record Orders(String cluster, Topics topics) {

    static final String TOPIC = "example-orders";
    static final String GROUP = "example-billing";
    static final int PARTITIONS = 3;
    static final ConfigResource CONFIGS = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);

    void produce(int from, int to) throws Exception {
        for (int n = from; n < to; n++) {
            ProducerRecord<String, String> order =
                    new ProducerRecord<>(TOPIC, n % PARTITIONS, "customer-" + n % 30, "order " + n);
            order.headers().add("origin", cluster.getBytes(UTF_8));
            topics.send(order);
        }
        topics.flush();
    }

    /** Reads to the end in the group, commits, and expects to have read exactly these orders. */
    void consume(int from, int to) throws Exception {
        Map<TopicPartition, Long> ends = topics.endOffsets(TOPIC);
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = topics.consumer(Map.of("group.id", GROUP))) {
            consumer.subscribe(List.of(TOPIC));
            Example.await(
                    GROUP + " has read to the end",
                    () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(one -> read.add(one.value()));
                        return consumer.assignment().equals(ends.keySet())
                                && ends.keySet().stream()
                                        .allMatch(one -> consumer.position(one) >= ends.get(one));
                    });
            consumer.commitSync();
        }
        Example.checkEqual(
                "on %s the group reads exactly the orders %d to %d"
                        .formatted(cluster, from, to - 1),
                IntStream.range(from, to).mapToObj(n -> "order " + n).sorted().toList(),
                read.stream().sorted().toList());
    }

    /** Waits for that many orders, and until the group's offsets are past them. */
    void awaitMirrored(int count) throws Exception {
        Output output = topics.read(TOPIC);
        output.awaitCount(count);
        Example.await(
                "the group's offsets have reached " + cluster,
                () -> {
                    Map<TopicPartition, Long> committed = topics.committedOffsets(GROUP);
                    return output.poll().stream()
                            .allMatch(
                                    one ->
                                            one.offset()
                                                    < committed.getOrDefault(
                                                            new TopicPartition(
                                                                    TOPIC, one.partition()),
                                                            0L));
                });
    }

    /** All that a mirror must preserve of each record, with its place in its partition. */
    List<String> contents() throws Exception {
        Map<Integer, Integer> counts = new HashMap<>();
        List<String> contents = new ArrayList<>();
        for (ConsumerRecord<String, String> one : topics.read(TOPIC).records()) {
            int place = counts.merge(one.partition(), 1, Integer::sum);
            contents.add(
                    List.of(
                                    one.partition(),
                                    place,
                                    one.timestamp(),
                                    one.key(),
                                    one.value(),
                                    one.headers())
                            .toString());
        }
        return contents.stream().sorted().toList();
    }

    boolean hasConfigs(Map<String, String> expected) throws Exception {
        Config actual = topics.admin().describeConfigs(List.of(CONFIGS)).all().get().get(CONFIGS);
        return expected.keySet().stream()
                .allMatch(name -> actual.get(name).value().equals(expected.get(name)));
    }
}
