package io.kq.broker.simulation;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** A broker's session with the controller, and its copy of the metadata. */
final class Membership implements MetadataSource {

    private final Cluster cluster;
    private final Broker broker;
    private final Registration registration;
    private final List<MetadataSubscriber> subscribers = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private int applied = -1;
    private long epoch = -1;
    private long contactMillis;
    private long frozenUntil;
    private boolean lost;

    Membership(Cluster cluster, Broker broker, Registration registration) {
        this.cluster = cluster;
        this.broker = broker;
        this.registration = registration;
        this.contactMillis = cluster.time.millis();
        broker.threads.every(100, this::heartbeat);
        broker.threads.every(10 + cluster.random.nextInt(20), this::catchUp);
    }

    long epoch() {
        return epoch;
    }

    UUID incarnation() {
        return registration.incarnationId();
    }

    void freezeImage(int millis) {
        frozenUntil = cluster.time.millis() + millis;
    }

    private void register() {
        cluster.await(
                cluster.wire.toController(broker.endpoint, active -> active.register(registration)),
                granted -> {
                    if (granted > epoch) {
                        epoch = granted;
                        broker.registry.registered(granted);
                    }
                },
                error -> {});
    }

    private void heartbeat() {
        long now = cluster.time.millis();
        if (lost != (now - contactMillis > Cluster.SESSION_MILLIS)) {
            lost = !lost;
            broker.registry.updateControllerLost(lost);
        }
        if (epoch < 0) {
            register();
            return;
        }
        cluster.await(
                cluster.wire.toController(
                        broker.endpoint,
                        active -> active.heartbeat(broker.id, epoch, applied, false)),
                response -> contactMillis = Math.max(contactMillis, now),
                error -> {
                    if (error.code() == ErrorCode.FENCED_BROKER_EPOCH) {
                        register();
                    }
                });
    }

    /** A new process passes through old images, and any process may skip some. */
    private void catchUp() {
        int behind = cluster.quorum.lastIndex() - applied;
        if (behind > 0
                && cluster.time.millis() >= frozenUntil
                && !cluster.wire.isCut(Wire.CONTROLLER, broker.id)) {
            applied += 1 + cluster.random.nextInt(behind);
            MetadataDelta delta = MetadataDelta.between(image, cluster.quorum.imageAt(applied));
            image = delta.after();
            List.copyOf(subscribers).forEach(subscriber -> subscriber.onUpdate(delta));
        }
    }

    /** Completes with false if no image meets the condition in time. */
    CompletableFuture<Boolean> whenApplied(Predicate<MetadataImage> condition) {
        CompletableFuture<Boolean> met = new CompletableFuture<>();
        subscribe(delta -> {
            if (condition.test(delta.after())) {
                met.complete(true);
            }
        });
        broker.threads.after(5_000, () -> met.complete(false));
        return met;
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public AutoCloseable subscribe(MetadataSubscriber subscriber) {
        subscribers.add(subscriber);
        subscriber.onUpdate(MetadataDelta.between(MetadataImage.EMPTY, image));
        return () -> subscribers.remove(subscriber);
    }

    @Override
    public Controller controller() {
        throw new UnsupportedOperationException("the data plane does not ask");
    }

    @Override
    public AutoCloseable subscribeController(ControllerSubscriber subscriber) {
        throw new UnsupportedOperationException("the data plane does not ask");
    }
}
