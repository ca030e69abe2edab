package io.kq.broker.share;

import io.kq.broker.partition.core.share.Range;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Writes the dead letters of one share partition. Any thread; never blocks. */
@FunctionalInterface
public interface DeadLetterWriter {

    /**
     * Makes one attempt to write dead letters for a non-empty prefix of the records.
     *
     * @return the offset below which all of them are committed to the dead-letter topic
     */
    CompletableFuture<Long> write(List<Range> records);
}
