package io.kq.client.batch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the partitions of an idempotent producer their identities. All start with the same one, and
 * each continues by its own {@link ProducerEpochs}. On the loop.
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

    /**
     * Outlives a topic's disappearance. The topic can return with its log, where a reused epoch
     * would have new records acknowledged as duplicates.
     */
    private final Map<TopicPartition, ProducerEpochs> epochs = new HashMap<>();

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

    ProducerEpochs epochsOf(TopicPartition partition) {
        return epochs.computeIfAbsent(partition, first -> new ProducerEpochs());
    }

    /** Now if there is one for it; else it is asked for. */
    void giveTo(PartitionSender partition) {
        if (partition.hasNumberedBatch()) {
            // Its outcome decides whether the id must be kept.
            return;
        }
        ProducerEpochs own = epochsOf(partition.id());
        switch (own.nextStep()) {
            case SHARED_ID -> {
                if (shared != null) {
                    partition.setIdentity(own.start(shared));
                } else {
                    askShared();
                }
            }
            case NEXT_EPOCH -> partition.setIdentity(own.raise());
            case NEW_ID -> {
                ProducerIdentity offered = own.offered();
                if (offered != null) {
                    partition.setIdentity(own.start(offered));
                } else if (own.beginRequest()) {
                    askFor(own);
                }
            }
            case EXHAUSTED -> partition.numbersRefused(exhausted(partition), clock.nanoTime());
        }
    }

    private static RejectedException exhausted(PartitionSender partition) {
        return new RejectedException(
                ErrorCode.FENCED_PRODUCER_EPOCH,
                "So many batches in a row have failed in "
                        + partition.id()
                        + " that this producer has no epoch left to keep them from being stored"
                        + " behind later records. Create a new producer.");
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

    private void askFor(ProducerEpochs own) {
        if (!closed) {
            askIdentity(own::offer, () -> askFor(own));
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
                        .whenComplete((identity, failure) ->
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
