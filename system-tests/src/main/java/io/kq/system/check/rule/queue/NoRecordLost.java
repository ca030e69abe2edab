package io.kq.system.check.rule.queue;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.queue.Queue;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.QueueEvent.Counted;
import io.kq.system.history.TransactionEvent.Cleanup;
import java.util.List;

/** Q1: every record is accepted, dead-lettered, or discarded and counted. */
record NoRecordLost(TransactionHistory log, QueueHistory history, Findings findings)
        implements Rule {

    @Override
    public void end() {
        for (Queue queue : history.queues()) {
            queue.counted().ifPresent(counted -> check(queue, counted));
        }
    }

    private void check(Queue queue, Counted counted) {
        if (counted.backlog() != 0) {
            findings.violation("Q1", "%s keeps a backlog of %d", queue, counted.backlog());
            return;
        }
        if (counted.deadLetters() != queue.deadLetters().size()) {
            findings.violation(
                    "Q1",
                    "%s counts %d dead letters, and has %d",
                    queue,
                    counted.deadLetters(),
                    queue.deadLetters().size());
        }
        if (queue.subscribed().deadLetters()) {
            checkRejectedRecords(queue);
        }
        checkDiscarded(queue, counted.discarded());
    }

    /** Neither retention nor compaction excuses a missing dead letter. */
    private void checkRejectedRecords(Queue queue) {
        queue.records().stream()
                .flatMap(List::stream)
                .filter(one -> one.isConfirmed(Answer.REJECT))
                .filter(one -> !queue.deadLetters().contains(one.delivered().offset()))
                .forEach(one -> findings.violation("Q1", "%s has no dead letter", one));
    }

    private void checkDiscarded(Queue queue, long discarded) {
        int partition = queue.subscribed().partition();
        List<Write> missing =
                log.durableWrites(partition).stream()
                        .filter(write -> !mayBeAccounted(queue, write))
                        .toList();
        if (missing.size() > discarded) {
            findings.violation(
                    "Q1",
                    "%s counts %d discarded records, but %d are neither accepted nor"
                            + " dead-lettered, such as %s",
                    queue,
                    discarded,
                    missing.size(),
                    missing.get(0));
        }
        // Retention is counted in offsets, which include markers and aborted records.
        if (log.cleanup(partition) != Cleanup.DELETE && discarded > discardableCount(queue)) {
            findings.violation(
                    "Q1",
                    "%s counts %d discarded records, but could discard only %d",
                    queue,
                    discarded,
                    discardableCount(queue));
        }
    }

    private static boolean mayBeAccounted(Queue queue, Write write) {
        return queue.deadLetters().contains(write.offset())
                || queue.deliveriesOf(write.offset()).stream()
                        .anyMatch(one -> one.mayBe(Answer.ACCEPT));
    }

    private long discardableCount(Queue queue) {
        if (queue.subscribed().deadLetters()) {
            return 0;
        }
        return log.writes().stream()
                .filter(write -> write.partition() == queue.subscribed().partition())
                .filter(write -> write.transaction().isCommitted())
                .filter(write ->
                        queue.deliveriesOf(write.offset()).stream()
                                .noneMatch(one -> one.isConfirmed(Answer.ACCEPT)))
                .count();
    }
}
