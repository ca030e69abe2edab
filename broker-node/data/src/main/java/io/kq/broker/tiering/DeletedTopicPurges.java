package io.kq.broker.tiering;

import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.KeptTopics;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the purges of records whose topic was deleted, and so has no leaders. One thread at a
 * time; blocking.
 */
final class DeletedTopicPurges {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final TierServices services;
    private final StoreOwnership ownership;
    private final Map<TopicIdPartition, Task> tasks = new ConcurrentHashMap<>();
    private @Nullable Moment steppedAt;

    DeletedTopicPurges(TierServices services, StoreOwnership ownership) {
        this.services = services;
        this.ownership = ownership;
    }

    /** Any thread. */
    Optional<String> lastError() {
        return tasks.values().stream()
                .flatMap(task -> task.backoff.error().or(task.sweep::problem).stream())
                .findFirst();
    }

    void step(KeptTopics kept, List<RecordPurge> purges, Moment now) {
        if (purges.isEmpty()) {
            tasks.clear();
            return;
        }
        if (steppedAt != null && !now.isAtLeast(INTERVAL, steppedAt)) {
            return;
        }
        steppedAt = now;
        Map<TierKeys, Long> ends = new HashMap<>();
        for (RecordPurge purge : purges) {
            purge.startOffsets().forEach((keys, end) -> ends.merge(keys, end, Math::max));
        }
        tasks.keySet().retainAll(kept.pointers().keySet());
        kept.pointers()
                .forEach((id, pointer) -> {
                    Long end = ends.get(TierKeys.of(id, pointer));
                    KeptTopic topic = kept.topics().get(id.topicId());
                    if (end != null && end <= pointer.startOffset() && topic != null) {
                        tasks.computeIfAbsent(id, Task::new).step(topic, pointer, end, now);
                    }
                });
    }

    /** The purge of one partition. */
    private final class Task {
        private final TopicIdPartition id;
        private final PurgeSweep sweep = new PurgeSweep(services);
        private final Backoff backoff;
        private CompletableFuture<?> commit = CompletableFuture.completedFuture(null);

        Task(TopicIdPartition id) {
            this.id = id;
            this.backoff = new Backoff("purge records of a deleted topic partition=" + id);
        }

        void step(KeptTopic topic, TierPointer pointer, long purgedEnd, Moment now) {
            if (!commit.isDone()) {
                return;
            }
            Throwable failure = commit.handle((done, thrown) -> thrown).getNow(null);
            if (failure != null) {
                commit = CompletableFuture.completedFuture(null);
                backoff.failed(RejectionCodec.fromThrowable(failure), now);
            }
            try {
                if (backoff.isOver(now) && sweep.isDue(purgedEnd, now) && ownership.check(now)) {
                    StoredTier stored = new StoredTier(services.store(), TierKeys.of(id, pointer));
                    Optional<Manifest> next = sweep.step(stored, pointer, topic.name(), now);
                    if (next.isPresent()) {
                        publish(stored, next.get(), topic, pointer, now);
                    } else {
                        backoff.succeeded();
                    }
                }
            } catch (IOException | DamagedObjectException | RejectedException e) {
                backoff.failed(e, now);
            }
        }

        /** If the outcome is unknown, the next step tries again, and at most one attempt wins. */
        private void publish(
                StoredTier stored, Manifest next, KeptTopic topic, TierPointer pointer, Moment now)
                throws IOException {
            TierKeys.Attempt attempt =
                    new TierKeys.Attempt(
                            pointer.sequence() + 1,
                            topic.leaderEpoch(),
                            services.random().nextLong());
            TierPointer written =
                    new TierUpload(stored, pointer, next, attempt, now.millis())
                            .finish(services.config().pageEntries());
            commit =
                    services.commits()
                            .apply(
                                    new TierCommit.Publish(
                                            id, TierCommit.Publish.DELETED_TOPIC, written));
        }
    }
}
