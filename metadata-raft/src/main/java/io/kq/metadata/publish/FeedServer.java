package io.kq.metadata.publish;

import io.kq.metadata.image.HistoryPoint;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataBatch;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Streams a voter's committed metadata to its followers, the nodes that are not voters. A follower
 * gets the batches after its index if the {@link FeedRing} still has them, and otherwise a snapshot
 * first.
 *
 * <p>All sending happens on one event loop, and only while the follower's transport is ready, so
 * nothing is queued for a slow follower. Each batch and snapshot is encoded once, however many
 * followers get it.
 */
public final class FeedServer implements MetadataFeed, AutoCloseable {

    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);
    private static final int RING_COUNT_MAX = 10_000;
    private static final long RING_BYTES_MAX = 16L << 20;

    private final EventLoop loop;
    private final FeedEncoder encoder;
    private final FeedRing ring;

    /** The latest applied image. The applying thread writes it after it has updated the ring. */
    private volatile MetadataImage image = MetadataImage.EMPTY;

    private final AtomicBoolean wakeUpPending = new AtomicBoolean();

    /** This and the following fields are used only on the event loop. */
    private final Set<Follower> followers = new LinkedHashSet<>();

    /** The image that followers most recently began to load, until none is loading it. */
    private @Nullable EncodedImage sharedImage;

    private int controllerId = -1;
    private long controllerTerm;

    public FeedServer(EventLoop loop, FeedEncoder encoder) {
        this(loop, encoder, RING_COUNT_MAX, RING_BYTES_MAX);
    }

    FeedServer(EventLoop loop, FeedEncoder encoder, int ringCountMax, long ringBytesMax) {
        this.loop = loop;
        this.encoder = encoder;
        this.ring = new FeedRing(ringCountMax, ringBytesMax);
        scheduleHeartbeat();
    }

    /**
     * Adds an applied batch, whose result is {@code after}. Only one thread at a time may call it.
     */
    public void onApplied(MetadataImage after, MetadataBatch batch) {
        ring.add(new FeedRing.Entry(after.index(), after.term(), batch));
        image = after;
        wake();
    }

    /** Replaces the image by a snapshot. Call it on the thread that calls {@link #onApplied}. */
    public void onImageReplaced(MetadataImage after) {
        ring.restart(after.index());
        image = after;
        wake();
    }

    /**
     * Reports the active controller. A change is sent to the followers at once. Any thread may call
     * it.
     */
    public void onController(int nodeId, long term) {
        loop.submit(() -> {
            if (nodeId != controllerId || term != controllerTerm) {
                controllerId = nodeId;
                controllerTerm = term;
                heartbeatAll();
            }
        });
    }

    @Override
    public FeedSubscription follow(long lastIndex, long lastTerm, FeedListener listener) {
        Follower follower = new Follower(listener, lastIndex);
        loop.submit(() -> {
            followers.add(follower);
            follower.heartbeat();
            follower.pump();
        });
        return follower;
    }

    /** Ends the feeds of all followers. The event loop is left for its owner to close. */
    @Override
    public void close() {
        loop.submit(() -> {
            List<Follower> ended = List.copyOf(followers);
            followers.clear();
            ended.forEach(follower -> follower.listener.onEnd());
        });
    }

    private void wake() {
        if (wakeUpPending.compareAndSet(false, true)) {
            loop.submit(() -> {
                wakeUpPending.set(false);
                List.copyOf(followers).forEach(Follower::pump);
            });
        }
    }

    private void scheduleHeartbeat() {
        loop.schedule(
                HEARTBEAT_INTERVAL,
                () -> {
                    heartbeatAll();
                    scheduleHeartbeat();
                });
    }

    private void heartbeatAll() {
        List.copyOf(followers).forEach(Follower::heartbeat);
    }

    /** Returns the shared snapshot, or a new one if the ring no longer has the batches after it. */
    private EncodedImage imageToSend() {
        EncodedImage shared = sharedImage;
        if (shared == null || !ring.continues(shared.index())) {
            shared = new EncodedImage(image, encoder);
            sharedImage = shared;
        }
        return shared;
    }

    private void releaseUnusedImage() {
        if (sharedImage != null
                && followers.stream().noneMatch(follower -> follower.loading == sharedImage)) {
            sharedImage = null;
        }
    }

    /**
     * One follower's position in the feed. Used only on the event loop, except for the methods of
     * {@link FeedSubscription}.
     */
    private final class Follower implements FeedSubscription {

        private final FeedListener listener;

        /** The index of the last batch or complete snapshot that was sent. */
        private long lastIndex;

        /** The image that is being sent in parts, or null. */
        private @Nullable EncodedImage loading;

        private int nextPart;

        /** Whether {@link #pump} is in the loop's queue to send more. */
        private boolean yielded;

        Follower(FeedListener listener, long lastIndex) {
            this.listener = listener;
            this.lastIndex = lastIndex;
        }

        @Override
        public void resume() {
            loop.submit(this::pump);
        }

        @Override
        public void close() {
            loop.submit(() -> {
                followers.remove(this);
                releaseUnusedImage();
            });
        }

        private void heartbeat() {
            if (listener.isReady()) {
                MetadataImage applied = image;
                byte[] payload = encoder.heartbeat(HistoryPoint.lastOf(applied.cluster()).term());
                send(FeedFrame.Kind.HEARTBEAT, applied.index(), applied.term(), payload);
            }
        }

        /**
         * Sends one snapshot part or one read of the ring, and then lets other tasks run.
         * Heartbeats must not wait behind another follower's whole snapshot, or their receivers
         * would time out and switch to another voter.
         */
        private void pump() {
            if (!yielded && followers.contains(this) && listener.isReady() && sendNext()) {
                yielded = true;
                loop.submit(() -> {
                    yielded = false;
                    pump();
                });
            }
        }

        /** Sends the next frames, and returns whether there may be more. */
        private boolean sendNext() {
            EncodedImage sending = loading;
            if (sending != null) {
                sendPart(sending);
                return true;
            }
            Optional<List<FeedRing.Entry>> batches = ring.after(lastIndex);
            if (batches.isEmpty()) {
                loading = imageToSend();
                nextPart = 0;
                return true;
            }
            sendBatches(batches.get());
            // A batch that is applied after this check wakes all followers.
            return !batches.get().isEmpty() && lastIndex < image.index();
        }

        private void sendPart(EncodedImage sending) {
            send(
                    FeedFrame.Kind.IMAGE_PART,
                    sending.index(),
                    sending.term(),
                    sending.part(nextPart));
            if (sending.isLast(nextPart++)) {
                lastIndex = sending.index();
                loading = null;
                releaseUnusedImage();
            }
        }

        private void sendBatches(List<FeedRing.Entry> batches) {
            for (FeedRing.Entry entry : batches) {
                if (!listener.isReady()) {
                    return;
                }
                lastIndex = entry.index();
                send(FeedFrame.Kind.BATCH, entry.index(), entry.term(), entry.encoded(encoder));
            }
        }

        private void send(FeedFrame.Kind kind, long index, long term, byte[] payload) {
            listener.onFrame(
                    new FeedFrame(kind, index, term, controllerId, controllerTerm, payload));
        }
    }
}
