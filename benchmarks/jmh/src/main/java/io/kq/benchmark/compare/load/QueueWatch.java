package io.kq.benchmark.compare.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/** The only member of a new share group, which accepts a partition's records during a failover. */
final class QueueWatch implements AutoCloseable {
    /** The default would wait for a coordinator that was killed. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Round round;
    private final Deliveries deliveries = new Deliveries();
    private final Gap gap = new Gap();
    private final Workers member;

    QueueWatch(Round round, String topic) throws InterruptedException {
        this.round = round;
        String group = round.topics().newShareGroup();
        this.member = Workers.start(1, (workers, index) -> consume(topic, group, workers));
    }

    private void consume(String topic, String group, Workers workers) {
        KafkaShareConsumer<byte[], byte[]> consumer =
                round.kafkaClient().shareConsumer(topic, group);
        try {
            // Acknowledgements to the killed leader fail, and their records are delivered again.
            consumer.setAcknowledgementCommitCallback(deliveries.newMember(failure -> {}));
            while (workers.isRunning()) {
                if (deliveries.polled(consumer.poll(Round.POLL))) {
                    gap.event();
                }
            }
        } finally {
            consumer.close(CLOSE_TIMEOUT);
        }
    }

    /** Waits until the record before {@code offset} is delivered, and then starts to measure. */
    void startAt(long offset) throws InterruptedException, ExecutionException {
        await(offset);
        gap.start();
    }

    /**
     * Waits until the record before {@code offset} is delivered, and stops the member.
     *
     * @return the figures of {@link Deliveries}, and {@code delivery}: the longest time without a
     *     new record, in seconds
     */
    Map<String, Double> endAt(long offset) throws InterruptedException, ExecutionException {
        await(offset);
        member.join();
        Map<String, Double> figures = new HashMap<>(deliveries.verified(round.cluster().isKq()));
        figures.put("delivery", gap.seconds());
        return figures;
    }

    private void await(long offset) throws InterruptedException, ExecutionException {
        while (deliveries.nextOffset() < offset) {
            if (!member.isRunning()) {
                member.join(); // Throws what has ended it.
            }
            Thread.sleep(10);
        }
    }

    @Override
    public void close() {
        member.close();
    }
}
