package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.GroupRecords;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecordSize;
import io.kq.metadata.shard.TransactionRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Builds one batch: decides operations in order, and collects the records of one log entry and the
 * responses that wait for its commit. Loop thread only, single use.
 *
 * <p>A {@link ShardOperation} is decided when it is added. The {@link GroupOperation}s of a group
 * are collected and decided together, so they cost one epoch and one assignment (rule 3).
 * Operations that do not fit are postponed to the next batch.
 *
 * <p>Invariants of a consumer group, checked before its records are written: a change raises its
 * epoch by at most one, and leaves no partition with two owners (G1).
 */
final class ShardBatchBuilder {

    /** The limit of a batch's estimated size. It leaves a margin below the largest Raft entry. */
    static final long BYTES_MAX = 3 << 19;

    /** A batch of this size takes no further operations from the queue. */
    private static final long BYTES_FULL = 1 << 19;

    private final GroupDecisions decisions;

    /** Enforces the minimum interval between a group's target assignments. */
    private final AssignmentPacing pacing;

    private final Clock clock;
    private final long nowMillis;
    private final ShardImage before;

    /** The committed image plus the first {@link #appliedCount} records of this batch. */
    private ShardImage workingImage;

    private final EntryRecords records = new EntryRecords();
    private final List<Runnable> responses = new ArrayList<>();
    private final List<CompletableFuture<?>> waiting = new ArrayList<>();
    private final Map<String, PendingChange> changes = new LinkedHashMap<>();
    private final List<Postponed> postponed = new ArrayList<>();

    /**
     * How many records {@link #workingImage} includes. Offset commits, the most frequent
     * operations, do not advance it, because they do not depend on each other.
     */
    private int appliedCount;

    /** Whether a response needs a committed entry as proof that this node still leads. */
    private boolean needsConfirmation;

    private int partialCount;

    /** A caller's future, and the callback that completes it from the changed group. */
    private record Reply(CompletableFuture<?> future, Consumer<ConsumerGroup> onChanged) {}

    /** An operation that did not fit this batch. It returns to the head of the queue. */
    record Postponed(Consumer<ShardBatchBuilder> operation, CompletableFuture<?> reply) {}

    /** The membership changes of one group that are collected but not decided yet. */
    private static final class PendingChange {
        private final GroupImage known;
        private final GroupChange change;
        private final List<ShardRecord> additionalRecords = new ArrayList<>();
        private final List<Reply> replies = new ArrayList<>();
        private final List<Postponed> retries = new ArrayList<>();

        PendingChange(GroupImage known) {
            this.known = known;
            this.change = new GroupChange(known.consumerGroup());
        }
    }

    ShardBatchBuilder(
            ShardImage committed,
            GroupDecisions decisions,
            AssignmentPacing pacing,
            Clock clock,
            long nowMillis) {
        this.clock = clock;
        this.before = committed;
        this.workingImage = committed;
        this.decisions = decisions;
        this.pacing = pacing;
        this.nowMillis = nowMillis;
    }

    /**
     * Decides the operation, after the collected membership changes unless it may overtake them.
     */
    <R> void add(ShardOperation<R> operation, CompletableFuture<R> reply) {
        waiting.add(reply);
        if (operation.isPartial()) {
            partialCount++;
        }
        if (operation.mayOvertakeMembershipChanges()) {
            decide(operation, reply);
        } else {
            decideChanges();
            if (!postponed.isEmpty()) {
                // It must not overtake the postponed operations.
                postponed.add(new Postponed(next -> next.add(operation, reply), reply));
                return;
            }
            updateWorkingImage();
            decide(operation, reply);
            // A later commit of this batch must see a member that was fenced, or a deleted group.
            updateWorkingImage();
        }
    }

    /** Applies the new records to {@link #workingImage}, so that later decisions see them. */
    private void updateWorkingImage() {
        List<ShardRecord> decided = records.all();
        workingImage = workingImage.with(decided.subList(appliedCount, decided.size()));
        appliedCount = decided.size();
    }

