package io.kq.system.driver.transaction;

import io.kq.protocol.TopicPartition;
import io.kq.runtime.RandomSource;
import io.kq.system.driver.transaction.TransactionalClients.Batch;
import io.kq.system.driver.transaction.TransactionalClients.Delivered;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The life of a group member that copies the input to the output, exactly once. It ends as a zombie
 * that has left the group in the middle of a transaction (KIP-447). After a failure it does what
 * applications do: it starts again with new clients, from the committed offsets. One thread.
 */
final class Copier {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(150);
    private static final int TRANSACTIONS_PER_LIFE = 25;

    /** Long enough for another member to get the zombie's partitions and ask for their offsets. */
    private static final Duration TAKEOVER = Duration.ofSeconds(2);

    private final Run run;
    private final String id;
    private final RandomSource random;

    Copier(Run run, String id, RandomSource random) {
        this.run = run;
        this.id = id;
        this.random = random;
    }

    void live() {
        try (RecordedProducer producer =
                RecordedProducer.start(run, id, Writer.TRANSACTION_TIMEOUT)) {
            Batch last;
            boolean offsetsFirst = random.nextInt(2) == 0;
            try (TransactionalClients.Member member =
                    run.clients()
                            .member(run.bootstrap(), id, TransactionWorkload.GROUP, Topics.INPUT)) {
                for (int i = 0; i < TRANSACTIONS_PER_LIFE; i++) {
                    if (!transact(producer, member)) {
                        return;
                    }
                }
                last = next(member);
                if (run.isStopped()) {
                    return;
                }
                beginAndCopy(producer, last);
                if (offsetsFirst && !sendOffsets(producer, last)) {
                    return;
                }
            }
            // Pending offsets must make the new owner wait, and later ones must be rejected.
            run.pause(TAKEOVER);
            if (!((offsetsFirst || sendOffsets(producer, last)) && producer.commit())) {
                producer.abort();
            }
            run.reach(Milestone.ZOMBIE_CONSUMER);
        }
    }

    /** Returns whether the clients may go on. */
    private boolean transact(RecordedProducer producer, TransactionalClients.Member member) {
        run.pace(PAUSE);
        Batch batch = next(member);
        if (run.isStopped()) {
            return false;
        }
        beginAndCopy(producer, batch);
        if (!sendOffsets(producer, batch)) {
            return false;
        }
        if (random.nextInt(8) > 0) {
            boolean committed = producer.commit();
            if (committed) {
                run.reach(Milestone.COPY);
            }
            return committed;
        }
        if (!producer.abort()) {
            return false;
        }
        batch.records().stream()
                .collect(Collectors.toMap(Delivered::partition, Delivered::offset, Math::min))
                .forEach(member::seek);
        return true;
    }

    /** Has records, unless the workload has stopped. */
    private Batch next(TransactionalClients.Member member) {
        Batch batch = member.poll(POLL);
        while (batch.records().isEmpty() && !run.isStopped()) {
            batch = member.poll(POLL);
        }
        return batch;
    }

    private void beginAndCopy(RecordedProducer producer, Batch batch) {
        List<TopicPartition> outputs = run.topics().of(Topics.OUTPUT);
        producer.begin();
        for (Delivered record : batch.records()) {
            // A member's position moves with each rebalance. T6 finds what it skips or repeats.
            long value = run.recordRead(id, true, record.offset(), record);
            producer.copy(value, outputs.get(random.nextInt(outputs.size())));
        }
    }

    private static boolean sendOffsets(RecordedProducer producer, Batch batch) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        batch.records().forEach(record -> offsets.put(record.partition(), record.offset() + 1));
        return producer.sendOffsets(offsets, batch.membership());
    }
}
