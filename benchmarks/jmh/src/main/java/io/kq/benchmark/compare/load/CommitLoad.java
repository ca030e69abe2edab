package io.kq.benchmark.compare.load;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** In each of some new groups, one consumer calls {@code commitSync} for a partition in a loop. */
public record CommitLoad(int groupCount) implements Load {

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        TopicPartition partition = new TopicPartition(round.topics().create(1, 0), 0);
        String prefix = round.topics().newName();
        LongAdder commits = new LongAdder();
        Workers.Task committer =
                (workers, index) -> {
                    Map<String, ?> settings =
                            Map.of("group.id", prefix + index, "enable.auto.commit", false);
                    try (var consumer = round.kafkaClient().consumer(settings)) {
                        // Finds the coordinator before the time counts.
                        consumer.committed(Set.of(partition));
                        workers.awaitOthers();
                        long offset = 0;
                        do {
                            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(++offset)));
                            commits.increment();
                        } while (workers.isRunning());
                        for (var stored : consumer.committed(Set.of(partition)).values()) {
                            Checks.equal("committed offset", offset, stored.offset());
                        }
                    }
                };
        return Workers.measure(round, groupCount, commits::sum, committer).perOperation();
    }
}