    /** An error is also sent only after the commit, because it may depend on earlier records. */
    private <R> void decide(ShardOperation<R> operation, CompletableFuture<R> reply) {
        try {
            Decided<R> decided = operation.decide(workingImage, nowMillis);
            if (tryAddRecords(decided.records())) {
                needsConfirmation |= decided.confirmed();
                operation.onAccepted(decided.reply());
                responses.add(() -> {
                    operation.onCommitted(decided.reply());
                    reply.complete(decided.reply());
                });
            } else {
                postponed.add(new Postponed(next -> next.add(operation, reply), reply));
            }
        } catch (RejectedException rejection) {
            responses.add(() -> reply.completeExceptionally(rejection));
        }
    }

    /**
     * Collects a membership change for {@link #decideChanges}. Its response always waits for a log
     * entry, because a deposed coordinator could otherwise respond from stale state.
     */
    <R> void add(GroupOperation<R> operation, CompletableFuture<R> reply) {
        waiting.add(reply);
        needsConfirmation = true;
        try {
            PendingChange pending = pending(operation.groupId());
            GroupDecisions.requireRoom(workingImage, operation.groupId());
            operation.requireCompatible(pending.known.group());
            if (operation.mayGrow(pending.known.consumerGroup())) {
                decisions.requireMemory(workingImage);
            }
            operation.addTo(pending.change);
            pending.additionalRecords.addAll(operation.additionalRecords(pending.known));
            pending.replies.add(new Reply(reply, after -> answer(operation, after, reply)));
            pending.retries.add(new Postponed(next -> next.add(operation, reply), reply));
        } catch (RejectedException rejection) {
            responses.add(() -> reply.completeExceptionally(rejection));
        }
    }

    /** Throws GROUP_NOT_FOUND for a group that cannot become a consumer group. */
    private PendingChange pending(String groupId) {
        PendingChange pending = changes.get(groupId);
        if (pending == null) {
            updateWorkingImage();
            pending = new PendingChange(workingImage.groupOrEmpty(groupId));
            changes.put(groupId, pending);
        }
        return pending;
    }

    /**
     * Sends the operation's response. That is an error if a later operation of the same batch has
     * undone this one.
     */
    private static <R> void answer(
            GroupOperation<R> operation, ConsumerGroup after, CompletableFuture<R> reply) {
        try {
            reply.complete(operation.reply(after));
        } catch (RejectedException undone) {
            reply.completeExceptionally(undone);
        }
    }

