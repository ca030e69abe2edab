package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Client;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * New groups of one member each read the same backlog. The measured time starts after all have
 * joined, and ends early if one reaches the end.
 */
public record GroupsLoad(Backlog records, int groupCount) implements Load {

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = records.prepare(round);
        String prefix = round.topics().newName();
        LongAdder total = new LongAdder();
        Workers.Task member =
                (workers, index) -> {
                    try (Client.Reader reader = round.client(false).member(topic, prefix + index)) {
                        read(reader, records.recordCount(round), workers, total);
                    }
                };
        return Workers.measure(round, groupCount, total::sum, member)
                .consumed(records.recordBytes());
    }

    private void read(Client.Reader reader, long recordCount, Workers workers, LongAdder total)
            throws InterruptedException {
        Progress progress = new Progress(records.partitions());
        progress.readUntil(1, reader);
        workers.awaitOthers();
        while (workers.isRunning() && progress.count() < recordCount) {
            long before = progress.count();
            reader.poll(Round.POLL, progress);
            total.add(progress.count() - before);
        }
        workers.end();
    }

    @Override
    public Optional<Backlog> backlog() {
        return Optional.of(records);
    }
}
