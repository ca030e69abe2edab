package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.ledger.transaction.TransactionHistory;
import io.kq.system.check.ledger.transaction.Write;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.Event;
import io.kq.system.history.TransactionEvent.Cleanup;
import io.kq.system.history.TransactionEvent.Read;
import io.kq.system.history.TransactionEvent.Scanned;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A3: a consumer's offsets ascend. A4: a read_committed consumer skips no committed record, unless
 * the log start offset may have overtaken it. {@link Atomicity} finds what scans skip.
 */
final class ConsumerOrder implements Rule {

    private record Jump(Read read, int line) {}

    private final TransactionHistory history;
    private final Findings findings;
    private final Map<String, List<Jump>> jumpsByReader = new TreeMap<>();

    ConsumerOrder(TransactionHistory history, Findings findings) {
        this.history = history;
        this.findings = findings;
    }

    @Override
    public void see(Event event, int line) {
        if (event instanceof Scanned scan) {
            jumpsByReader.remove(scan.reader());
        } else if (event instanceof Read read && read.offset() < read.position()) {
            findings.violation(
                    "A3",
                    "reader %s went back from offset %d to %d in partition %d (line %d)",
                    read.reader(),
                    read.position(),
                    read.offset(),
                    read.partition(),
                    line);
        } else if (event instanceof Read read && isJump(read)) {
            jumpsByReader
                    .computeIfAbsent(read.reader(), none -> new ArrayList<>())
                    .add(new Jump(read, line));
        }
    }

    private boolean isJump(Read read) {
        return read.committed()
                && read.offset() > read.position()
                && history.cleanup(read.partition()) != Cleanup.DELETE;
    }

    @Override
    public void end() {
        Map<Integer, NavigableMap<Long, Write>> durable = new HashMap<>();
        for (List<Jump> jumps : jumpsByReader.values()) {
            for (Jump jump : jumps) {
                Read read = jump.read();
                for (Write skipped :
                        durable.computeIfAbsent(read.partition(), this::byOffset)
                                .subMap(read.position(), read.offset())
                                .values()) {
                    findings.violation(
                            "A4",
                            "reader %s skipped %s (line %d)",
                            read.reader(),
                            skipped,
                            jump.line());
                }
            }
        }
    }

    private NavigableMap<Long, Write> byOffset(int partition) {
        NavigableMap<Long, Write> writes = new TreeMap<>();
        history.durableWrites(partition).forEach(write -> writes.put(write.offset(), write));
        return writes;
    }
}
