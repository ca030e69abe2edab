package io.kq.broker.rpc.admin;

import io.grpc.stub.ServerCallStreamObserver;
import io.kq.broker.rpc.CallContext;
import io.kq.broker.rpc.UuidBytes;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Usage;
import io.kq.v1.ClusterImage;
import io.kq.v1.Heartbeat;
import io.kq.v1.MetadataChange;
import io.kq.v1.Quorum;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients of changes: first a snapshot, then what changed since what each was told last, and
 * a heartbeat when nothing did. A client that does not read is told nothing and nothing is kept for
 * it: when it reads again it gets one change that covers all it missed.
 *
 * <p>A node that has lost touch with the controller may be the only one that does not know who
 * leads now. When it finds out, it ends its watches, so that clients ask another node; whoever
 * comes all the same, perhaps because there is no other, is given what there is, and no heartbeats,
 * after which clients look elsewhere again.
 *
 * <p>Everything runs on one event loop, so that no watcher waits on another's transport and changes
 * that follow each other quickly are told as one.
 */
public final class MetadataWatch implements AutoCloseable {

    private static final Duration TICK = Duration.ofMillis(500);

    /** Clients that hear nothing for a little more than twice as long ask another node. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    private static final int WATCHERS_MAX = 10_000;

    private final MetadataSource metadata;
    private final QuorumView quorum;
    private final BooleanSupplier outOfTouch;
    private final EventLoop loop;
    private final Clock clock;
    private final AutoCloseable subscription;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** What has changed since all were told, as one change; null: nothing. */
    private final AtomicReference<@Nullable MetadataDelta> news = new AtomicReference<>();

    /** What all were told of. Only on the loop. */
    private MetadataImage newest = MetadataImage.EMPTY;

    /** Only on the loop. */
    private final Set<Watcher> watchers = new LinkedHashSet<>();

    /** The size of {@link #watchers}, for other threads. */
    private volatile int watcherCount;

    /** Only on the loop. */
    private final TopicMessages topics = new TopicMessages();

    /**
     * As of the last tick or change, for all watchers. Null if there was none then. Only on the
     * loop.
     */
    private @Nullable QuorumNow quorumNow;

    /** Only on the loop. */
    private boolean wasOutOfTouch;

    /**
     * The quorum once it was asked.
     *
     * @param lasting the same without what changes all the time
     */
    private record QuorumNow(Quorum whole, Quorum lasting) {}

    /** One client. Only on the loop. */
    private static final class Watcher {
        private final ServerCallStreamObserver<WatchMetadataResponse> observer;

        private final WatchScope scope;

        /** Whether it accepts an update in several responses. */
        private final boolean splitsUpdates;

        /** The client listener that it connected to. */
        private final String listener;

        /** What it was told last; null: nothing yet. */
        private @Nullable MetadataImage told;

        /** What it might know of then: when that changes it is told everything anew. */
        private @Nullable Object toldBy;

        /** The rest of the update to {@link #told}; null: all of it was sent. */
        private @Nullable UpdateParts unsent;

        private Quorum toldQuorum = Quorum.getDefaultInstance();
        private long toldNanos;

        Watcher(
                ServerCallStreamObserver<WatchMetadataResponse> observer,
                WatchMetadataRequest request,
                Access access,
                String listener) {
            this.observer = observer;
            this.scope = WatchScope.of(request, access);
            this.splitsUpdates = request.getSplitUpdates();
            this.listener = listener;
        }

        /** Sends what the transport takes of the current update; false if some is left. */
        boolean flush() {
            while (unsent != null && observer.isReady()) {
                WatchMetadataResponse part = unsent.next();
                if (!part.getHasMore()) {
                    unsent = null;
                }
                observer.onNext(part);
            }
            return unsent == null;
        }
    }

    /**
     * Watches {@code metadata}.
     *
     * @param outOfTouch whether it may be old, since no controller answers; any thread
     */
    public MetadataWatch(
            MetadataSource metadata,
            QuorumView quorum,
            BooleanSupplier outOfTouch,
            EventLoop loop,
            Clock clock) {
        this.metadata = metadata;
        this.quorum = quorum;
        this.outOfTouch = outOfTouch;
        this.loop = loop;
        this.clock = clock;
        this.subscription = metadata.subscribe(this::onUpdate);
        loop.schedule(TICK, this::tick);
    }

    /** Adds a client until it goes. Called on its event loop. */
    void add(
            ServerCallStreamObserver<WatchMetadataResponse> observer,
            WatchMetadataRequest request,
            Access access) {
        Watcher watcher = new Watcher(observer, request, access, CallContext.LISTENER.get());
        observer.setOnCancelHandler(() -> loop.submit(() -> remove(watcher)));
        observer.setOnReadyHandler(() -> loop.submit(() -> tell(watcher)));
        loop.submit(() -> {
            if (watchers.size() >= WATCHERS_MAX) {
                observer.onError(
                        new RejectedException(
                                ErrorCode.OVERLOADED,
                                "This node has reached its limit of "
                                        + WATCHERS_MAX
                                        + " metadata watches."));
                return;
            }
            watchers.add(watcher);
            watcherCount = watchers.size();
            tell(watcher);
        });
    }

    private void remove(Watcher watcher) {
        watchers.remove(watcher);
        watcherCount = watchers.size();
    }

    /** The open watches. Any thread. */
    public Usage usage() {
        return new Usage(watcherCount, WATCHERS_MAX);
    }

