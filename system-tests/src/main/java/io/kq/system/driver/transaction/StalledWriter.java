package io.kq.system.driver.transaction;

import java.time.Duration;

/**
 * The life of a producer that stalls in a transaction. Its id is never used again, so only the
 * timeout can end the transaction. One thread.
 */
record StalledWriter(Run run) {

    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration STALL = Duration.ofSeconds(4);

    void live() {
        int number = run.nextNumber();
        try (RecordedProducer producer =
                RecordedProducer.start(run, "stalled-" + number, TRANSACTION_TIMEOUT)) {
            producer.begin();
            run.topics().of(Topics.LEDGER).forEach(producer::write);
            boolean stored = producer.flush();
            run.pace(STALL);
            if (stored && !run.isStopped()) {
                producer.commit();
                run.reach(Milestone.TIMEOUT);
            }
        }
    }
}
