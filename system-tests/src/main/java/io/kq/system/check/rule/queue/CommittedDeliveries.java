package io.kq.system.check.rule.queue;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.queue.Delivery;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.Event;
import io.kq.system.history.QueueEvent.DeadLetter;
import io.kq.system.history.QueueEvent.Delivered;
import java.util.Optional;

/**
 * Q4: with read_committed, each delivery and each dead letter's copy is the committed record at its
 * offset.
 */
record CommittedDeliveries(TransactionHistory log, QueueHistory history, Findings findings)
        implements Rule {

    @Override
    public void see(Event event, int line) {
        if (event instanceof Delivered e) {
            check(e.partition(), e.offset(), e.value(), line);
        } else if (event instanceof DeadLetter e && e.copy()) {
            check(e.partition(), e.offset(), e.value(), line);
        }
    }

    private void check(int partition, long offset, long value, int line) {
        Optional<Write> write = log.writeOf(partition, value);
        if (write.isEmpty() || write.get().offset() != offset) {
            findings.violation(
                    "Q4",
                    "partition %d offset %d was not written (line %d)",
                    partition,
                    offset,
                    line);
        } else if (!write.get().transaction().mayBeCommitted()) {
            findings.violation("Q4", "%s is not committed (line %d)", write.get(), line);
        }
    }

    /** A commit with an unknown outcome may have failed, which the final scans show. */
    @Override
    public void end() {
        boolean scanned = history.queues().stream().allMatch(one -> one.counted().isPresent());
        for (Delivery delivery : history.deliveries()) {
            log.writeOf(delivery.delivered().partition(), delivery.delivered().value())
                    .map(Write::transaction)
                    .filter(one -> one.toldAborted() || (scanned && !one.isCommitted()))
                    .ifPresent(
                            one -> findings.violation("Q4", "%s is of aborted %s", delivery, one));
        }
    }
}
