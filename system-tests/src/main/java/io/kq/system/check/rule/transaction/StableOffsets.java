package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.Event;
import io.kq.system.history.TransactionEvent.Read;
import io.kq.system.history.TransactionEvent.Stored;
import java.util.HashMap;
import java.util.Map;

/** R3: an offset has one value in all acknowledgements and reads. I1: a value has one offset. */
final class StableOffsets implements Rule {

    private record Place(int partition, long offset) {}

    private final TransactionHistory history;
    private final Findings findings;
    private final Map<Place, Write> first = new HashMap<>();

    StableOffsets(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void see(Event event, int line) {
        if (event instanceof Stored stored) {
            judge(history.write(stored.value()), stored.offset(), line);
        } else if (event instanceof Read read) {
            history.writeOf(read).ifPresent(write -> judge(write, read.offset(), line));
        }
    }

    private void judge(Write write, long offset, int line) {
        if (offset != write.offset()) {
            findings.violation(
                    "I1", "duplicate: %s is also at offset %d (line %d)", write, offset, line);
        }
        Write before = first.putIfAbsent(new Place(write.partition(), offset), write);
        if (before != null && before.value() != write.value()) {
            findings.violation(
                    "R3", "offset %d has both %s and %s (line %d)", offset, before, write, line);
        }
    }
}
