package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Many producers write keyed records to many partitions, and the members of one group commit after
 * each poll. A record counts when its offset is committed.
 */
public final class FleetLoad implements Load {

    private static final int PRODUCERS = 20;
    private static final int CONSUMERS = 20;
    private static final int PARTITIONS = 600;

    /** Otherwise the producers would take the CPUs, and the group would only fall behind. */
    private static final int UNCOMMITTED_MAX = 20_000;

    /** Records that a producer sends at once. */
    private static final int BURST = 50;

    private final Payloads payloads = Payloads.keyedJson();

    /** Starts empty. The rounds share it, because it takes longer to create than a round lasts. */
    private final Backlog shared = new Backlog(payloads, Batching.DEFAULT, PARTITIONS, 0, false);

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        return new Fleet(round, shared.prepare(round)).measure();
    }

    @Override
    public Optional<Backlog> backlog() {
        return Optional.of(shared);
    }

    /** The clients of one round. */
    private final class Fleet {

        private final Round round;
        private final String topic;
        private final String group;
        private final Acks acks = new Acks();
        private final LongAdder committed = new LongAdder();
        private final Semaphore room = new Semaphore(UNCOMMITTED_MAX, true);

        Fleet(Round round, String topic) {
            this.round = round;
            this.topic = topic;
            this.group = round.topics().newName();
        }

        Map<String, Double> measure() throws Exception {
            long before = round.topics().recordCount(topic);
            Usage used = Workers.measure(round, PRODUCERS + CONSUMERS, this::counted, this::work);
            acks.verify();
            Checks.equal("new records", acks.count(), round.topics().recordCount(topic) - before);
            return used.produced(payloads.meanValueBytes());
        }

        /** The first records wait for the new clients to connect, so the time starts after them. */
        private long counted() {
            return Math.max(0, committed.sum() - UNCOMMITTED_MAX);
        }

        private void work(Workers workers, int index) throws InterruptedException {
            if (index < PRODUCERS) {
                produce(workers, (long) index * PARTITIONS);
            } else {
                consume(workers);
            }
        }

        private void produce(Workers workers, long firstNumber) throws InterruptedException {
            try (Client.Writer writer = round.kafkaClient().writer(topic, Batching.DEFAULT, acks)) {
                workers.awaitOthers();
                long next = firstNumber;
                while (workers.isRunning()) {
                    if (room.tryAcquire(BURST, Round.POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                        for (long end = next + BURST; next < end; next++) {
                            writer.send(
                                    Client.ANY_PARTITION, payloads.key(next), payloads.value(next));
                        }
                    }
                }
            }
        }

        private void consume(Workers workers) throws InterruptedException {
            Map<String, ?> settings = Map.of("group.id", group, "enable.auto.commit", false);
            try (KafkaConsumer<byte[], byte[]> consumer = round.kafkaClient().consumer(settings)) {
                Progress progress = join(consumer, workers);
                workers.awaitOthers();
                while (workers.isRunning()) {
                    ConsumerRecords<byte[], byte[]> records = consumer.poll(Round.POLL);
                    // After the end, the members that leave cause a rebalance.
                    if (!records.isEmpty() && workers.isRunning()) {
                        records.forEach(
                                one -> progress.visit(one.partition(), one.offset(), one.value()));
                        consumer.commitSync();
                        committed.add(records.count());
                        room.release(records.count());
                    }
                }
            }
        }

        /** A member has exactly its share only once all have joined. */
        private Progress join(KafkaConsumer<byte[], byte[]> consumer, Workers workers) {
            consumer.subscribe(List.of(topic));
            while (workers.isRunning() && consumer.assignment().size() != PARTITIONS / CONSUMERS) {
                consumer.poll(Round.POLL);
            }
            Progress progress = new Progress(PARTITIONS);
            for (TopicPartition partition : consumer.assignment()) {
                progress.startAt(partition.partition(), consumer.position(partition));
            }
            return progress;
        }
    }
}
