package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.Scan;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.TransactionEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * T6: at the end, each input below the group's committed offset has exactly one committed copy, and
 * the other inputs have none.
 */
final class ExactlyOnce implements Rule {

    private final TransactionHistory history;
    private final Findings findings;

    ExactlyOnce(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void end() {
        history.scans().stream()
                .filter(Scan::isFinal)
                .collect(
                        Collectors.groupingBy(
                                scan -> scan.range().reader(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(scans -> scans.stream().allMatch(Scan::isComplete))
                .forEach(this::judge);
    }

    /** The scans of one reader, which cover the inputs and the outputs. */
    private void judge(List<Scan> scans) {
        List<Write> visible =
                scans.stream().flatMap(scan -> scan.values().stream()).map(history::write).toList();
        Map<Long, List<Write>> copies =
                visible.stream()
                        .filter(write -> write.source() != TransactionEvent.NO_SOURCE)
                        .collect(Collectors.groupingBy(Write::source));
        for (Write input : visible) {
            Long committed = history.finalOffsets().get(input.partition());
            List<Write> found = copies.getOrDefault(input.value(), List.of());
            if (committed != null && found.size() != (input.offset() < committed ? 1 : 0)) {
                findings.violation(
                        "T6",
                        "%s has %d copies, and the group ends at offset %d: %s",
                        input,
                        found.size(),
                        committed,
                        found);
            }
        }
    }
}
