package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.Transaction;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.rule.Rule;

/**
 * T3 for offsets: the group ends at the highest offset of a committed transaction. Every
 * transaction with offsets also has records, which show its outcome.
 */
final class AtomicOffsets implements Rule {

    private final TransactionHistory history;
    private final Findings findings;

    AtomicOffsets(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void end() {
        history.finalOffsets().forEach(this::judge);
    }

    private void judge(int partition, long committed) {
        // A consumer group may start with offset 0 instead of none.
        boolean explained = committed <= 0;
        for (Transaction transaction : history.transactions()) {
            Long sent = transaction.offsets().get(partition);
            if (sent == null || !transaction.isCommitted()) {
                continue;
            }
            explained |= sent == committed;
            if (sent > committed) {
                findings.violation(
                        "T3",
                        "lost offset: %s is committed with offset %d of partition %d (line %d),"
                                + " but the group ends at %d",
                        transaction,
                        sent,
                        partition,
                        transaction.offsetsLine(),
                        committed);
            }
        }
        if (!explained) {
            findings.violation(
                    "T3",
                    "aborted offset: the group ends at offset %d of partition %d, which no"
                            + " committed transaction sent",
                    committed,
                    partition);
        }
    }
}
