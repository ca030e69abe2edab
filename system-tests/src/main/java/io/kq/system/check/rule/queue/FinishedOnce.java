package io.kq.system.check.rule.queue;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.queue.Delivery;
import io.kq.system.check.ledger.queue.Queue;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.QueueEvent.Answer;
import java.util.List;

/**
 * Q2: a record is not delivered again after a confirmed accept or reject, and an accepted one has
 * no dead letter. A response can be slow, so arriving later does not prove a later acquisition. A
 * later request does, and so does an acknowledgement that the broker confirms.
 */
record FinishedOnce(QueueHistory history, Findings findings) implements Rule {

    @Override
    public void end() {
        for (Queue queue : history.queues()) {
            for (List<Delivery> deliveries : queue.records()) {
                deliveries.stream()
                        .filter(Delivery::finishes)
                        .findFirst()
                        .ifPresent(finish -> check(queue, finish, deliveries));
            }
        }
    }

    private void check(Queue queue, Delivery finish, List<Delivery> deliveries) {
        deliveries.stream()
                .filter(other -> other.line() != finish.line() && follows(other, finish))
                .forEach(other ->
                        findings.violation(
                                "Q2", "%s was delivered after the end of %s", other, finish));
        if (finish.isConfirmed(Answer.ACCEPT)
                && queue.deadLetters().contains(finish.delivered().offset())) {
            findings.violation("Q2", "%s was accepted, and has a dead letter", finish);
        }
    }

    private static boolean follows(Delivery other, Delivery finish) {
        long acknowledgingNanos = other.delivered().nanos() + other.heldNanos();
        return other.finishes()
                || other.delivered().fetchedAfterNanos() > finish.resultNanos()
                || (other.isConfirmed() && acknowledgingNanos > finish.resultNanos());
    }
}