    /**
     * Adds records if they fit. The log would reject an oversized entry, which would restart the
     * coordinator and fail every waiting operation.
     *
     * @return false if nothing was added, and the operation must be postponed
     * @throws RejectedException MESSAGE_TOO_LARGE if the records do not fit an empty batch;
     *     UPGRADE_NEEDED if an older node could not read them
     */
    private boolean tryAddRecords(List<ShardRecord> more) {
        int version = decisions.metadataVersion();
        more.forEach(record -> FeatureLevel.require(record.readableFrom(), version, "This group"));
        long size = ShardRecordSize.bound(more);
        if (records.bytes() + size > BYTES_MAX) {
            if (!records.isEmpty()) {
                return false;
            }
            throw new RejectedException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the change needs "
                            + size
                            + " bytes in the coordination log; the maximum is "
                            + BYTES_MAX);
        }
        more.forEach(records::add);
        return true;
    }

    /**
     * Decides the collected membership changes, with one assignment per group. Once the time limit
     * is reached, the remaining groups are postponed.
     */
    void decideChanges() {
        if (changes.isEmpty()) {
            return;
        }
        // The initial offset of a new partition must not overwrite a commit of this batch.
        updateWorkingImage();
        long endNanos = clock.nanoTime() + BatchTiming.TURN_MAX.toNanos();
        boolean hasTime = true;
        for (PendingChange pending : changes.values()) {
            if (pending.retries.isEmpty()) {
                continue; // All its operations were rejected.
            }
            if (hasTime) {
                decide(pending);
                hasTime = clock.nanoTime() - endNanos < 0;
            } else {
                postponed.addAll(pending.retries);
            }
        }
        changes.clear();
    }

    private void decide(PendingChange pending) {
        try {
            ConsumerGroup after = after(pending.change);
            checkChange(pending.change.before(), after);
            List<ShardRecord> change =
                    new ArrayList<>(
                            GroupRecords.between(pending.known.consumerGroup(), after, nowMillis));
            GroupImage current = workingImage.groupOrEmpty(after.id());
            change.addAll(decisions.knownTopicsUpdate(current, pending.change, after));
            change.addAll(pending.additionalRecords);
            if (tryAddRecords(change)) {
                pacing.onAccepted(pending.change, after);
                responses.add(
                        () -> pending.replies.forEach(reply -> reply.onChanged().accept(after)));
            } else {
                postponed.addAll(pending.retries);
            }
        } catch (RejectedException rejection) {
            responses.add(() ->
                    pending.replies.forEach(
                            reply -> reply.future().completeExceptionally(rejection)));
        }
    }

    private static void checkChange(ConsumerGroup old, ConsumerGroup next) {
        Invariant.check(
                next.epoch() == old.epoch() || next.epoch() == old.epoch() + 1,
                "the group epoch would move from %d to %d in %s",
                old.epoch(),
                next.epoch(),
                next.id());
        Set<TopicIdPartition> owned = new HashSet<>();
        Consumer<TopicIdPartition> claim =
                partition ->
                        Invariant.check(
                                owned.add(partition),
                                "two members would own %s in %s",
                                partition,
                                next.id());
        for (GroupMember member : next.members().values()) {
            member.assigned().keySet().forEach(claim);
            member.revoking().keySet().forEach(claim);
        }
    }

    /**
     * Returns the group after the change, with its assignment delayed if {@link AssignmentPacing}
     * asks for that. An assignment that might not fit a log entry is computed at once, because
     * later there would be no request to fail with the error.
     */
    private ConsumerGroup after(GroupChange change) {
        if (!pacing.delays(change)) {
            return decisions.after(change);
        }
        return change.delayed(decisions.topics())
                .filter(group -> ShardRecordSize.boundOfAssignment(group) <= BYTES_MAX)
                .orElseGet(() -> decisions.after(change));
    }

    /**
     * Whether further operations must wait for the next batch. After one is postponed, even small
     * ones must wait, or a member's later commit could overtake its earlier one (rule 15).
     */
    boolean isFull() {
        return records.bytes() >= BYTES_FULL || !postponed.isEmpty();
    }

    /** The operations that the next batch must start with, in order. */
    List<Postponed> postponed() {
        return postponed;
    }

    /** Whether the batch needs a log entry, either for its records or as proof of leadership. */
    boolean needsEntry() {
        return needsConfirmation || !records.isEmpty();
    }

    /** How many of its operations are {@linkplain ShardOperation#isPartial partial}. */
    int partialCount() {
        return partialCount;
    }

    List<ShardRecord> records() {
        return records.all();
    }

    /** Sends the responses. Called once the entry is applied, or at once if none is needed. */
    void answer() {
        responses.forEach(Runnable::run);
    }

    /** Fails every operation of the batch, whose outcome is unknown. */
    void fail(RejectedException error) {
        waiting.forEach(reply -> reply.completeExceptionally(error));
    }

    /** The groups whose members may need a new assignment or have to be fenced. */
    Set<String> changedGroups() {
        Set<String> changed = new LinkedHashSet<>();
        for (ShardRecord record : records.all()) {
            if (concernsMembers(record)) {
                changed.add(record.groupId());
            }
        }
        return changed;
    }

    private boolean concernsMembers(ShardRecord record) {
        if (record instanceof ShardRecord.OffsetsCommitted) {
            // A commit supersedes pending offsets, for which a member may be waiting.
            return !before.groupOrEmpty(record.groupId()).pending().isEmpty();
        }
        return !(record instanceof ShardRecord.PendingOffsetsAdded
                || record instanceof TransactionRecord);
    }
}
