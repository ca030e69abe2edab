package io.kq.metadata.completion;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Backoff;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one transaction's marker to all its participants, and retries each until it succeeds or
 * its topic is deleted. Progress is not stored: the next coordinator starts again. Loop thread
 * only.
 */
public final class MarkerDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(MarkerDelivery.class);

    private static final Backoff BACKOFF = Backoff.ofMillis(10, 250);

    /** About ten seconds of immediate failures. */
    private static final int ATTEMPTS_BEFORE_WARNING = 50;

    private final Transaction transaction;
    private final Marker marker;
    private final TransactionEnvironment environment;
    private final EventLoop loop;
    private final Runnable onDone;

    /** Participants that have not confirmed the marker. */
    private int remaining;

    private boolean warned;
    private boolean cancelled;

    /**
     * A delivery that has not started.
     *
     * @param transaction in a state that is committed in the shard's log
     * @param onDone runs once, in a task of its own
     */
    public MarkerDelivery(
            Transaction transaction,
            TransactionEnvironment environment,
            EventLoop loop,
            Runnable onDone) {
        Invariant.check(
                !transaction.participants().isEmpty(), "%s has no participants", transaction.id());
        this.transaction = transaction;
        this.marker = transaction.status().marker();
        this.environment = environment;
        this.loop = loop;
        this.onDone = onDone;
    }

    /** Makes the first attempt for every participant. */
    public void start() {
        Participants all = transaction.participants();
        remaining = all.partitions().size() + all.groups().size();
        for (TopicIdPartition partition : all.partitions()) {
            attempt(partition, () -> write(partition), 1);
        }
        for (String groupId : all.groups()) {
            attempt(groupId, () -> environment.link().writeMarker(marker, groupId), 1);
        }
    }

    /** Whether this is the delivery of that transaction. */
    public boolean delivers(TransactionKey key) {
        return marker.transaction().equals(key);
    }

    /** Whether every participant has the marker. */
    public boolean isDone() {
        return remaining == 0;
    }

    /** Makes no further attempts. */
    public void cancel() {
        cancelled = true;
    }

    private CompletableFuture<Void> write(TopicIdPartition partition) {
        return environment
                        .link()
                        .isDeleted(partition.topicId(), transaction.participants().metadataIndex())
                ? completedFuture(null)
                : environment.link().writeMarker(marker, partition);
    }

    private void attempt(Object participant, Supplier<CompletableFuture<Void>> write, int attempt) {
        if (cancelled) {
            return;
        }
        var _ =
                write.get()
                        .whenComplete((written, failure) -> {
                            if (failure == null) {
                                loop.submit(this::onWritten);
                            } else {
                                loop.submit(() -> retry(participant, write, attempt, failure));
                            }
                        });
    }

    private void onWritten() {
        remaining--;
        if (remaining == 0 && !cancelled) {
            onDone.run();
        }
    }

    private void retry(
            Object participant,
            Supplier<CompletableFuture<Void>> write,
            int attempt,
            Throwable failure) {
        Bugs.reportIfBug("Failed to write a transaction marker", failure);
        environment.counts().markerRetries().increment();
        if (attempt >= ATTEMPTS_BEFORE_WARNING && !warned) {
            warned = true;
            LOG.warn(
                    "Cannot write a transaction marker, retrying transactionalId={} participant={}"
                            + " cause={}",
                    transaction.id(),
                    participant,
                    failure.toString());
        }
        loop.schedule(
                BACKOFF.delay(attempt - 1),
                () -> attempt(participant, write, Math.min(attempt + 1, ATTEMPTS_BEFORE_WARNING)));
    }
}
