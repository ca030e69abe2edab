package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.Event;
import io.kq.system.history.TransactionEvent.Scanned;

/** T7: a consumer of a healthy cluster that waits longer than any timeout reaches the end. */
record NoHangingTransaction(Findings findings) implements Rule {

    @Override
    public void see(Event event, int line) {
        if (event instanceof Scanned scan && scan.position() < scan.end()) {
            findings.violation(
                    "T7",
                    "hanging: reader %s stayed at offset %d of partition %d, below the high"
                            + " watermark %d (line %d)",
                    scan.reader(),
                    scan.position(),
                    scan.partition(),
                    scan.end(),
                    line);
        }
    }
}
