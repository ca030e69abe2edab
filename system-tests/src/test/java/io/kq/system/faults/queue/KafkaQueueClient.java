package io.kq.system.faults.queue;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.queue.QueueClient;
import io.kq.system.driver.transaction.TransactionalClients.Delivered;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.TransactionEvent.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Kafka's share consumer. It retries by itself, so no error proves that nothing was stored. */
public record KafkaQueueClient(ClientProfile profile) implements QueueClient {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public Duration requestTimeout() {
        return profile.shortTimeouts() ? SHORT_TIMEOUT : DEFAULT_TIMEOUT;
    }

    @Override
    public Member join(List<String> bootstrap, String name, String group, Set<String> topics) {
        Map<String, Object> settings = profile.kafkaSettings(bootstrap, name);
        settings.put("group.id", group);
        settings.put("request.timeout.ms", Math.toIntExact(requestTimeout().toMillis()));
        settings.put("max.poll.records", RECORDS_MAX);
        settings.put("share.acknowledgement.mode", "explicit");
        KafkaShareConsumer<byte[], byte[]> consumer =
                new KafkaShareConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(topics);
        return new Joined(consumer);
    }

    private final class Joined implements Member {
        private final KafkaShareConsumer<byte[], byte[]> consumer;
        private final List<ConsumerRecord<byte[], byte[]>> held = new ArrayList<>();

        Joined(KafkaShareConsumer<byte[], byte[]> consumer) {
            this.consumer = consumer;
        }

        @Override
        public List<Delivered> poll(Duration timeout) {
            held.clear();
            try {
                consumer.poll(timeout).forEach(held::add);
            } catch (KafkaException | IllegalStateException failure) {
                // The client turns an error code that it does not expect into the latter.
                boolean bug =
                        failure instanceof UnknownServerException
                                || failure instanceof IllegalStateException;
                throw new RejectedException(
                        bug ? ErrorCode.INTERNAL : ErrorCode.UNREACHABLE, failure.toString());
            }
            return held.stream()
                    .map(one -> new Delivered(partition(one), one.offset(), one.value()))
                    .toList();
        }

        @Override
        public int deliveryCount(int index) {
            return held.get(index).deliveryCount().orElseThrow();
        }

        private static TopicPartition partition(ConsumerRecord<?, ?> record) {
            return new TopicPartition(record.topic(), record.partition());
        }

        @Override
        public List<Result> acknowledge(List<Answer> answers) {
            for (int i = 0; i < answers.size(); i++) {
                consumer.acknowledge(held.get(i), AcknowledgeType.valueOf(answers.get(i).name()));
            }
            Set<TopicPartition> stored = new HashSet<>();
            try {
                consumer.commitSync(requestTimeout())
                        .forEach((id, error) -> {
                            if (error.isEmpty()) {
                                stored.add(new TopicPartition(id.topic(), id.partition()));
                            }
                        });
            } catch (KafkaException failure) {
                return Collections.nCopies(answers.size(), Result.UNKNOWN);
            }
            return held.stream()
                    .map(one -> stored.contains(partition(one)) ? Result.OK : Result.UNKNOWN)
                    .toList();
        }

        /**
         * Without time to end its sessions or to leave the group, it only drops its connections.
         */
        @Override
        public void close() {
            try {
                consumer.close(Duration.ZERO);
            } catch (KafkaException failure) {
                throw new RejectedException(ErrorCode.UNREACHABLE, failure.toString());
            }
        }
    }
}
