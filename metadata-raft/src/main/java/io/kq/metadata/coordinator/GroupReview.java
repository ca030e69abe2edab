package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.TopicSweep.Concerned;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.SubscribedTopics;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.sharegroup.ShareOffsetRules;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Brings groups up to date with the topics, a few in each batch, so that the requests of clients
 * are decided in between. Soft state of one coordinator term; loop thread only.
 */
final class GroupReview {

    /** Each change may cost an assignment, ahead of the requests that arrive later. */
    private static final int CHANGES_PER_STEP_MAX = 256;

    private final CoordinatorPorts ports;
    private final Consumer<ActiveCoordinator.Waiting> queue;

    /** By group, oldest first. */
    private final Map<String, Concerned> due = new LinkedHashMap<>();

    /** The groups whose patterns were still being matched. */
    private final Map<String, Concerned> deferred = new LinkedHashMap<>();

    private boolean stepQueued;

    GroupReview(CoordinatorPorts ports, Consumer<ActiveCoordinator.Waiting> queue) {
        this.ports = ports;
        this.queue = queue;
    }

    /** Adds groups, and starts to review them in this batch. */
    void add(List<Concerned> groups, ShardBatchBuilder batch) {
        groups.forEach(group -> due.merge(group.groupId(), group, Concerned::and));
        step(batch);
    }

    /** Retries the deferred groups. */
    void tick() {
        deferred.forEach((id, group) -> due.merge(id, group, Concerned::and));
        deferred.clear();
        queueStep();
    }

    private void step(ShardBatchBuilder batch) {
        long endNanos = ports.clock().nanoTime() + BatchTiming.TURN_MIN.toNanos();
        int changes = 0;
        while (!due.isEmpty()
                && changes < CHANGES_PER_STEP_MAX
                && ports.clock().nanoTime() - endNanos < 0) {
            Concerned group = due.values().iterator().next();
            due.remove(group.groupId());
            try {
                if (group.certain() || isBehind(group.groupId())) {
                    change(group, batch);
                    changes++;
                }
            } catch (RejectedException stillMatching) {
                defer(group);
            }
        }
    }

    private boolean isBehind(String groupId) {
        GroupImage known = ports.committed().get().groupOrEmpty(groupId);
        ConsumerGroup group = known.ifConsumer().orElseGet(() -> ConsumerGroup.empty(groupId));
        TopicIndex topics = ports.decisions().topics();
        return known.topics().isBehind(topics)
                || group.hasStaleProblem(topics)
                || known.ifShare()
                        .filter(share -> ShareOffsetRules.isBehind(share, topics))
                        .isPresent()
                || (!group.isEmpty()
                        && !new SubscribedTopics(topics).of(group).equals(group.partitionCounts()));
    }

    private void change(Concerned group, ShardBatchBuilder batch) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        var unused =
                changed.whenComplete(
                        (done, failure) -> {
                            if (failure instanceof RejectedException rejection
                                    && rejection.code() == ErrorCode.NOT_READY) {
                                defer(group);
                            }
                        });
        if (ports.committed().get().groupOrEmpty(group.groupId()).ifShare().isPresent()) {
            batch.add(ShareDecisions.topicsDeleted(group.groupId(), group.gone()), changed);
            // If the shard is full, the next sweep tries again.
            batch.add(
                    new ShareDecisions(ports.decisions()).topicsGrown(group.groupId()),
                    new CompletableFuture<>());
        } else {
            batch.add(ports.decisions().topicsChanged(group.groupId(), group.gone()), changed);
        }
    }

    private void defer(Concerned group) {
        deferred.merge(group.groupId(), group, Concerned::and);
    }

    /**
     * Called after each batch is decided. A step that the queue rejects is queued again by the next
     * tick.
     */
    void queueStep() {
        if (stepQueued || due.isEmpty()) {
            return;
        }
        stepQueued = true;
        CompletableFuture<Void> rejected = new CompletableFuture<>();
        var unused = rejected.whenComplete((nothing, failure) -> stepQueued = false);
        queue.accept(
                new ActiveCoordinator.Waiting(
                        batch -> {
                            stepQueued = false;
                            step(batch);
                        },
                        rejected));
    }
}
