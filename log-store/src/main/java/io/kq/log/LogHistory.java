package io.kq.log;

import io.kq.protocol.history.HistoryMark;

/**
 * The {@link HistoryMark} that is saved in a log's directory, and so is copied and deleted with the
 * log. Thread-safe.
 */
public interface LogHistory {

    /**
     * Returns the saved mark, or {@link HistoryMark#NONE} if it is missing or corrupt. Never
     * blocks.
     */
    HistoryMark mark();

    /**
     * Syncs the log, then raises its mark to at least {@code mark}, durably. That also confirms an
     * inferred log start. Blocking.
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
