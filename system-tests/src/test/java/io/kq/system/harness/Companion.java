package io.kq.system.harness;

import io.kq.system.check.Verdict;
import io.kq.system.history.Event.Mark;
import java.io.IOException;
import java.util.Map;

/**
 * Something that runs beside the workload of a {@link ClusterUnderLoad}, through the same faults.
 */
public interface Companion extends AutoCloseable {
    /** Returns when it runs. */
    void start();

    /** Counters that rise while the cluster works; none while it rests. Any thread. */
    Map<String, Long> counters();

    /** A fault begins, has taken effect or has ended. */
    default void mark(Mark mark, int node, String text) {}

    /** After a fault: waits for what its checker requires beyond rising counters. */
    default void awaitRecovery() {}

    /** Returns when it has no write in flight, and sends none until {@link #resume}. */
    default void suspend() {}

    default void resume() {}

    /** Stops writing, and does the final reads. */
    void finish();

    /**
     * Its verdicts by name, once the nodes have stopped. If it has not finished, of what it saw so
     * far.
     */
    Map<String, Verdict> check() throws IOException;

    @Override
    void close();
}
