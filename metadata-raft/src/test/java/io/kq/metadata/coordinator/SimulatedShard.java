package io.kq.metadata.coordinator;

import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shard whose log commits at once, later or not at all, and coordinators that follow each other.
 */
final class SimulatedShard {

    static final UUID A = new UUID(0, 1);
    static final Duration RETENTION = Duration.ofHours(1);

    final ManualClock clock = new ManualClock();
    final ManualEventLoop loop = new ManualEventLoop(clock);
    final Map<String, Topic> topics = new HashMap<>(Map.of("a", new Topic(A, 2)));
    long offsetBytesMax = Long.MAX_VALUE;
    int metadataVersion = FeatureLevel.METADATA_LATEST;

    /** Passes whenever a decision's records are added to an entry. */
    Duration timePerWrite = Duration.ZERO;

    Duration commitTime = Duration.ZERO;

    final GroupDecisions decisions;
    final TransactionEnvironment transactions = TransactionEnvironment.of(RETENTION);
    ShardImage image = ShardImage.EMPTY;
    CoordinatorLoop coordinator;
    int entries;
    boolean followed = true;
    private final List<Runnable> held = new ArrayList<>();
    private boolean stalled;
    private long term = 1;

    SimulatedShard() {
        this(null);
    }

    /** With an index that is used instead of {@link #topics}. */
    SimulatedShard(@Nullable Supplier<TopicIndex> index) {
        decisions =
                new GroupDecisions(
                        index == null ? () -> TopicIndex.of(topics) : index,
                        () -> offsetBytesMax,
                        () -> {
                            clock.advance(timePerWrite);
                            return metadataVersion;
                        });
        coordinator = newCoordinator();
        leads();
    }

    private CoordinatorLoop newCoordinator() {
        return new CoordinatorLoop(
                0,
                new CoordinatorPorts(
                        loop,
                        clock,
                        this::append,
                        () -> image,
                        () -> OptionalLong.of(term),
                        () -> followed,
                        decisions,
                        Duration.ofSeconds(2),
                        Optional.of(RETENTION)),
                transactions);
    }

    /** From now on no majority answers, until {@link #answers}. */
    void stalls() {
        stalled = true;
    }

    /** What waits is committed. */
    void answers() {
        stalled = false;
        held.forEach(Runnable::run);
        held.clear();
        loop.runDue();
    }

    private CompletableFuture<AppliedEntry> append(ShardBatch batch) {
        CompletableFuture<AppliedEntry> applied = new CompletableFuture<>();
        Runnable commit = () -> applied.complete(commit(batch));
        if (stalled) {
            held.add(commit);
        } else if (commitTime.isZero()) {
            commit.run();
        } else {
            loop.schedule(commitTime, commit);
        }
        return applied;
    }

    private AppliedEntry commit(ShardBatch batch) {
        boolean ignored = image.ignores(batch, term);
        image = image.after(batch, image.index() + 1, term);
        entries++;
        return new AppliedEntry(image.index(), term, ignored);
    }

    private void leads() {
        coordinator.onLeaderReady(term);
        loop.runDue();
    }

    /** A topic is new, or has grown. */
    void creates(String name, Topic topic) {
        topics.put(name, topic);
        coordinator.topicsChanged(TopicIndex.of(Map.of(name, topic)), Set.of());
        loop.runDue();
    }

    boolean hasTopic(UUID id) {
        return topics.values().stream().anyMatch(topic -> topic.id().equals(id));
    }

    void deletes(String name) {
        coordinator.topicsChanged(
                TopicIndex.EMPTY, Set.of(Objects.requireNonNull(topics.remove(name)).id()));
        loop.runDue();
    }

    /** Another node leads from now on; its coordinator knows what is written, and nobody. */
    void failOver() {
        failOverToLaggingNode();
        coordinator.onTermPublished(term);
        loop.runDue();
    }

    /** The same, but the new coordinator's metadata does not show its term. */
    void failOverToLaggingNode() {
        coordinator.onNotLeader();
        loop.runDue();
        term++;
        coordinator = newCoordinator();
        leads();
    }

    /** Time passes in small steps, as it does for loops that look again and again. */
    void pass(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= 50) {
            clock.advance(Duration.ofMillis(Math.min(50, left)));
            loop.runDue();
        }
    }
}
