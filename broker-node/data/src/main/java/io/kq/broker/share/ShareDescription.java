package io.kq.broker.share;

import io.kq.protocol.RejectedException;
import org.jspecify.annotations.Nullable;

/** A partition's backlog, or else why it is not known. */
public record ShareDescription(
        @Nullable ShareBacklog backlog, @Nullable RejectedException failure) {

    public static ShareDescription of(ShareBacklog backlog) {
        return new ShareDescription(backlog, null);
    }

    public static ShareDescription failed(Throwable failure) {
        return new ShareDescription(null, Failures.rejection(failure));
    }
}
