package io.kq.broker.restore;

import static java.util.Objects.requireNonNull;

import io.kq.broker.backup.StoredPurges;
import io.kq.broker.request.Retries;
import io.kq.broker.tiering.RecordPurge;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.decision.KeptTopicOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one topic from a restore point into a deleted topic, at the active controller. One use.
 */
final class TopicCopy {
    private static final Logger LOG = LoggerFactory.getLogger(TopicCopy.class);

    /** Each holds a download window, in a node that serves clients too. */
    private static final int THREADS = 4;

    private final MetadataQuorum controller;
    private final ObjectStore store;
    private final Clock clock;
    private final RandomSource random;
    private final AtomicLong copiedBytes = new AtomicLong();
    private volatile long totalBytes;

    TopicCopy(MetadataQuorum controller, ObjectStore store, Clock clock, RandomSource random) {
        this.controller = controller;
        this.store = store;
        this.clock = clock;
        this.random = random;
    }

    /** Any thread. */
    TopicCopies.Progress progress(Optional<UUID> topicId) {
        return new TopicCopies.Progress(topicId, copiedBytes.get(), totalBytes);
    }

    /**
     * Returns the deleted topic's id, which is that of an earlier copy if there is one. Blocking.
     */
    UUID run(PointTopic source) throws ObjectStoreException, InterruptedException {
        MetadataImage image = controller.image();
        source.requireNotPurged(image);
        Optional<UUID> earlier = source.copyIn(image.tiers().kept());
        if (earlier.isPresent()) {
            return earlier.get();
        }
        List<Callable<RecoveredTier>> searches =
                source.partitions().stream()
                        .<Callable<RecoveredTier>>map(
                                id -> () -> source.search(id, store, clock.epochMillis()))
                        .toList();
        List<RecoveredTier> tiers = StoreTasks.run(searches, THREADS, done -> {});
        totalBytes = tiers.stream().mapToLong(tier -> tier.pointer().sizeBytes()).sum();

        KeptTopic copy = source.asCopy(random.nextUuid(), tiers);
        long generation = random.nextLong();
        try {
            submit(new KeptTopicOperation.BeginCopy(copy, generation));
            LOG.info(
                    "Copying a topic from a restore point topic={} point={} bytes={}",
                    copy.name(),
                    Instant.ofEpochMilli(source.point().takenAtMillis()),
                    totalBytes);
            StoreTasks.run(
                    tiers.stream()
                            .<Callable<UUID>>map(tier -> () -> copy(tier, copy, generation))
                            .toList(),
                    THREADS,
                    done -> {});
            inheritPurges(tiers, copy, generation);
            return submit(new KeptTopicOperation.EndCopy(copy.id(), true));
        } catch (ObjectStoreException | RuntimeException failure) {
            // If this fails too, the next copy or the end of its period purges it.
            var _ =
                    controller.submit(
                            Optional.empty(), new KeptTopicOperation.EndCopy(copy.id(), false));
            throw failure;
        }
    }

    private UUID copy(RecoveredTier tier, KeptTopic copy, long generation)
            throws ObjectStoreException, InterruptedException {
        TierKeys keys = keysIn(copy, generation, tier);
        requireWanted(copy);
        LongConsumer onCopied =
                bytes -> {
                    copiedBytes.addAndGet(bytes);
                    requireWanted(copy);
                };
        TierPointer pointer = new TierCopy(store, keys, copy.leaderEpoch(), onCopied).of(tier);
        return submit(new KeptTopicOperation.PartitionCopied(keys.partition(), pointer));
    }

    /**
     * An object that a purge had yet to trim was copied whole, so the copy needs the same purge.
     */
    private void inheritPurges(List<RecoveredTier> tiers, KeptTopic copy, long generation)
            throws ObjectStoreException {
        StoredPurges stored = new StoredPurges(store);
        List<RecordPurge> purges = stored.all();
        Map<TierKeys, Long> ends = new HashMap<>();
        for (RecoveredTier tier : tiers) {
            long end = tier.pointer().isEmpty() ? 0 : RecordPurge.endOf(tier.keys(), purges);
            if (end > tier.pointer().startOffset()) {
                throw PointTopic.unusable("Records were purged during the copy. Repeat it.");
            }
            if (end > 0) {
                ends.put(keysIn(copy, generation, tier), end);
            }
        }
        if (!ends.isEmpty()) {
            stored.add(
                    RecordPurge.of(
                            controller.image().cluster(), copy.id(), clock.epochMillis(), ends),
                    random.nextUuid());
        }
    }

    private static TierKeys keysIn(KeptTopic copy, long generation, RecoveredTier source) {
        int partition = source.keys().partition().partition();
        return new TierKeys(new TopicIdPartition(copy.id(), partition), generation);
    }

    private void requireWanted(KeptTopic copy) {
        if (!controller.isActiveController()) {
            throw new RejectedException(
                    ErrorCode.NOT_CONTROLLER, "The controller changed during the copy.");
        }
        if (!controller.image().tiers().kept().topics().containsKey(copy.id())) {
            throw PointTopic.unusable("The copy was purged.");
        }
    }

    private UUID submit(KeptTopicOperation operation) throws InterruptedException {
        try {
            return controller.submit(Optional.empty(), operation).get();
        } catch (ExecutionException e) {
            throw Retries.rejection(requireNonNull(e.getCause()))
                    .orElseThrow(() -> new IllegalStateException(e));
        }
    }
}
