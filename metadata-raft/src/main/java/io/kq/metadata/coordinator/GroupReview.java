package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.TopicSweep.AffectedGroup;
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
 * Updates groups after topics or ACLs have changed. Each batch reviews only a limited number of
 * groups, so that client requests are served in between. Its state is not replicated, and ends with
 * the coordinator. Loop thread only.
 */
final class GroupReview {

    /**
     * Limits the groups changed in one step, because each may need an assignment, which delays the
     * requests that arrive later.
     */
    private static final int CHANGES_PER_STEP_MAX = 256;

    private final CoordinatorPorts ports;
    private final Consumer<ActiveCoordinator.Waiting> queue;

    /** The groups that await a review, by id, oldest first. */
    private final Map<String, AffectedGroup> due = new LinkedHashMap<>();

    /**
     * The groups whose review is retried on the next tick, because their topic patterns were still
     * being matched.
     */
    private final Map<String, AffectedGroup> deferred = new LinkedHashMap<>();

    private boolean stepQueued;

    GroupReview(CoordinatorPorts ports, Consumer<ActiveCoordinator.Waiting> queue) {
        this.ports = ports;
        this.queue = queue;
    }

    /** Adds groups, and starts to review them in this batch. */
    void add(List<AffectedGroup> groups, ShardBatchBuilder batch) {
        groups.forEach(group -> due.merge(group.groupId(), group, AffectedGroup::and));
        step(batch);
    }

    /** Retries the deferred groups. */
    void tick() {
        deferred.forEach((id, group) -> due.merge(id, group, AffectedGroup::and));
        deferred.clear();
        queueStep();
    }

    private void step(ShardBatchBuilder batch) {
        long endNanos = ports.clock().nanoTime() + BatchTiming.TURN_MIN.toNanos();
        int changes = 0;
        while (!due.isEmpty()
                && changes < CHANGES_PER_STEP_MAX
                && ports.clock().nanoTime() - endNanos < 0) {
            AffectedGroup group = due.values().iterator().next();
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

    private void change(AffectedGroup group, ShardBatchBuilder batch) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        var _ =
                changed.whenComplete((done, failure) -> {
                    if (failure instanceof RejectedException rejection
                            && rejection.code() == ErrorCode.NOT_READY) {
                        defer(group);
                    }
                });
        if (ports.committed().get().groupOrEmpty(group.groupId()).ifShare().isPresent()) {
            batch.add(ShareDecisions.topicsDeleted(group.groupId(), group.gone()), changed);
            // If the shard is full this fails, and the next periodic review tries again.
            batch.add(
                    new ShareDecisions(ports.decisions()).topicsGrown(group.groupId()),
                    new CompletableFuture<>());
        } else {
            batch.add(ports.decisions().topicsChanged(group.groupId(), group.gone()), changed);
        }
    }

    private void defer(AffectedGroup group) {
        deferred.merge(group.groupId(), group, AffectedGroup::and);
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
        var _ = rejected.whenComplete((nothing, failure) -> stepQueued = false);
        queue.accept(
                new ActiveCoordinator.Waiting(
                        batch -> {
                            stepQueued = false;
                            step(batch);
                        },
                        rejected));
    }
}
