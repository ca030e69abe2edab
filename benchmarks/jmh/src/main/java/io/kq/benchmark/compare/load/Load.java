package io.kq.benchmark.compare.load;

import java.util.Map;
import java.util.Optional;

/** What a workload does in one round. */
@FunctionalInterface
public interface Load {

    /**
     * Runs a round, and throws if a record was lost, duplicated or rejected. It may wait without
     * limit: the caller interrupts it, and deletes its topics afterwards.
     *
     * @return the figures by name
     */
    Map<String, Double> run(Round round) throws Exception;

    /**
     * Whether it only acts as a client of one listener, on topics and groups of its own. Other
     * loads never run on an existing cluster.
     */
    default boolean isOnlyAClient() {
        return false;
    }

    /** The records that it reads, which outlast its rounds. */
    default Optional<Backlog> backlog() {
        return Optional.empty();
    }
}
