package io.kq.metadata.publish;

import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Delivers each new metadata image to this node's subscribers as a delta, in order, on one event
 * loop. {@link #image} is updated first, so it is never older than what subscribers have seen, and
 * a caller that waited for an entry to be applied finds the entry there.
 *
 * <p>A slow subscriber delays the others, but the backlog is limited: too many pending deltas are
 * merged into one.
 */
public final class ImagePublisher {

    /**
     * When this many deltas are pending, they are replaced by one that compares the whole images.
     */
    private static final int PENDING_MAX = 1_000;

    private final EventLoop loop;

    /** The latest published image. Written by the thread that applies the log. */
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /** The deltas that are published but not yet delivered. Guarded by itself. */
    private final Deque<MetadataDelta> pending = new ArrayDeque<>();

    /** The last image that was delivered to subscribers. Event loop only. */
    private MetadataImage delivered = MetadataImage.EMPTY;

    private int controllerId = -1;
    private long controllerTerm;

    private final List<Consumer<MetadataDelta>> subscribers = new ArrayList<>();
    private final List<ControllerListener> controllerListeners = new ArrayList<>();

    public ImagePublisher(EventLoop loop) {
        this.loop = loop;
    }

    /** Returns the latest published image. Any thread may call it. */
    public MetadataImage image() {
        return image;
    }

    /**
     * Publishes the next image. Only one thread at a time may call it, and {@code delta.before()}
     * must be the previously published image.
     */
    public void publish(MetadataDelta delta) {
        image = delta.after();
        boolean wake;
        synchronized (pending) {
            wake = pending.isEmpty();
            if (pending.size() >= PENDING_MAX) {
                MetadataImage oldest = pending.getFirst().before();
                pending.clear();
                pending.add(MetadataDelta.between(oldest, delta.after()));
            } else {
                pending.add(delta);
            }
        }
        if (wake) {
            loop.submit(this::deliverPending);
        }
    }

    /** Publishes the active controller, if it has changed. Any thread may call it. */
    public void publishController(int nodeId, long term) {
        loop.submit(() -> {
            if (nodeId != controllerId || term != controllerTerm) {
                controllerId = nodeId;
                controllerTerm = term;
                List.copyOf(controllerListeners)
                        .forEach(listener -> listener.onController(nodeId, term));
            }
        });
    }

    /**
     * Adds a subscriber, whose first delta leads from the empty image to the last delivered one.
     * Closing the handle unsubscribes asynchronously, so deltas may still arrive shortly
     * afterwards.
     */
    public AutoCloseable subscribe(Consumer<MetadataDelta> subscriber) {
        loop.submit(() -> {
            subscribers.add(subscriber);
            subscriber.accept(MetadataDelta.between(MetadataImage.EMPTY, delivered));
        });
        return () -> loop.submit(() -> subscribers.remove(subscriber));
    }

    /**
     * Adds a listener for the active controller, which first receives the current one. Closing the
     * handle unsubscribes.
     */
    public AutoCloseable subscribeController(ControllerListener listener) {
        loop.submit(() -> {
            controllerListeners.add(listener);
            listener.onController(controllerId, controllerTerm);
        });
        return () -> loop.submit(() -> controllerListeners.remove(listener));
    }

    private void deliverPending() {
        while (true) {
            MetadataDelta delta;
            synchronized (pending) {
                delta = pending.poll();
            }
            if (delta == null) {
                return;
            }
            delivered = delta.after();
            for (Consumer<MetadataDelta> subscriber : List.copyOf(subscribers)) {
                subscriber.accept(delta);
            }
        }
    }
}
