package io.kq.client.batch;

import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the partitions of an idempotent producer their identities: one for all, and a new one for
 * each that has spent its own. On the loop.
 */
final class IdentitySupply {

    private static final Logger LOG = LoggerFactory.getLogger(IdentitySupply.class);

    private static final Duration IDENTITY_PAUSE = Duration.ofMillis(100);

    /** After a refusal that only somebody else can undo. */
    private static final Duration REFUSED_PAUSE = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final Clock clock;
    private final ProducerIds ids;
    private final Set<PartitionSender> active;
    private final Runnable stir;

    private @Nullable ProducerIdentity shared;
    private boolean sharedAsked;
    private boolean closed;

    /**
     * Asks for nothing yet.
     *
     * @param active the partitions that have records, at any time
     * @param stir run when an identity has come
     */
    IdentitySupply(
            EventLoop loop,
            Clock clock,
            ProducerIds ids,
            Set<PartitionSender> active,
            Runnable stir) {
        this.loop = loop;
        this.clock = clock;
        this.ids = ids;
        this.active = active;
        this.stir = stir;
    }

    /** Now if there is one for it; else it is asked for. */
    void giveTo(PartitionSender partition) {
        if (partition.identityIsSpent()) {
            if (partition.askIdentity()) {
                askFor(partition);
            }
        } else if (shared != null) {
            partition.setIdentity(shared);
        } else {
            askShared();
        }
    }

    /** For the one that all partitions begin with, unless that was done. */
    void askShared() {
        if (sharedAsked || closed) {
            return;
        }
        sharedAsked = true;
        askIdentity(
                identity -> shared = identity,
                () -> {
                    sharedAsked = false;
                    askShared();
                });
    }

    private void askFor(PartitionSender partition) {
        if (!closed) {
            askIdentity(partition::setIdentity, () -> askFor(partition));
        }
    }

    /** Once asked, an identity comes sooner or later, or {@code again} is run after a pause. */
    private void askIdentity(Consumer<ProducerIdentity> given, Runnable again) {
        BiConsumer<@Nullable ProducerIdentity, @Nullable Throwable> answered =
                (identity, failure) -> {
                    if (identity != null) {
                        given.accept(identity);
                        stir.run();
                    } else {
                        LOG.debug("Could not obtain a producer id", failure);
                        boolean refused = refuse(failure);
                        loop.schedule(refused ? REFUSED_PAUSE : IDENTITY_PAUSE, again);
                    }
                };
        var unused =
                ids.next()
                        .whenComplete(
                                (identity, failure) ->
                                        loop.submit(() -> answered.accept(identity, failure)));
    }

    /** Whoever may not write hears it at once, and not when records have waited for too long. */
    private boolean refuse(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof RejectedException why) || !why.code().isAboutCaller()) {
            return false;
        }
        long nowNanos = clock.nanoTime();
        for (PartitionSender partition : List.copyOf(active)) {
            if (partition.wantsIdentity()) {
                partition.numbersRefused(why, nowNanos);
            }
        }
        return true;
    }

    /** Nothing more is asked for. */
    void close() {
        closed = true;
    }
}
