package io.kq.system.faults;

import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Closes Kafka's consumers that have the default session timeout. */
public final class KafkaGroupExit {
    private KafkaGroupExit() {}

    /**
     * A consumer that has lost its coordinator closes without leaving, and its group then stands
     * still for 45 s on any broker. Fetching an offset first makes it find the coordinator.
     *
     * @param topic one without offsets in an open transaction, for which the fetch would wait
     */
    public static void leaveAndClose(KafkaConsumer<?, ?> consumer, String topic) {
        try (consumer) {
            consumer.committed(Set.of(new TopicPartition(topic, 0)));
        }
    }
}
