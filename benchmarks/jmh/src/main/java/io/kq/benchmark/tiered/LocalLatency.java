package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.cluster.Topics;
import io.kq.benchmark.compare.load.LatencyLoad;
import io.kq.benchmark.compare.load.Round;
import io.kq.benchmark.relay.Relay;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The figures of {@link LatencyLoad} on a tiered topic whose leader also has the history. */
record LocalLatency(Tiers tiers, Relay relay, History history) {

    private static final Duration POLL = Duration.ofMillis(500);

    /** Without uploads, which a hanging store spares the node too. */
    Map<String, Double> untiered(Round round) throws Exception {
        Topics topics = round.cluster().topics();
        Map<String, Double> figures =
                new LatencyLoad(false).run(round, topics.create(1, 0, Map.of()));
        topics.deleteAllBut(Optional.of(history.topic()));
        return figures;
    }

    Map<String, Double> usual(Round round) throws Exception {
        String topic = create(round);
        Map<String, Double> figures = new LatencyLoad(false).run(round, topic);
        delete(round, topic);
        return figures;
    }

    /** The topic's upload hangs, and so do the downloads for a consumer of the history. */
    Map<String, Double> whileHanging(Round round) throws Exception {
        String topic = create(round);
        Map<String, Double> figures;
        relay.hang();
        try (Client.Reader stalled = round.kafkaClient().reader(history.topic())) {
            pollUntilStalled(stalled);
            figures = new LatencyLoad(false).run(round, topic);
        } finally {
            relay.resume();
        }
        delete(round, topic);
        return figures;
    }

    /** The node first serves what its cache has. */
    private void pollUntilStalled(Client.Reader reader) {
        AtomicBoolean received = new AtomicBoolean();
        do {
            reader.poll(POLL, (partition, offset, value) -> received.set(true));
        } while (received.getAndSet(false) || relay.heldCount() == 0);
    }

    private static String create(Round round) throws InterruptedException {
        return round.cluster().topics().create(1, 0, Tiers.ENABLED);
    }

    /** Waits for the upload first, which shows that the node has recovered. */
    private void delete(Round round, String topic) throws InterruptedException {
        Topics topics = round.cluster().topics();
        tiers.awaitUploaded(topic, topics.recordCount(topic));
        topics.deleteAllBut(Optional.of(history.topic()));
    }
}
