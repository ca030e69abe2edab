import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** The committed records of a topic, as a read_committed consumer has seen them so far. */
final class Output {

    private final Topics topics;
    private final String topic;
    private final KafkaConsumer<String, String> consumer;
    private final List<ConsumerRecord<String, String>> records = new ArrayList<>();

    Output(Topics topics, String topic) throws Exception {
        this.topics = topics;
        this.topic = topic;
        this.consumer = topics.consumer(Map.of("max.poll.records", 100_000));
        consumer.assign(topics.endOffsets(topic).keySet());
    }

    List<ConsumerRecord<String, String>> poll() {
        consumer.poll(Duration.ofMillis(100)).forEach(records::add);
        return records;
    }

    void awaitCount(int count) throws Exception {
        Example.await(topic + " has " + count + " records", () -> poll().size() >= count);
    }

    /** Waits for records that are written after this call, to show that a system makes progress. */
    void awaitMore(int count) throws Exception {
        awaitCount(records().size() + count);
    }

    /** Reads to the end of the log. That waits for every open transaction, so none may hang. */
    List<ConsumerRecord<String, String>> records() throws Exception {
        Map<TopicPartition, Long> ends = topics.endOffsets(topic);
        Example.await(
                topic + " is readable to its end",
                () -> {
                    poll();
                    return ends.keySet().stream()
                            .allMatch(one -> consumer.position(one) >= ends.get(one));
                });
        return records;
    }

    List<String> values() throws Exception {
        return records().stream().map(ConsumerRecord::value).toList();
    }

    List<String> sortedValues() throws Exception {
        return values().stream().sorted().toList();
    }
}
