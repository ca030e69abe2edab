package io.kq.system.check;

import io.kq.system.check.ledger.queue.Delivery;
import io.kq.system.check.ledger.queue.Queue;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.history.QueueEvent.Answer;
import io.kq.system.history.QueueEvent.Counted;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Whether the share groups of a run, if it has any, gave every rule something to judge. */
record QueueCoverage(QueueHistory history) {

    /** Why the run is inconclusive; empty if it is not. */
    List<String> shortfalls() {
        List<String> reasons = new ArrayList<>();
        if (history.queues().isEmpty()) {
            return reasons;
        }
        for (Answer answer : Answer.values()) {
            if (confirmed(answer) == 0) {
                reasons.add("no " + answer + " was confirmed");
            }
        }
        if (count(Delivery::isAbandoned) == 0) {
            reasons.add("no worker died with a record");
        }
        for (Queue queue : history.queues()) {
            if (queue.counted().isEmpty()) {
                reasons.add(queue + " was not counted at the end");
            }
        }
        return reasons;
    }

    /** Continues the summary of the transactions. */
    String summary() {
        if (history.queues().isEmpty()) {
            return "";
        }
        return String.format(
                Locale.ROOT,
                "; %d deliveries: %d accepted, %d released, %d rejected, %d abandoned, %d"
                        + " unconfirmed; %d dead letters, %d discarded",
                history.deliveries().size(),
                confirmed(Answer.ACCEPT),
                confirmed(Answer.RELEASE),
                confirmed(Answer.REJECT),
                count(Delivery::isAbandoned),
                count(one -> !one.isAbandoned() && !one.isConfirmed()),
                history.queues().stream().mapToInt(one -> one.deadLetters().size()).sum(),
                history.queues().stream()
                        .flatMap(one -> one.counted().stream())
                        .mapToLong(Counted::discarded)
                        .sum());
    }

    private long confirmed(Answer answer) {
        return count(one -> one.isConfirmed(answer));
    }

    private long count(Predicate<Delivery> kind) {
        return history.deliveries().stream().filter(kind).count();
    }
}
