package io.kq.benchmark.compare.load;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/**
 * The members of a new share group accept the records of a backlog with one partition. A record
 * counts once, when the broker has confirmed its acknowledgement. The measured time starts after
 * all have joined, and ends early with the backlog.
 */
public record QueueLoad(Backlog records, int consumerCount) implements Load {

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = records.prepare(round);
        String group = round.topics().newShareGroup();
        Deliveries deliveries = new Deliveries();
        AtomicReference<Exception> failure = new AtomicReference<>();
        Workers.Task member =
                (workers, index) -> {
                    // A client that is closing can fail acknowledgements by itself.
                    Consumer<Exception> failures =
                            cause -> {
                                if (workers.isRunning()) {
                                    failure.set(cause);
                                }
                            };
                    try (var consumer = round.kafkaClient().shareConsumer(topic, group)) {
                        consumer.setAcknowledgementCommitCallback(deliveries.newMember(failures));
                        consume(consumer, records.recordCount(round), workers, deliveries);
                    }
                };
        Usage used = Workers.measure(round, consumerCount, deliveries::acceptedCount, member);
        boolean strict = round.cluster().isKq();
        if (strict && failure.get() != null) {
            throw new IllegalStateException("An acknowledgement failed.", failure.get());
        }
        Map<String, Double> figures = new HashMap<>(used.perOperation());
        figures.putAll(deliveries.verified(strict));
        return figures;
    }

    private static void consume(
            KafkaShareConsumer<byte[], byte[]> consumer,
            long recordCount,
            Workers workers,
            Deliveries deliveries)
            throws InterruptedException {
        boolean joined = false;
        while (workers.isRunning() && deliveries.acceptedCount() < recordCount) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(Round.POLL);
            deliveries.polled(polled);
            if (!polled.isEmpty() && !joined) {
                // Records that stay locked would keep the other members from getting their first.
                consumer.commitSync();
                joined = true;
                workers.awaitOthers();
            }
        }
        workers.end();
    }

    @Override
    public Optional<Backlog> backlog() {
        return Optional.of(records);
    }
}
