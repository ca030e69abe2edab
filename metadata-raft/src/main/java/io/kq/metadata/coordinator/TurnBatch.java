package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.HandOver;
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
 * What a turn decides: the records of one entry, and the answers that wait for it. Loop thread
 * only, single use.
 *
 * <p>Invariants of a consumer group, checked before its records are written: a change raises its
 * epoch by at most one, and leaves no partition with two owners (G1).
 */
final class TurnBatch {

    /** Less than half of what Raft takes, so that no estimate comes near it. */
    static final long BYTES_MAX = 3 << 19;

    private static final long BYTES_FULL = 1 << 19;

    private final GroupDecisions decisions;
    private final AssignmentPacing pacing;
    private final Clock clock;
    private final long nowMillis;
    private final ShardImage before;
    private ShardImage scratch;
    private final EntryRecords records = new EntryRecords();
    private final List<Runnable> answers = new ArrayList<>();
    private final List<CompletableFuture<?>> waiting = new ArrayList<>();
    private final Map<String, Pending> changes = new LinkedHashMap<>();
    private final List<Postponed> postponed = new ArrayList<>();

    /**
     * How many records {@link #scratch} has; commits, the most frequent, need none but their own.
     */
    private int seen;

    private boolean confirmed;
    private int partialCount;

    /** Whoever waits for a change, and how it is told of the group afterwards. */
    private record Reply(CompletableFuture<?> future, Consumer<ConsumerGroup> done) {}

    /** An operation that this entry had no room for: the next turn is to begin with it. */
    record Postponed(Consumer<TurnBatch> operation, CompletableFuture<?> reply) {}

    /** What happens to one group's members, not decided yet. */
    private static final class Pending {
        private final GroupImage known;
        private final GroupChange change;
        private final List<ShardRecord> besides = new ArrayList<>();
        private final List<Reply> replies = new ArrayList<>();
        private final List<Postponed> words = new ArrayList<>();

        Pending(GroupImage known) {
            this.known = known;
            this.change = new GroupChange(known.consumerGroup());
        }
    }

    TurnBatch(
            ShardImage committed,
            GroupDecisions decisions,
            AssignmentPacing pacing,
            Clock clock,
            long nowMillis) {
        this.clock = clock;
        this.before = committed;
        this.scratch = committed;
        this.decisions = decisions;
        this.pacing = pacing;
        this.nowMillis = nowMillis;
    }

    /** Decides, or adds to what is decided at the end of the turn. */
    <R> void add(ShardOperation<R> operation, CompletableFuture<R> reply) {
        waiting.add(reply);
        if (operation.isPartial()) {
            partialCount++;
        }
        if (operation.standsBeside()) {
            decide(operation, reply);
        } else {
            decideChanges();
            if (!postponed.isEmpty()) {
                // It must not overtake them.
                postponed.add(new Postponed(next -> next.add(operation, reply), reply));
                return;
            }
            catchUp();
            decide(operation, reply);
            // A later commit of this turn must see a member that was fenced, or a deleted group.
            catchUp();
        }
    }

    /** What was decided so far is seen by what is decided from now on. */
    private void catchUp() {
        List<ShardRecord> decided = records.all();
        scratch = scratch.with(decided.subList(seen, decided.size()));
        seen = decided.size();
    }

    /** Also a refusal waits for what was decided before it: it may rest on that. */
    private <R> void decide(ShardOperation<R> operation, CompletableFuture<R> reply) {
        try {
            Decided<R> decided = operation.decide(scratch, nowMillis);
            if (write(decided.records())) {
                confirmed |= decided.confirmed();
                operation.onAccepted(decided.reply());
                answers.add(
                        () -> {
                            operation.onCommitted(decided.reply());
                            reply.complete(decided.reply());
                        });
            } else {
                postponed.add(new Postponed(next -> next.add(operation, reply), reply));
            }
        } catch (RejectedException refusal) {
            answers.add(() -> reply.completeExceptionally(refusal));
        }
    }

