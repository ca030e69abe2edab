package io.kq.benchmark.compare.load;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** One consumer of a new group calls {@code commitSync} for one partition in a loop. */
public final class CommitLoad implements Load {

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        TopicPartition partition = new TopicPartition(round.topics().create(1, 0), 0);
        Map<String, ?> settings =
                Map.of("group.id", round.topics().newName(), "enable.auto.commit", false);
        AtomicLong commits = new AtomicLong();
        Workers.Task committer =
                (workers, index) -> {
                    try (var consumer = round.kafkaClient().consumer(settings)) {
                        workers.awaitOthers();
                        do {
                            long offset = commits.get() + 1;
                            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
                            commits.set(offset);
                        } while (workers.isRunning());
                        for (var stored : consumer.committed(Set.of(partition)).values()) {
                            Checks.equal("committed offset", commits.get(), stored.offset());
                        }
                    }
                };
        return Workers.measure(round, 1, commits::get, committer).perOperation();
    }
}
