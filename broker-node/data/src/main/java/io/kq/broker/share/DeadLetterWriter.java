package io.kq.broker.share;

import io.kq.broker.partition.core.share.Range;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Writes the dead letters of one share partition. Any thread; never blocks. */
@FunctionalInterface
public interface DeadLetterWriter {

    /**
     * Makes one attempt at the first of the records, at least one.
     *
     * @return the offset below which all of them are committed to the dead-letter topic
     */
    CompletableFuture<Long> write(List<Range> records);
}
