package io.kq.system.check;

import io.kq.system.check.ledger.transaction.Scan;
import io.kq.system.check.ledger.transaction.Transaction;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.history.Event;
import io.kq.system.history.TransactionEvent.Cleanup;
import io.kq.system.history.TransactionEvent.Ended;
import io.kq.system.history.TransactionEvent.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Whether a transactional run gave every rule something to judge, and recovered from each fault.
 */
final class TransactionCoverage {

    private static final class Fault {
        private final String text;
        private boolean tookEffect;
        private boolean healed;
        private boolean copiedAfterwards;

        Fault(String text) {
            this.text = text;
        }
    }

    private final TransactionHistory history;
    private final List<Fault> faults = new ArrayList<>();

    TransactionCoverage(TransactionHistory history) {
        this.history = history;
    }

    void see(Event event) {
        if (event instanceof Event.Marked marked && marked.mark() == Event.Mark.FAULT) {
            faults.add(new Fault(marked.text()));
        }
        if (faults.isEmpty()) {
            return;
        }
        Fault fault = faults.get(faults.size() - 1);
        if (event instanceof Event.Marked marked) {
            fault.tookEffect |= marked.mark() == Event.Mark.BIT;
            fault.healed |= marked.mark() == Event.Mark.HEALED;
        } else if (event instanceof Ended ended && ended.result() == Result.OK && fault.healed) {
            fault.copiedAfterwards |= isCopy(history.transaction(ended.transaction()));
        }
    }

    /** Why the run is inconclusive; empty if it is not. */
    List<String> shortfalls(long writesMin) {
        List<String> reasons = new ArrayList<>();
        long writes =
                history.writes().stream().filter(one -> one.transaction().isCommitted()).count();
        if (writes < writesMin) {
            reasons.add(writes + " records were committed; " + writesMin + " are needed");
        }
        if (count(TransactionCoverage::isAbortOfRecords) == 0) {
            reasons.add("no transaction was aborted after it had stored a record");
        }
        if (count(TransactionCoverage::isZombie) == 0) {
            reasons.add("no fenced producer tried to go on");
        }
        if (count(TransactionCoverage::isCopy) == 0) {
            reasons.add("no transaction committed offsets");
        }
        for (Fault fault : faults) {
            if (!fault.tookEffect) {
                reasons.add("the fault had no effect: " + fault.text);
            } else if (!fault.copiedAfterwards) {
                reasons.add("no transaction committed offsets after the end of: " + fault.text);
            }
        }
        for (int partition : history.partitions()) {
            if (history.cleanup(partition) != Cleanup.DROP && !hasFinalScan(partition)) {
                reasons.add("partition " + partition + " was not read at the end");
            }
        }
        if (history.finalOffsets().isEmpty()) {
            reasons.add("the group's offsets were not read at the end");
        }
        return reasons;
    }

    private boolean hasFinalScan(int partition) {
        return history.scans().stream()
                .filter(Scan::isFinal)
                .anyMatch(scan -> scan.range().partition() == partition);
    }

    /** In one line. */
    String summary() {
        return String.format(
                Locale.ROOT,
                "%d transactions: %d committed, %d of them with offsets; %d aborted with records;"
                        + " %d of zombies; %d committed without their producer knowing; %d faults",
                history.transactions().size(),
                count(Transaction::isCommitted),
                count(TransactionCoverage::isCopy),
                count(TransactionCoverage::isAbortOfRecords),
                count(TransactionCoverage::isZombie),
                count(one -> one.isCommitted() && !one.toldCommitted()),
                faults.size());
    }

    private long count(Predicate<Transaction> kind) {
        return history.transactions().stream().filter(kind).count();
    }

    private static boolean isCopy(Transaction transaction) {
        return transaction.toldCommitted() && !transaction.offsets().isEmpty();
    }

    private static boolean isAbortOfRecords(Transaction transaction) {
        return transaction.toldAborted()
                && transaction.writes().stream().anyMatch(Write::isAcknowledged);
    }

    private static boolean isZombie(Transaction transaction) {
        return transaction.instance().isFencedAt(transaction.commitLine());
    }
}
