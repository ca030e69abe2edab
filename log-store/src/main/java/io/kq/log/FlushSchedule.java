package io.kq.log;

import io.kq.log.segment.LogContents;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Starts the fsyncs that a log's {@link FlushInterval} asks for. Never blocks. */
final class FlushSchedule {

    private final LogContents contents;
    private final LogSyncer syncer;
    private final StoreServices services;

    /** The end offset of the last fsync that was started here, which may still be running. */
    private volatile long requestedEndOffset;

    /** The delay of the pending timer, or {@link Long#MAX_VALUE} if there is none. */
    private final AtomicLong timerMillis = new AtomicLong(Long.MAX_VALUE);

    FlushSchedule(LogContents contents, LogSyncer syncer, StoreServices services) {
        this.contents = contents;
        this.syncer = syncer;
        this.services = services;
    }

    /** Called after each append, under the append lock. */
    void onAppended(LogConfig config) {
        FlushInterval interval = config.flushInterval();
        if (config.flush() == LogConfig.Flush.FSYNC || interval.equals(FlushInterval.NEVER)) {
            return;
        }
        long end = contents.tail().endOffset();
        long flushed = Math.max(requestedEndOffset, syncer.durableEndOffset());
        long delayMillis = interval.delayMillisMax();
        if (end - flushed >= interval.recordCountMax()) {
            flush();
        } else if (delayMillis < services.config().syncInterval().toMillis()
                && delayMillis < timerMillis.getAndAccumulate(delayMillis, Math::min)) {
            services.housekeeping().later(Duration.ofMillis(delayMillis), this::onTimer);
        }
    }

    /** Forgets the last requested fsync, because its offsets can be written again. */
    void onTruncated() {
        requestedEndOffset = 0;
    }

    private void onTimer() {
        timerMillis.set(Long.MAX_VALUE);
        flush();
    }

    private void flush() {
        requestedEndOffset = contents.tail().endOffset();
        syncer.syncSoon();
    }
}
