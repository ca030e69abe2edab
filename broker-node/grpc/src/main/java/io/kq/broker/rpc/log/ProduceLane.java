package io.kq.broker.rpc.log;

import io.kq.broker.request.log.ProduceRoute;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * One partition within one call: batches whose answers must keep their order, whichever way each of
 * them gets its outcome, and the leader that the last one went to.
 */
final class ProduceLane {

    private final ProduceRoute route;

    /** Added to by the call's event loop, taken from by whoever sends. */
    private final Queue<PendingBatch> waiting = new ConcurrentLinkedQueue<>();

    ProduceLane(ProduceRoute route) {
        this.route = route;
    }

    /** Of the call's event loop. */
    ProduceRoute route() {
        return route;
    }

    void add(PendingBatch batch) {
        waiting.add(batch);
    }

    /** The first batch, if it has its outcome; taken out. */
    @Nullable PendingBatch pollDone() {
        PendingBatch first = waiting.peek();
        return first != null && first.isDone() ? waiting.poll() : null;
    }
}
