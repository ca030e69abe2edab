package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Client;
import java.util.Map;
import java.util.Optional;

/**
 * One consumer at a time reads a whole backlog, until the round's time is used. Each is timed from
 * its first records to its last.
 */
public record ConsumeLoad(Backlog records, boolean tls) implements Load {

    @Override
    public boolean isOnlyAClient() {
        return !tls;
    }

    @Override
    public Map<String, Double> run(Round round) throws InterruptedException {
        String topic = records.prepare(round);
        Usage used = Usage.NONE;
        while (used.nanos() < round.length().toNanos()) {
            try (Client.Reader reader = round.client(tls).reader(topic)) {
                Progress progress = new Progress(records.partitions());
                progress.readUntil(1, reader);
                Usage start = Usage.now(round.cluster(), progress.count());
                progress.readUntil(records.recordCount(round), reader);
                used = used.plus(Usage.now(round.cluster(), progress.count()).since(start));
            }
        }
        return used.consumed(records.recordBytes());
    }

    @Override
    public Optional<Backlog> backlog() {
        return Optional.of(records);
    }
}
