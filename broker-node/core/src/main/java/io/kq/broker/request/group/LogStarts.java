package io.kq.broker.request.group;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Asks partition leaders for their log start offsets. Any thread; never blocks. */
@FunctionalInterface
public interface LogStarts {

    /**
     * Makes one attempt, with a short timeout. The future may fail as a whole.
     *
     * @return the offsets, without the partitions that the node cannot serve
     */
    CompletableFuture<Map<NamedPartition, Long>> find(
            int leaderId, List<NamedPartition> partitions);
}
