package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.Transaction;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;

/**
 * T5: once an instance has initialized, no write, offset or commit that an earlier instance sends
 * succeeds. A request that was sent before may.
 */
final class Fencing implements Rule {

    private final TransactionHistory history;
    private final Findings findings;

    Fencing(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void end() {
        for (Transaction transaction : history.transactions()) {
            for (Write write : transaction.writes()) {
                if (write.offset() >= 0) {
                    judge(transaction, "write", write.line());
                }
            }
            if (transaction.offsetsAccepted()) {
                judge(transaction, "offset commit", transaction.offsetsLine());
            }
            // A client commits an empty transaction without a request.
            if (transaction.isCommitted() && !transaction.writes().isEmpty()) {
                judge(transaction, "commit", transaction.commitLine());
            }
        }
    }

    private void judge(Transaction transaction, String request, int line) {
        if (transaction.instance().isFencedAt(line)) {
            findings.violation(
                    "T5",
                    "zombie %s: %s sent it (line %d) after a later instance had initialized"
                            + " (line %d)",
                    request,
                    transaction,
                    line,
                    transaction.instance().fencedLine());
        }
    }
}
