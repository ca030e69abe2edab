package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.rule.Rule;
import java.util.List;

/** The rules for a transactional history. */
public final class TransactionRules {

    private TransactionRules() {}

    /** All of them, over one history. */
    public static List<Rule> all(TransactionHistory history, Findings findings) {
        return List.of(
                new CommittedReads(history, findings),
                new Atomicity(history, findings),
                new AtomicOffsets(history, findings),
                new Fencing(history, findings),
                new ExactlyOnce(history, findings),
                new NoHangingTransaction(findings),
                new StableOffsets(history, findings),
                new ConsumerOrder(history, findings),
                new NoInternalErrors(findings));
    }
}