    /** Ends all watches, so that clients go elsewhere at once. */
    @Override
    public void close() {
        try {
            subscription.close();
        } catch (Exception e) {
            throw new IllegalStateException("a subscription does not end", e);
        }
        loop.submit(() -> endAll("the node is stopping"));
    }

    private void endAll(String why) {
        watchers.forEach(watcher ->
                watcher.observer.onError(new RejectedException(ErrorCode.NOT_READY, why)));
        watchers.clear();
    }

    private void onUpdate(MetadataDelta delta) {
        news.accumulateAndGet(delta, (told, next) -> told == null ? next : told.then(next));
        if (scheduled.compareAndSet(false, true)) {
            loop.submit(() -> {
                scheduled.set(false);
                tellAll();
            });
        }
    }

    private void tick() {
        boolean isOutOfTouch = outOfTouch.getAsBoolean();
        if (isOutOfTouch && !wasOutOfTouch) {
            endAll("the node has no contact with a controller");
        }
        wasOutOfTouch = isOutOfTouch;
        tellAll();
        topics.clear();
        loop.schedule(TICK, this::tick);
    }

    private void tellAll() {
        // Most watchers were told the same image last: what has changed since is known already. For
        // the others images are compared, once for all that were told the same.
        Map<Long, MetadataDelta> deltas = new HashMap<>();
        MetadataDelta latest = news.getAndSet(null);
        if (latest != null) {
            deltas.put(latest.before().index(), latest);
            newest = latest.after();
        }
        if (watchers.isEmpty()) {
            quorumNow = null;
            return;
        }
        QuorumNow asked = askQuorum();
        watchers.forEach(watcher -> tell(watcher, newest, asked, deltas));
    }

    private QuorumNow askQuorum() {
        Quorum whole = quorum.now();
        QuorumNow asked = new QuorumNow(whole, QuorumView.lasting(whole));
        quorumNow = asked;
        return asked;
    }

    /** One that was not with the others. */
    private void tell(Watcher watcher) {
        QuorumNow asked = quorumNow;
        tell(watcher, metadata.image(), asked == null ? askQuorum() : asked, new HashMap<>());
    }

    @SuppressWarnings("ReferenceEquality")
    private void tell(
            Watcher watcher,
            MetadataImage now,
            QuorumNow quorumNow,
            Map<Long, MetadataDelta> deltas) {
        if (!watchers.contains(watcher) || !watcher.flush() || !watcher.observer.isReady()) {
            return;
        }
        MetadataImage told = watcher.told;
        MetadataImage image = told != null && told.index() > now.index() ? told : now;
        WatchMetadataResponse.Builder header =
                WatchMetadataResponse.newBuilder().setVersion(image.index());
        Object rights = watcher.scope.access().version();
        List<TopicImage> changed;
        if (told == null || rights != watcher.toldBy) {
            header.setSnapshot(snapshot(image, quorumNow.whole(), watcher));
            changed = watcher.scope.topics(image);
        } else {
            WatchScope.Difference difference =
                    told.index() == image.index()
                            ? WatchScope.Difference.NONE
                            : watcher.scope.between(told, image, deltas);
            MetadataChange.Builder change = change(difference, image, watcher);
            if (!quorumNow.lasting().equals(watcher.toldQuorum)) {
                change.setQuorum(quorumNow.whole());
            }
            if (!told.coordination().equals(image.coordination())) {
                change.setGroupCoordinators(ImageCodec.coordinators(image));
            }
            header.setChange(change);
            changed = difference.topics();
        }
        watcher.told = image;
        if (header.hasSnapshot()
                || !changed.isEmpty()
                || !header.getChange().equals(MetadataChange.getDefaultInstance())) {
            watcher.toldBy = rights;
            watcher.toldQuorum = quorumNow.lasting();
            watcher.toldNanos = clock.nanoTime();
            watcher.unsent =
                    new UpdateParts(
                            header.build(),
                            changed,
                            topic -> topics.topic(topic, image),
                            watcher.splitsUpdates);
            watcher.flush();
        } else if (isHeartbeatDue(watcher)) {
            watcher.toldNanos = clock.nanoTime();
            watcher.observer.onNext(header.setHeartbeat(Heartbeat.getDefaultInstance()).build());
        }
    }

    private boolean isHeartbeatDue(Watcher watcher) {
        return !wasOutOfTouch
                && clock.nanoTime() - watcher.toldNanos >= HEARTBEAT_INTERVAL.toNanos();
    }

    /** Without the topics. */
    private static ClusterImage snapshot(MetadataImage image, Quorum quorum, Watcher watcher) {
        ClusterImage.Builder snapshot =
                ClusterImage.newBuilder()
                        .setClusterId(image.cluster().id())
                        .setQuorum(quorum)
                        .setGroupCoordinators(ImageCodec.coordinators(image));
        image.allBrokers()
                .forEach(
                        broker -> snapshot.addBrokers(ImageCodec.broker(broker, watcher.listener)));
        return snapshot.build();
    }

    /** Without the changed topics. */
    private static MetadataChange.Builder change(
            WatchScope.Difference difference, MetadataImage image, Watcher watcher) {
        MetadataChange.Builder change =
                MetadataChange.newBuilder().addAllRemovedBrokerIds(difference.removedBrokers());
        for (int id : difference.brokers()) {
            image.broker(id)
                    .ifPresent(broker ->
                            change.addBrokers(ImageCodec.broker(broker, watcher.listener)));
        }
        difference.removedTopics().forEach(id -> change.addRemovedTopicIds(UuidBytes.of(id)));
        return change;
    }
}
