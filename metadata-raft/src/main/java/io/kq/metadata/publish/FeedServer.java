package io.kq.metadata.publish;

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
 * A voter's feed. Followers pull: each has a place in the ring, and is sent to only while its
 * transport is ready, so that a slow one costs no memory. Items are sent on one loop. Each batch
 * and image is encoded once, however many followers get it.
 */
public final class FeedServer implements MetadataFeed, AutoCloseable {

    private static final Duration HEARTBEAT = Duration.ofMillis(500);
    private static final int RING_COUNT_MAX = 10_000;
    private static final long RING_BYTES_MAX = 16L << 20;
    private static final byte[] NO_PAYLOAD = {};

    private final EventLoop loop;
    private final FeedEncoder encoder;
    private final FeedRing ring;

    /** With all batches that are in the ring. Written by whoever applies. */
    private volatile MetadataImage image = MetadataImage.EMPTY;

    private final AtomicBoolean woken = new AtomicBoolean();

    /** Loop only, like all that follows. */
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

    /** A batch was applied and made {@code after}. One thread at a time. */
    public void onApplied(MetadataImage after, MetadataBatch batch) {
        ring.add(new FeedRing.Entry(after.index(), after.term(), batch));
        image = after;
        wake();
    }

    /** The image was replaced. The same thread. */
    public void onImageReplaced(MetadataImage after) {
        ring.restart(after.index());
        image = after;
        wake();
    }

    /** Who controls; followers are told at once. Any thread. */
    public void onController(int nodeId, long term) {
        loop.submit(
                () -> {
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
        loop.submit(
                () -> {
                    followers.add(follower);
                    follower.heartbeat();
                    follower.pump();
                });
        return follower;
    }

    /** Tells all followers that nothing more comes. The loop belongs to whoever made it. */
    @Override
    public void close() {
        loop.submit(
                () -> {
                    List<Follower> ended = List.copyOf(followers);
                    followers.clear();
                    ended.forEach(follower -> follower.listener.onEnd());
                });
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            loop.submit(
                    () -> {
                        woken.set(false);
                        List.copyOf(followers).forEach(Follower::pump);
                    });
        }
    }

    private void scheduleHeartbeat() {
        loop.schedule(
                HEARTBEAT,
                () -> {
                    heartbeatAll();
                    scheduleHeartbeat();
                });
    }

    private void heartbeatAll() {
        List.copyOf(followers).forEach(Follower::heartbeat);
    }

    /** An image that the ring continues. */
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

    /** One follower's place. Loop only but for its handle's two methods. */
    private final class Follower implements FeedSubscription {

        private final FeedListener listener;

        /** Of the last item that was sent whole. */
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
            loop.submit(
                    () -> {
                        followers.remove(this);
                        releaseUnusedImage();
                    });
        }

        private void heartbeat() {
            if (listener.isReady()) {
                MetadataImage applied = image;
                send(FeedFrame.Kind.HEARTBEAT, applied.index(), applied.term(), NO_PAYLOAD);
            }
        }

        /**
         * Sends one image part or one read of the ring, and then lets other tasks run: followers
         * leave a voter whose heartbeats wait behind another follower's whole image.
         */
        private void pump() {
            if (!yielded && followers.contains(this) && listener.isReady() && sendNext()) {
                yielded = true;
                loop.submit(
                        () -> {
                            yielded = false;
                            pump();
                        });
            }
        }

        /** Whether there may be more to send. */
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
            // Batches that are applied from here on wake all followers.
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
