package io.kq.broker.doubles;

import io.kq.log.LogHistory;
import io.kq.log.PartitionLog;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.history.HistoryMark;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The mark of a {@link MemoryLog}. */
public final class MemoryHistory implements LogHistory {

    private final PartitionLog log;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile HistoryMark mark = HistoryMark.NONE;
    private volatile boolean failing;
    private volatile @Nullable HistoryMark unsaved;

    MemoryHistory(PartitionLog log) {
        this.log = log;
    }

    /** Whether saving fails from now on. */
    public void fail(boolean fails) {
        failing = fails;
    }

    /** How often saving has failed. */
    public int failures() {
        return failures.get();
    }

    @Override
    public HistoryMark mark() {
        return mark;
    }

    @Override
    public void save(HistoryMark raised) {
        if (failing) {
            unsaved = raised;
            failures.incrementAndGet();
            throw new RejectedException(ErrorCode.DISK_FULL, "the disk is full");
        }
        log.flush();
        mark = mark.and(raised);
        unsaved = null;
    }

    @Override
    public void retryFailedSave() {
        HistoryMark owed = unsaved;
        if (owed != null) {
            save(owed);
        }
    }
}
