package io.kq.benchmark.compare.load;

import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The members of a new share group accept the records of a backlog with one partition. A record
 * counts when the broker has confirmed its acknowledgement. The measured time starts after all have
 * joined, and ends early with the backlog.
 */
public record QueueLoad(Backlog records, int consumerCount) implements Load {

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = records.prepare(round);
        String group = round.topics().newShareGroup();
        Accepted accepted = new Accepted();
        Workers.Task member =
                (workers, index) -> {
                    try (var consumer = round.kafkaClient().shareConsumer(topic, group)) {
                        consumer.setAcknowledgementCommitCallback(accepted::add);
                        consume(consumer, records.recordCount(round), workers, accepted);
                    }
                };
        Usage used = Workers.measure(round, consumerCount, accepted.count::sum, member);
        accepted.verify();
        return used.perOperation();
    }

    private static void consume(
            KafkaShareConsumer<byte[], byte[]> consumer,
            long recordCount,
            Workers workers,
            Accepted accepted)
            throws InterruptedException {
        boolean joined = false;
        while (workers.isRunning() && accepted.count.sum() < recordCount) {
            if (!consumer.poll(Round.POLL).isEmpty() && !joined) {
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

    /** The offsets whose acknowledgement the broker has confirmed. Any thread. */
    private static final class Accepted {

        private final LongAdder count = new LongAdder();
        private final BitSet offsets = new BitSet();
        private @Nullable Exception failure;

        synchronized void add(Map<TopicIdPartition, Set<Long>> acked, @Nullable Exception error) {
            if (error != null) {
                failure = error;
                return;
            }
            for (Set<Long> ofPartition : acked.values()) {
                ofPartition.forEach(offset -> offsets.set(Math.toIntExact(offset)));
                count.add(ofPartition.size());
            }
        }

        synchronized void verify() {
            if (failure != null) {
                throw new IllegalStateException("An acknowledgement failed.", failure);
            }
            Checks.equal("number of distinct accepted records", count.sum(), offsets.cardinality());
        }
    }
}
