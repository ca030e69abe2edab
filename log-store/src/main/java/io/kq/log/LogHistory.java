package io.kq.log;

import io.kq.protocol.history.HistoryMark;

/**
 * Access to a log's {@link HistoryMark}: two leader epochs that say how far the log is known to
 * match its leaders' logs, which elections use to compare replicas. The mark is saved in the log's
 * directory, and so is copied and deleted with the log. Thread-safe.
 */
public interface LogHistory {

    /**
     * Returns the saved mark, or {@link HistoryMark#NONE} if it is missing or corrupt. Never
     * blocks.
     */
    HistoryMark mark();

    /**
     * Syncs the log, then raises its mark to at least {@code mark}, durably. If the log start
     * offset was inferred from the oldest segment, it counts as known from then on. Blocking.
     *
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT, DISK_FULL: the mark is as before
     */
    void save(HistoryMark mark);

    /**
     * Repeats the last {@link #save} if that failed. Blocking.
     *
     * @throws io.kq.protocol.RejectedException as {@link #save}
     */
    void retryFailedSave();
}
