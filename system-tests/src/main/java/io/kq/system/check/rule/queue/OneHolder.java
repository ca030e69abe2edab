package io.kq.system.check.rule.queue;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.queue.Delivery;
import io.kq.system.check.ledger.queue.Queue;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.check.rule.Rule;
import java.util.List;

/**
 * Q3: no record has two holders. A confirmed acknowledgement proves that its worker held the record
 * from the poll until it sent the acknowledgement, so no two such periods overlap.
 */
record OneHolder(QueueHistory history, Findings findings) implements Rule {

    @Override
    public void end() {
        for (Queue queue : history.queues()) {
            for (List<Delivery> deliveries : queue.records()) {
                check(deliveries.stream().filter(one -> provesHolding(one, queue)).toList());
            }
        }
    }

    /** After a lock has expired, a client's background fetch may have acquired the record again. */
    private static boolean provesHolding(Delivery delivery, Queue queue) {
        return delivery.isConfirmed() && delivery.heldNanos() < queue.subscribed().lockNanos();
    }

    private void check(List<Delivery> holdings) {
        for (int i = 1; i < holdings.size(); i++) {
            Delivery earlier = holdings.get(i - 1);
            if (holdings.get(i).line() < earlier.requestLine()) {
                findings.violation("Q3", "%s was delivered during %s", holdings.get(i), earlier);
            }
        }
    }
}
