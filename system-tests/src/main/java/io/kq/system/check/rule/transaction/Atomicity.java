package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.Scan;
import io.kq.system.check.ledger.transaction.Transaction;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.TransactionEvent.Cleanup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * T3: a consumer that reads a partition from the start gets every record of every transaction that
 * is visible anywhere. T4: a transaction whose commit succeeded is visible, and was not also
 * aborted.
 */
final class Atomicity implements Rule {

    private final TransactionHistory history;
    private final Findings findings;

    Atomicity(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void end() {
        for (Transaction transaction : history.transactions()) {
            if (transaction.toldCommitted() && transaction.toldAborted()) {
                findings.violation(
                        "T4", "both the commit and the abort of %s succeeded", transaction);
            }
        }
        Map<Integer, List<Write>> durable = new HashMap<>();
        for (Scan scan : history.scans()) {
            for (Write write :
                    durable.computeIfAbsent(scan.range().partition(), history::durableWrites)) {
                if (covers(scan, write) && !scan.values().contains(write.value())) {
                    missing(write, scan);
                }
            }
        }
    }

    /** A final scan also covers offsets after its end, which only a lost record can have. */
    private boolean covers(Scan scan, Write write) {
        boolean deleted =
                history.cleanup(write.partition()) == Cleanup.DELETE
                        && write.offset() < scan.range().logStart();
        boolean passed = write.offset() >= 0 && write.offset() < scan.range().position();
        return !deleted && (passed || (scan.isFinal() && scan.isComplete()));
    }

    private void missing(Write write, Scan scan) {
        boolean torn = write.transaction().isVisible();
        findings.violation(
                torn ? "T3" : "T4",
                "%s: reader %s lacks %s (line %d), although %s",
                torn ? "torn" : "lost",
                scan.range().reader(),
                write,
                scan.line(),
                torn ? "the transaction is visible elsewhere" : "its commit succeeded");
    }
}
