package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Client;
import java.io.IOException;
import java.util.Map;

/**
 * One consumer reads a whole backlog that is not in the page cache, once. Each round writes its
 * own, because kq treats a second read differently from the first.
 */
public record UncachedReadLoad(Backlog records) implements Load {
    @Override
    public Map<String, Double> run(Round round) throws IOException, InterruptedException {
        String topic = records.fillNew(round);
        round.cluster().evictSegments();
        try (Client.Reader reader = round.client(false).reader(topic)) {
            Usage start = Usage.now(round.cluster(), 0);
            Progress progress = new Progress(records.partitions());
            progress.readUntil(records.recordCount(round), reader);
            return Usage.now(round.cluster(), progress.count())
                    .since(start)
                    .consumed(records.recordBytes());
        }
    }
}
