package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.cluster.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Records to read. {@link #prepare} writes them once per cluster, for all rounds and workloads. */
public final class Backlog {

    /** More than kq serves without verifying it. */
    private static final int NEWER_MEBIBYTES = 300;

    /** A kernel may drop pages that have been idle for longer. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(25);

    private final Payloads payloads;
    private final Batching batching;
    private final int partitions;
    private final int recordsPerSecond;
    private final boolean cold;
    private final Map<Cluster, Filled> filled = new HashMap<>();

    private record Filled(String topic, long usedNanos) {}

    /**
     * A backlog that no cluster has yet.
     *
     * @param recordsPerSecond its size for each second of a round's length
     * @param cold whether newer writes follow it, so that kq's faster path for recent data is
     *     unused
     */
    public Backlog(
            Payloads payloads,
            Batching batching,
            int partitions,
            int recordsPerSecond,
            boolean cold) {
        this.cold = cold;
        this.payloads = payloads;
        this.batching = batching;
        this.partitions = partitions;
        this.recordsPerSecond = recordsPerSecond;
    }

    /** Empty if the cluster does not have it. */
    public Optional<String> topicIn(Cluster cluster) {
        return Optional.ofNullable(filled.get(cluster))
                .map(Filled::topic)
                .filter(cluster.topics()::exists);
    }

    /** Fills the topic unless it exists, makes sure that it is cached, and returns its name. */
    public String prepare(Round round) throws InterruptedException {
        Filled known = filled.get(round.cluster());
        String topic;
        if (known == null || !round.topics().exists(known.topic())) {
            topic = fillNew(round);
        } else {
            topic = known.topic();
            if (System.nanoTime() - known.usedNanos() > IDLE_MAX.toNanos()) {
                try (Client.Reader reader = round.kafkaClient().reader(topic)) {
                    new Progress(partitions).readUntil(recordCount(round), reader);
                }
            }
        }
        filled.put(round.cluster(), new Filled(topic, System.nanoTime()));
        return topic;
    }

    /** Fills a topic that no other round reads, and returns its name. */
    String fillNew(Round round) throws InterruptedException {
        String topic = fill(round, payloads, batching, partitions, recordCount(round));
        if (cold) {
            fill(round, Payloads.random(1 << 10), Batching.LARGE, 3, NEWER_MEBIBYTES << 10);
        }
        return topic;
    }

    /** Returns the name of a new topic whose partitions are equally long. */
    static String fill(
            Round round, Payloads payloads, Batching batching, int partitions, long recordCount)
            throws InterruptedException {
        String topic = round.topics().create(partitions, 0);
        write(round, topic, payloads, batching, partitions, recordCount);
        return topic;
    }

    /** Spreads records evenly over the partitions of an empty topic. */
    public static void write(
            Round round,
            String topic,
            Payloads payloads,
            Batching batching,
            int partitions,
            long recordCount)
            throws InterruptedException {
        Acks acks = new Acks();
        try (Client.Writer writer = round.kafkaClient().writer(topic, batching, acks)) {
            for (long i = 0; i < recordCount; i++) {
                writer.send((int) (i % partitions), null, payloads.value(i));
            }
        }
        acks.verify();
        Checks.equal("records in the log", recordCount, round.topics().recordCount(topic));
    }

    long recordCount(Round round) {
        return recordsPerSecond * round.length().toSeconds();
    }

    int partitions() {
        return partitions;
    }

    double recordBytes() {
        return payloads.meanValueBytes();
    }
}
