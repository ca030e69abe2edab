package io.kq.system.check.ledger.transaction;

import io.kq.system.history.TransactionEvent.Scanned;
import java.util.Set;

/**
 * What one read_committed consumer returned of a partition that it read from the start.
 *
 * @param isFinal whether all producers had stopped
 */
public record Scan(Scanned range, Set<Long> values, boolean isFinal, int line) {

    /** Whether it reached the end of the partition. */
    public boolean isComplete() {
        return range.position() >= range.end();
    }
}
