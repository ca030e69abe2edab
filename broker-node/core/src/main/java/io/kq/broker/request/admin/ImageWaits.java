package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Waits until this node's metadata image meets a condition. Any thread; never blocks. */
public final class ImageWaits implements AutoCloseable {

    private final MetadataSource metadata;
    private final EventLoop timers;
    private final AutoCloseable subscription;

    /** The waits in progress. Guarded by its own monitor. */
    private final List<Wait> waits = new ArrayList<>();

    /** The index of the last image that the subscription has delivered. */
    private volatile long deliveredIndex = -1;

    private record Wait(Predicate<MetadataImage> condition, CompletableFuture<Boolean> done) {}

    public ImageWaits(MetadataSource metadata, EventLoop timers) {
        this.metadata = metadata;
        this.timers = timers;
        this.subscription = metadata.subscribe(delta -> onDelivered(delta.after()));
    }

    /** Completes with true when the image meets the condition, or with false after the timeout. */
    public CompletableFuture<Boolean> until(Predicate<MetadataImage> condition, Duration timeout) {
        if (condition.test(metadata.image())) {
            return completedFuture(true);
        }
        Wait wait = new Wait(condition, new CompletableFuture<>());
        synchronized (waits) {
            waits.add(wait);
        }
        // The image may have changed between the first check and the registration.
        onImage(metadata.image());
        timers.schedule(timeout, () -> expire(wait));
        return wait.done();
    }

    /**
     * Completes with true when the earlier metadata subscribers, such as the live settings, have
     * processed the image with this index, or with false after the timeout. The image itself
     * becomes visible before that.
     */
    CompletableFuture<Boolean> untilDelivered(long version, Duration timeout) {
        return until(image -> deliveredIndex >= version, timeout);
    }

    @Override
    public void close() {
        try {
            subscription.close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot end the metadata subscription", e);
        }
    }

    private void onDelivered(MetadataImage image) {
        deliveredIndex = image.index();
        onImage(image);
    }

    private void onImage(MetadataImage image) {
        List<Wait> met = new ArrayList<>();
        synchronized (waits) {
            waits.removeIf(wait -> wait.condition().test(image) && met.add(wait));
        }
        met.forEach(wait -> wait.done().complete(true));
    }

    private void expire(Wait wait) {
        synchronized (waits) {
            waits.remove(wait);
        }
        wait.done().complete(false);
    }
}
