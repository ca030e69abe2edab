package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import java.util.Map;

/** One producer at its maximum rate. Only acknowledged records count. */
public record ProduceLoad(Payloads payloads, Batching batching, int partitions, boolean tls)
        implements Load {

    @Override
    public boolean isOnlyAClient() {
        return !tls;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = round.topics().create(partitions, 0);
        Acks acks = new Acks();
        Usage used =
                Workers.measure(
                        round, 1, acks::count, (workers, i) -> send(round, topic, acks, workers));
        acks.verify();
        Checks.equal("records in the log", acks.count(), round.topics().recordCount(topic));
        return used.produced(payloads.meanValueBytes());
    }

    private void send(Round round, String topic, Acks acks, Workers workers)
            throws InterruptedException {
        try (Client.Writer writer = round.client(tls).writer(topic, batching, acks)) {
            workers.awaitOthers();
            for (long i = 0; workers.isRunning(); i++) {
                writer.send(Client.ANY_PARTITION, payloads.key(i), payloads.value(i));
            }
        }
    }
}