    /** An answer about a member rests on the coordinator being one: it waits for an entry. */
    <R> void add(GroupOperation<R> operation, CompletableFuture<R> reply) {
        waiting.add(reply);
        confirmed = true;
        try {
            Pending pending = pending(operation.groupId());
            GroupDecisions.requireRoom(scratch, operation.groupId());
            operation.requireCompatible(pending.known.group());
            if (operation.mayGrow(pending.known.consumerGroup())) {
                decisions.requireMemory(scratch);
            }
            operation.addTo(pending.change);
            pending.besides.addAll(operation.besides(pending.known));
            pending.replies.add(new Reply(reply, after -> answer(operation, after, reply)));
            pending.words.add(new Postponed(next -> next.add(operation, reply), reply));
        } catch (RejectedException refusal) {
            answers.add(() -> reply.completeExceptionally(refusal));
        }
    }

    /** Throws GROUP_NOT_FOUND for a group that cannot become a consumer group. */
    private Pending pending(String groupId) {
        Pending pending = changes.get(groupId);
        if (pending == null) {
            catchUp();
            pending = new Pending(scratch.groupOrEmpty(groupId));
            changes.put(groupId, pending);
        }
        return pending;
    }

    /** What came later in the same turn may have undone it. */
    private static <R> void answer(
            GroupOperation<R> operation, ConsumerGroup after, CompletableFuture<R> reply) {
        try {
            reply.complete(operation.reply(after));
        } catch (RejectedException undone) {
            reply.completeExceptionally(undone);
        }
    }

    /**
     * An entry that is larger than the log takes would end the tenure with all that wait.
     *
     * @return false: nothing was written, the next entry may take it
     * @throws RejectedException MESSAGE_TOO_LARGE, no entry takes it; UPGRADE_NEEDED, an older node
     *     could not read it
     */
    private boolean write(List<ShardRecord> more) {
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

    /** One assignment for all that happened to a group. Groups that find no time are postponed. */
    void decideChanges() {
        if (changes.isEmpty()) {
            return;
        }
        // The initial offset of a new partition must not overwrite a commit of this turn.
        catchUp();
        long endNanos = clock.nanoTime() + BatchTiming.TURN_MAX.toNanos();
        boolean hasTime = true;
        for (Pending pending : changes.values()) {
            if (pending.words.isEmpty()) {
                continue; // All its operations were rejected.
            }
            if (hasTime) {
                decide(pending);
                hasTime = clock.nanoTime() - endNanos < 0;
            } else {
                postponed.addAll(pending.words);
            }
        }
        changes.clear();
    }

    private void decide(Pending pending) {
        try {
            ConsumerGroup after = after(pending.change);
            checkChange(pending.change.before(), after);
            List<ShardRecord> change =
                    new ArrayList<>(
                            GroupRecords.between(pending.known.consumerGroup(), after, nowMillis));
            GroupImage current = scratch.groupOrEmpty(after.id());
            change.addAll(decisions.lookAtTopics(current, pending.change, after));
            change.addAll(pending.besides);
            if (write(change)) {
                pacing.onAccepted(pending.change.before(), after);
                answers.add(() -> pending.replies.forEach(reply -> reply.done().accept(after)));
            } else {
                postponed.addAll(pending.words);
            }
        } catch (RejectedException rejection) {
            answers.add(
                    () ->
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

    /** A delayed assignment must fit an entry: no request would be left to reject if it did not. */
    private ConsumerGroup after(GroupChange change) {
        if (!pacing.delays(change)) {
            return decisions.after(change);
        }
        return change.delayed(decisions.topics(), HandOver.STRICT)
                .filter(group -> ShardRecordSize.boundOfAssignment(group) <= BYTES_MAX)
                .orElseGet(() -> decisions.after(change));
    }

    /**
     * Whether what comes next should go into the next entry: also what is small, where something
     * before it had no room, or a member's later commit would overtake its earlier one.
     */
    boolean isFull() {
        return records.bytes() >= BYTES_FULL || !postponed.isEmpty();
    }

    /** What the next turn is to begin with, in its order. */
    List<Postponed> postponed() {
        return postponed;
    }

    /** Whether there is something to be written, if only the fact that it was asked. */
    boolean needsEntry() {
        return confirmed || !records.isEmpty();
    }

    /** How many of its operations are {@linkplain ShardOperation#isPartial partial}. */
    int partialCount() {
        return partialCount;
    }

    List<ShardRecord> records() {
        return records.all();
    }

    /** It is applied. */
    void answer() {
        answers.forEach(Runnable::run);
    }

    /** Nobody knows whether it will be. */
    void fail(RejectedException why) {
        waiting.forEach(reply -> reply.completeExceptionally(why));
    }

    /** Groups whose members may have to be told something. */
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
