package io.kq.system.driver.transaction;

import io.kq.protocol.TopicPartition;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;

/**
 * The life of a producer instance that writes to several topics, aborts every fourth transaction,
 * and ends as a zombie. One thread.
 */
final class Writer {

    static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(80);
    private static final int TRANSACTIONS_PER_LIFE = 30;
    private static final int EXTRA_RECORDS_MAX = 5;

    private final Run run;
    private final String id;
    private final RandomSource random;
    private final List<TopicPartition> inputs;
    private final List<TopicPartition> others;

    Writer(Run run, String id, RandomSource random) {
        this.run = run;
        this.id = id;
        this.random = random;
        inputs = run.topics().of(Topics.INPUT);
        others = run.topics().of(Topics.LEDGER, Topics.COMPACTED, Topics.TRIMMED);
    }

    void live() {
        try (RecordedProducer producer = RecordedProducer.start(run, id, TRANSACTION_TIMEOUT)) {
            for (int i = 0; i < TRANSACTIONS_PER_LIFE; i++) {
                if (run.isStopped() || !transact(producer)) {
                    return;
                }
                run.pace(PAUSE);
            }
            becomeZombie(producer);
        }
    }

    /** Returns whether the instance may go on. */
    private boolean transact(RecordedProducer producer) {
        beginAndWrite(producer);
        return end(producer);
    }

    /** The input keeps all its records, so it shows the outcome even if the producer misses it. */
    private void beginAndWrite(RecordedProducer producer) {
        producer.begin();
        producer.write(anyOf(inputs));
        for (int i = random.nextInt(EXTRA_RECORDS_MAX + 1); i > 0; i--) {
            producer.write(anyOf(others));
        }
    }

    private boolean end(RecordedProducer producer) {
        if (random.nextInt(4) > 0) {
            boolean committed = producer.commit();
            if (committed) {
                run.reach(Milestone.COMMIT);
            }
            return committed || producer.abort();
        }
        // Without the flush, the abort races with the writes.
        boolean stored = random.nextInt(3) > 0 && producer.flush();
        boolean aborted = producer.abort();
        if (stored && aborted) {
            run.reach(Milestone.ABORT);
        }
        return aborted;
    }

    /** The successor has a transaction open, which the zombie's requests must not affect. */
    private void becomeZombie(RecordedProducer zombie) {
        beginAndWrite(zombie);
        if (!zombie.flush()) {
            return;
        }
        try (RecordedProducer successor = RecordedProducer.start(run, id, TRANSACTION_TIMEOUT)) {
            beginAndWrite(successor);
            successor.flush();
            if (random.nextInt(2) == 0) {
                zombie.write(anyOf(inputs));
                zombie.write(anyOf(others));
            }
            zombie.commit();
            run.reach(Milestone.ZOMBIE_PRODUCER);
            end(successor);
        }
    }

    private TopicPartition anyOf(List<TopicPartition> partitions) {
        return partitions.get(random.nextInt(partitions.size()));
    }
}
