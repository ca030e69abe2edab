package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.Transaction;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.Event;
import io.kq.system.history.TransactionEvent.Read;
import io.kq.system.history.WrittenValue;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * T1: consumers return only what was sent and not rejected, and read_committed consumers only what
 * may be committed. T2: they return nothing before its commit was requested.
 */
final class CommittedReads implements Rule {

    private final TransactionHistory history;
    private final Findings findings;

    /** The line of each write's first read, at any isolation level and at read_committed. */
    private final Map<Write, Integer> firstRead = new LinkedHashMap<>();

    private final Map<Write, Integer> firstCommittedRead = new LinkedHashMap<>();

    CommittedReads(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void see(Event event, int line) {
        if (!(event instanceof Read read)) {
            return;
        }
        Write write = history.writeOf(read).orElse(null);
        if (write == null) {
            findings.violation(
                    "T1",
                    "phantom: nobody sent %s to partition %d, but it is at offset %d (line %d)",
                    WrittenValue.text(read.value()),
                    read.partition(),
                    read.offset(),
                    line);
            return;
        }
        firstRead.putIfAbsent(write, line);
        if (read.committed()) {
            firstCommittedRead.putIfAbsent(write, line);
        }
    }

    @Override
    public void end() {
        firstRead.forEach((write, line) -> {
            if (write.isRejected()) {
                findings.violation("T1", "rejected write: %s was read (line %d)", write, line);
            }
        });
        firstCommittedRead.forEach(this::judge);
    }

    private void judge(Write write, int line) {
        Transaction transaction = write.transaction();
        if (!transaction.mayBeCommitted()) {
            findings.violation(
                    "T1",
                    "aborted read: %s was read (line %d), but %s",
                    write,
                    line,
                    why(transaction));
        } else if (line < transaction.commitLine()) {
            findings.violation(
                    "T2",
                    "early read: %s was read (line %d) before the commit request (line %d)",
                    write,
                    line,
                    transaction.commitLine());
        }
    }

    private static String why(Transaction transaction) {
        if (transaction.toldAborted()) {
            return "its abort succeeded";
        }
        return transaction.commitLine() < 0
                ? "its commit was never requested"
                : "its commit was rejected";
    }
}
