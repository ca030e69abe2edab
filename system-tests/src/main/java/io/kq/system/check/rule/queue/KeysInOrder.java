package io.kq.system.check.rule.queue;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.queue.Delivery;
import io.kq.system.check.ledger.queue.Queue;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.QueueEvent.Configured;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Q7: with order per key, a record is delivered only when the one before it with its key is
 * finished. As in Q2, only a later request or a confirmed acknowledgement proves that it was not.
 *
 * <p>Nor does a job run beside itself, unless its lock has expired or its session has ended. A
 * client cannot tell when its lock began, but both of these and a release raise the delivery count.
 * So a count that is repeated shows a lock that was dropped under its worker.
 */
record KeysInOrder(TransactionHistory log, QueueHistory history, Findings findings)
        implements Rule {

    @Override
    public void end() {
        for (Queue queue : history.queues()) {
            if (queue.counted().isPresent()
                    && history.configOf(queue.subscribed().group())
                            .filter(Configured::byKey)
                            .isPresent()) {
                check(queue);
                queue.records().forEach(this::checkLocks);
            }
        }
    }

    private void check(Queue queue) {
        Map<Integer, Long> lastOfKey = new HashMap<>();
        for (Write write :
                log.durableWrites(queue.subscribed().partition()).stream()
                        .sorted(Comparator.comparingLong(Write::offset))
                        .toList()) {
            Long before = lastOfKey.put(write.key(), write.offset());
            List<Delivery> own = queue.deliveriesOf(write.offset());
            if (before != null && !own.isEmpty() && !mayBeFinished(queue, before, own.get(0))) {
                findings.violation(
                        "Q7",
                        "%s overtook offset %d: %s",
                        own.get(0),
                        before,
                        queue.deliveriesOf(before));
            }
        }
    }

    private void checkLocks(List<Delivery> ofRecord) {
        Map<Integer, Delivery> byCount = new HashMap<>();
        for (Delivery one : ofRecord) {
            Delivery same = byCount.put(one.delivered().count(), one);
            if (same != null) {
                findings.violation("Q7", "%s was delivered during the lock of %s", one, same);
            }
        }
    }

    private static boolean mayBeFinished(Queue queue, long offset, Delivery next) {
        boolean ended = queue.deadLetters().contains(offset);
        for (Delivery one : queue.deliveriesOf(offset)) {
            if (one.delivered().fetchedAfterNanos() > next.delivered().nanos()
                    || (one.isConfirmed() && one.requestLine() > next.line())) {
                return false;
            }
            ended |= one.mayBe(Answer.ACCEPT) && one.requestLine() < next.line();
        }
        return ended;
    }
}
