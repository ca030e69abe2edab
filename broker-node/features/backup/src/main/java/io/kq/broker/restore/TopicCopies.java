package io.kq.broker.restore;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one {@link TopicCopy} at a time for callers who poll. A new controller starts the copy again
 * at the next poll. Any thread; never blocks.
 */
public final class TopicCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TopicCopies.class);
    private static final Duration POLL_WAIT = Duration.ofSeconds(1);

    /** A caller who has not polled for this long has left, and the outcome may be stale. */
    private static final Duration POLL_GAP_MAX = Duration.ofSeconds(15);

    /** {@code topicId} is that of the deleted topic, once the copy is complete. */
    public record Progress(Optional<UUID> topicId, long copiedBytes, long totalBytes) {}

    private record Job(
            String name, long atMillis, TopicCopy copy, CompletableFuture<UUID> result) {}

    private final Optional<ObjectStore> store;
    private final Clock clock;
    private final RandomSource random;
    private final ExecutorService thread = Threads.single("kq-topic-copy");
    private final CountDownLatch closed = new CountDownLatch(1);

    // Guarded by this.
    private @Nullable Job current;
    private long polledNanos;

    /** {@code store} is empty on a node without one. */
    public TopicCopies(Optional<ObjectStore> store, Clock clock, RandomSource random) {
        this.store = store;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Starts the copy unless it runs, and waits briefly for its end. The caller authorizes.
     *
     * @param newName is checked now, so that no long copy is made in vain
     */
    public CompletableFuture<Progress> poll(
            MetadataQuorum controller, String name, long atMillis, String newName) {
        check(controller.image(), newName);
        Job job = join(controller, name, atMillis);
        return job.result()
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), POLL_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((id, failure) -> {
                    if (failure != null || id.isPresent()) {
                        forget(job);
                    }
                })
                .thenApply(job.copy()::progress);
    }

    private void check(MetadataImage image, String newName) {
        Capability.POINT_IN_TIME_RESTORE.require(
                image.cluster().metadataVersion(), "Restoring a topic from a restore point");
        if (store.isEmpty() || !image.brokerConfigs().backsUp()) {
            throw PointTopic.unusable(
                    "The cluster has no restore points: they need remote.storage.url and"
                            + " remote.backup.enable=true.");
        }
        if (image.topic(newName).isPresent()) {
            throw new RejectedException(
                    ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + newName + "' already exists.");
        }
    }

    private synchronized Job join(MetadataQuorum controller, String name, long atMillis) {
        Job job = current;
        boolean same = job != null && job.name().equals(name) && job.atMillis() == atMillis;
        if (job == null
                || (job.result().isDone()
                        && (!same || clock.nanoTime() - polledNanos > POLL_GAP_MAX.toNanos()))) {
            job = start(controller, name, atMillis);
        } else if (!same) {
            throw PointTopic.unusable(
                    "Another copy from a restore point is running; kq topics list --deleted shows"
                            + " it. Try again when it has ended.");
        }
        current = job;
        polledNanos = clock.nanoTime();
        return job;
    }

    private synchronized void forget(Job job) {
        if (job.equals(current)) {
            current = null;
        }
    }

    private Job start(MetadataQuorum controller, String name, long atMillis) {
        if (thread.isShutdown()) {
            throw stopping();
        }
        ObjectStore patient =
                new RetryingStore(
                        store.orElseThrow(),
                        reason ->
                                LOG.warn(
                                        "Failed to copy an object, retrying topic={} reason={}",
                                        name,
                                        reason),
                        random,
                        this::pause);
        TopicCopy copy = new TopicCopy(controller, patient, clock, random);
        return new Job(
                name,
                atMillis,
                copy,
                CompletableFuture.supplyAsync(() -> run(copy, name, atMillis), thread));
    }

    private UUID run(TopicCopy copy, String name, long atMillis) {
        try {
            return copy.run(PointTopic.find(store.orElseThrow(), name, atMillis));
        } catch (ObjectStoreException | DamagedObjectException e) {
            LOG.warn(
                    "Failed to copy a topic from a restore point topic={} reason={}",
                    name,
                    e.getMessage());
            throw thread.isShutdown()
                    ? stopping()
                    : PointTopic.unusable(
                            "Topic '"
                                    + name
                                    + "' could not be copied in the object store: "
                                    + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopping();
        }
    }

    private void pause(Duration delay) throws InterruptedException {
        if (closed.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new InterruptedException();
        }
    }

    private static RejectedException stopping() {
        return new RejectedException(ErrorCode.NOT_CONTROLLER, "The controller is stopping.");
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        thread.shutdownNow();
    }
}
