package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.client.KafkaClient;
import io.kq.benchmark.compare.cluster.Cluster;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stops the leader of a partition that gets 200 records a second, and restarts it once writes have
 * resumed. Figures, in seconds: {@code gap}, the longest time without an acknowledgement from the
 * fault on, and {@code restart}, from starting the process until it is back in the ISR.
 *
 * @param controller whether the leader is also the active controller
 * @param queue whether a {@link QueueWatch} reads the partition, and adds its figures
 */
public record FailoverLoad(boolean controller, boolean queue, Fault fault) implements Load {

    /** What happens to the leader. */
    public enum Fault {
        KILL,
        /** The other nodes suffer {@link Starvation} from the kill until writes resume. */
        KILL_AND_STARVE,
        /** As with a lost machine, its connections stay open and only timeouts reveal it. */
        FREEZE
    }

    /**
     * With its default of 30 s, the producer's wait for a frozen leader would hide the failover.
     */
    private static final Map<String, String> SHORT_TIMEOUT = Map.of("request.timeout.ms", "1000");

    private static final int PER_SECOND = 200;
    private static final int VALUE_BYTES = 100;

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        Cluster cluster = round.cluster();
        int victim = (round.topics().activeController() + (controller ? 0 : 1)) % Cluster.NODES;
        String topic = round.topics().create(1, victim);
        Gap gap = new Gap();
        Acks acks = new Acks(gap::event);
        AtomicLong sent = new AtomicLong();
        Map<String, Double> figures = new HashMap<>();
        try (QueueWatch watch = queue ? new QueueWatch(round, topic) : null;
                Client.Writer writer = client(round).writer(topic, Batching.DEFAULT, acks);
                Workers sender = Workers.start(1, (workers, i) -> send(writer, sent, workers))) {
            await(acks, 2 * PER_SECOND);
            if (watch != null) {
                watch.startAt(sent.get());
            }
            Checks.equal("leader", victim, round.topics().leader(topic));
            if ((round.topics().activeController() == victim) != controller) {
                throw new IllegalStateException("The active controller changed before the kill.");
            }
            Starvation starvation = fault == Fault.KILL_AND_STARVE ? new Starvation(cluster) : null;
            try (starvation) {
                gap.start();
                if (fault == Fault.FREEZE) {
                    cluster.freeze(victim);
                } else {
                    cluster.kill(victim);
                }
                // The later ones of these records are sent when the process has certainly stopped.
                await(acks, sent.get() + PER_SECOND / 2);
            } finally {
                cluster.kill(victim);
            }
            sender.join();
            if (watch != null) {
                figures.putAll(watch.endAt(sent.get()));
            }
        }
        acks.verify();
        readBack(round, topic, sent.get());
        figures.put("gap", gap.seconds());

        long startNanos = System.nanoTime();
        cluster.startNodes();
        round.topics().awaitInSync(topic);
        figures.put("restart", (System.nanoTime() - startNanos) / 1e9);
        return figures;
    }

    private Client client(Round round) {
        return fault == Fault.FREEZE
                ? new KafkaClient(round.cluster().bootstrap(false), Optional.empty(), SHORT_TIMEOUT)
                : round.client(false);
    }

    private static void send(Client.Writer writer, AtomicLong sent, Workers workers) {
        Pace pace = new Pace(PER_SECOND);
        while (workers.isRunning()) {
            pace.next();
            long number = sent.getAndIncrement();
            writer.send(0, null, ByteBuffer.allocate(VALUE_BYTES).putLong(number).array());
        }
    }

    private static void await(Acks acks, long count) throws InterruptedException {
        while (acks.count() < count) {
            acks.verify();
            Thread.sleep(10);
        }
    }

    /** Every record must be at the offset that equals its number. */
    private static void readBack(Round round, String topic, long count)
            throws InterruptedException {
        Checks.equal("records in the log", count, round.topics().recordCount(topic));
        Progress progress = new Progress(1);
        try (Client.Reader reader = round.kafkaClient().reader(topic)) {
            while (progress.count() < count) {
                reader.poll(
                        Round.POLL,
                        (partition, offset, value) -> {
                            Checks.equal("record", offset, ByteBuffer.wrap(value).getLong());
                            progress.visit(partition, offset, value);
                        });
            }
        }
    }
}
