package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.cluster.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/**
 * One worker takes new jobs from a partition in which a million wait, and in turn from an empty one
 * with the same configs and leaders. Figures: the {@code ratio} of the rates, and the seconds from
 * a kill of the leader to the next {@code delivery}.
 *
 * @param scheduled whether they wait for different times; otherwise they are in backoff
 */
public record WaitingJobsLoad(boolean scheduled) implements Load {

    private static final int WAITING = 1_000_000;
    private static final int HOUR_MILLIS = 3_600_000;
    private static final int TURNS = 10;

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        Map<String, String> configs =
                scheduled
                        ? Map.of("share.delivery.delay.ms", "0")
                        : Map.of(
                                "share.release.backoff.mode",
                                "fixed",
                                "share.release.backoff.ms",
                                Integer.toString(HOUR_MILLIS));
        int leader = (round.topics().activeController() + 1) % Cluster.NODES;
        Jobs full = Jobs.create(round, leader, configs);
        long firstDue = System.currentTimeMillis() + HOUR_MILLIS;
        full.send(
                WAITING,
                i ->
                        scheduled
                                ? full.scheduled(firstDue + i * 7_919L % HOUR_MILLIS)
                                : full.plain(i));
        int perTurn = 10_000 * (int) round.length().toSeconds();
        full.send((TURNS + 3) * perTurn, full::plain);
        Map<String, Double> figures = new HashMap<>();
        try (Worker beside = new Worker(full, WAITING)) {
            beside.accept(perTurn);
            figures.putAll(compare(beside, full.twin(configs), perTurn));
            long killNanos = System.nanoTime();
            round.cluster().kill(leader);
            // More than the client can have fetched before the kill.
            beside.accept(2_001);
            figures.put("delivery", (System.nanoTime() - killNanos) / 1e9);
        }
        round.cluster().startNodes();
        round.topics().awaitInSync(full.topic());
        return figures;
    }

    private static Map<String, Double> compare(Worker beside, Jobs empty, int perTurn)
            throws InterruptedException {
        empty.send((TURNS + 3) * perTurn, empty::plain);
        try (Worker alone = new Worker(empty, 0)) {
            alone.accept(perTurn);
            double besideSeconds = 0;
            double aloneSeconds = 0;
            // In this order, neither gains from nodes that are still getting faster.
            for (int i = 0; i < TURNS; i += 2) {
                besideSeconds += beside.accept(perTurn);
                aloneSeconds += alone.accept(perTurn) + alone.accept(perTurn);
                besideSeconds += beside.accept(perTurn);
            }
            return Map.of(
                    "rate",
                    (double) TURNS * perTurn / besideSeconds,
                    "ratio",
                    aloneSeconds / besideSeconds);
        }
    }

    /** Releases the jobs before an offset, and accepts the others. */
    private static final class Worker implements AutoCloseable {
        private final KafkaShareConsumer<byte[], byte[]> consumer;
        private final long firstGood;
        private long wanted;

        Worker(Jobs jobs, long firstGood) {
            this.consumer =
                    jobs.round()
                            .kafkaClient()
                            .shareConsumer(jobs.topic(), jobs.group(), "explicit");
            this.firstGood = firstGood;
        }

        /** Returns the seconds that it took. */
        double accept(int count) {
            long startNanos = System.nanoTime();
            wanted += count;
            while (wanted > 0) {
                for (ConsumerRecord<byte[], byte[]> job : consumer.poll(Round.POLL)) {
                    boolean good = job.offset() >= firstGood;
                    consumer.acknowledge(
                            job, good ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    wanted -= good ? 1 : 0;
                }
            }
            consumer.commitSync();
            return (System.nanoTime() - startNanos) / 1e9;
        }

        /** The default would wait for a coordinator that was killed. */
        @Override
        public void close() {
            consumer.close(Duration.ofSeconds(1));
        }
    }
}
