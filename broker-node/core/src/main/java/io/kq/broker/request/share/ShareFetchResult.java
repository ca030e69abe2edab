package io.kq.broker.request.share;

import io.kq.broker.share.ShareRead;
import java.time.Duration;
import java.util.List;

/**
 * What a fetch acquired. The receiver closes the slices, or else calls {@link #giveBack}.
 *
 * @param reads one for each partition that has records or an error
 * @param throttle how long the caller must be throttled
 */
public record ShareFetchResult(
        List<ShareRead> reads, Duration lockDuration, Duration throttle, Runnable undo) {

    /** Closes the slices and undoes the acquisitions, for records that are not sent after all. */
    public void giveBack() {
        undo.run();
    }
}
