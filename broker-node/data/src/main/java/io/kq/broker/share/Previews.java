package io.kq.broker.share;

import io.kq.broker.partition.core.share.Preview;
import java.util.concurrent.CompletableFuture;

/** Decodes a partition's records ahead of their delivery. Any thread; never blocks. */
public interface Previews {

    long logStartOffset();

    /** Whether the log has reached this offset. */
    boolean has(long offset);

    /**
     * Reads a preview. Its end equals its start if the records are not available yet, as during a
     * download.
     */
    CompletableFuture<Preview> read(Preview.Request request);
}
