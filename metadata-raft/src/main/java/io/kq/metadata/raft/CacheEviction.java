package io.kq.metadata.raft;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Ends the thread that evicts a log's cached segments, before the log is closed. Ratis joins that
 * thread while it holds the write lock that the thread needs, so a close deadlocks if a segment has
 * just rolled. That is likely at shutdown, because a leader that stops causes a new term, and the
 * first entry of a term rolls a segment.
 */
final class CacheEviction {

    // The field is looked up whenever a voter starts, so tests fail at once if a new Ratis version
    // renames it.
    private final Field thread;

    CacheEviction() {
        try {
            thread = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
            thread.setAccessible(true);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this Ratis version evicts its cache differently", e);
        }
    }

    /** Waits for an eviction in progress. The caller must not hold the log's lock. Idempotent. */
    void stop(RaftLog log) {
        try {
            ((AwaitToRun) thread.get(log)).close();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot stop the cache eviction of " + log, e);
        }
    }
}
