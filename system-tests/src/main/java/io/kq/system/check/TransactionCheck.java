package io.kq.system.check;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.queue.QueueHistory;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.rule.Rule;
import io.kq.system.check.rule.queue.QueueRules;
import io.kq.system.check.rule.transaction.TransactionRules;
import io.kq.system.history.Event;
import io.kq.system.history.HistoryReader;
import io.kq.system.history.TransactionEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The check of a transactional history, and of the share groups in it. */
final class TransactionCheck {

    private TransactionCheck() {}

    static boolean isTransactional(Path file) throws IOException {
        try (HistoryReader reader = new HistoryReader(file)) {
            return reader.next() instanceof TransactionEvent;
        }
    }

    /** The run is inconclusive with fewer than {@code writesMin} committed records. */
    static Verdict check(Path file, long writesMin) throws IOException {
        TransactionHistory history = new TransactionHistory();
        Findings findings = new Findings();
        QueueHistory queues = new QueueHistory();
        List<Rule> rules = new ArrayList<>(TransactionRules.all(history, findings));
        rules.addAll(QueueRules.all(history, queues, findings));
        TransactionCoverage coverage = new TransactionCoverage(history);
        try (HistoryReader reader = new HistoryReader(file)) {
            for (Event event = reader.next(); event != null; event = reader.next()) {
                history.take(event, reader.line());
                queues.take(event, reader.line());
                for (Rule rule : rules) {
                    rule.see(event, reader.line());
                }
                coverage.see(event);
            }
        }
        rules.forEach(Rule::end);
        QueueCoverage queueCoverage = new QueueCoverage(queues);
        List<String> shortfalls = new ArrayList<>(coverage.shortfalls(writesMin));
        shortfalls.addAll(queueCoverage.shortfalls());
        return new Verdict(
                findings.broken(),
                shortfalls,
                List.of(),
                coverage.summary() + queueCoverage.summary());
    }
}
