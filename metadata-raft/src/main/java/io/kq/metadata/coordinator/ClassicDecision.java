package io.kq.metadata.coordinator;

import io.kq.metadata.classic.ClassicProtocol;
import io.kq.metadata.classic.ClassicProtocol.Input;
import io.kq.metadata.classic.ClassicProtocol.Outcome;
import io.kq.metadata.classic.ClassicProtocol.Response;
import io.kq.metadata.classic.ClassicSessions;
import io.kq.metadata.classic.GroupMigration;
import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.classic.MixedGroup;
import io.kq.metadata.classic.MixedGroup.Step;
import io.kq.metadata.classic.SyncRequest;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.record.Capability;
import io.kq.metadata.shard.ClassicRecords;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.GroupRecords;
import io.kq.metadata.shard.GroupSize;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the log records and the responses for one request or timeout of Kafka's classic group
 * protocol. It modifies no state, and each instance is used once.
 *
 * <p>A classic group follows {@link ClassicProtocol}. A mixed group, which is a consumer group
 * (KIP-848 or gRPC) that also serves classic members, follows {@link MixedGroup}. This class
 * selects the rules, converts their result into records, and checks the shard's limits.
 */
final class ClassicDecision {

    private static final Logger LOG = LoggerFactory.getLogger(ClassicDecision.class);

    /**
     * The effects of a decision other than its records.
     *
     * @param sessions the group's new timers and waiting requests, which are not replicated
     * @param afterCommit sends the responses once the records are committed
     */
    record Effect(ClassicSessions sessions, Runnable afterCommit) {}

    private final GroupDecisions decisions;
    private final ShardImage image;
    private final GroupImage stored;
    private final Input input;
    private final long wallMillis;

    /**
     * @param input contains the group as a classic group, which is empty if it is of another type
     */
    ClassicDecision(GroupDecisions decisions, ShardImage image, Input input, long wallMillis) {
        this.decisions = decisions;
        this.image = image;
        this.stored = image.groupOrEmpty(input.group().id());
        this.input = input;
        this.wallMillis = wallMillis;
    }

    private boolean isMixed() {
        return !stored.consumerGroup().isEmpty();
    }

    private MixedGroup mixed() {
        return new MixedGroup(stored.consumerGroup(), decisions.topics());
    }

    Decided<Effect> join(JoinRequest request, boolean mayAddPending, Consumer<JoinResponse> reply) {
        Capability.CLASSIC_GROUPS.require(
                decisions.metadataVersion(), "The classic group protocol");
        return isMixed()
                ? toDecision(mixed().join(input, request, mayAddPending), reply)
                : toDecision(ClassicProtocol.join(input, request, mayAddPending, reply));
    }

    /**
     * Handles SyncGroup.
     *
     * @param onSynced in a mixed group, receives the member whose assignment a successful response
     *     carries
     */
    Decided<Effect> sync(
            SyncRequest request, Consumer<SyncResponse> reply, Consumer<GroupMember> onSynced) {
        if (!isMixed()) {
            return toDecision(ClassicProtocol.sync(input, request, reply));
        }
        SyncResponse response = mixed().sync(request);
        return withoutRecords(() -> {
            if (response.error() == GroupError.NONE) {
                stored.consumerGroup().member(request.member().memberId()).ifPresent(onSynced);
            }
            reply.accept(response);
        });
    }

    Decided<Effect> leave(List<MemberIdentity> members, Consumer<List<GroupError>> reply) {
        return isMixed()
                ? toDecision(mixed().leave(input.sessions(), members), reply)
                : toDecision(ClassicProtocol.leave(input, members, reply));
    }

    Decided<Effect> expire(long dueMillis) {
        return toDecision(ClassicProtocol.expire(input, dueMillis));
    }

    /**
     * Converts a classic group with members into a consumer group, or does nothing if that is not
     * possible. Only a stable group is converted, so no JoinGroup or SyncGroup is left waiting.
     */
    Decided<Effect> upgrade() {
        Optional<ConsumerGroup> upgraded =
                GroupMigration.upgrade(input.group(), decisions.topics());
        if (upgraded.isEmpty()) {
            return withoutRecords(() -> {});
        }
        return new Decided<>(
                GroupRecords.snapshot(upgraded.get(), wallMillis),
                new Effect(
                        ClassicSessions.NONE,
                        () ->
                                LOG.info(
                                        "Converted a classic group to a consumer group group={}",
                                        upgraded.get().id())));
    }

    /**
     * Converts a stable consumer group back into a classic group if all of its members use the
     * classic protocol and have fetched their current assignment. Otherwise it does nothing.
     */
    Decided<Effect> downgrade(Predicate<GroupMember> hasSynced) {
        ConsumerGroup group = stored.consumerGroup();
        if (!canDowngrade(group, hasSynced)) {
            return withoutRecords(() -> {});
        }
        ClassicGroup classic = GroupMigration.downgrade(group, decisions.topics());
        return new Decided<>(
                ClassicRecords.snapshot(classic, wallMillis),
                new Effect(
                        ClassicSessions.recovered(classic, input.nowMillis()),
                        () -> logState(classic)));
    }

    static boolean canDowngrade(ConsumerGroup group, Predicate<GroupMember> hasSynced) {
        return group.members().values().stream()
                        .allMatch(member -> member.info().isClassic() && hasSynced.test(member))
                && group.state() == ConsumerGroup.State.STABLE;
    }

    private Decided<Effect> withoutRecords(Runnable afterCommit) {
        return new Decided<>(List.of(), new Effect(input.sessions(), afterCommit));
    }

    private Decided<Effect> toDecision(Outcome outcome) {
        ClassicGroup before = input.group();
        ClassicGroup after = outcome.group();
        List<ShardRecord> records = ClassicRecords.between(before, after, wallMillis);
        if (!records.isEmpty()) {
            requireRoom(before, after, GroupSize.of(after) > GroupSize.of(before));
        }
        Runnable respond =
                () -> {
                    if (after.state() != before.state()
                            && after.state() != State.COMPLETING_REBALANCE) {
                        logState(after);
                    }
                    outcome.responses().forEach(Response::send);
                };
        return new Decided<>(records, new Effect(outcome.sessions(), respond));
    }

    private <T> Decided<Effect> toDecision(Step<T> step, Consumer<T> reply) {
        ConsumerGroup before = stored.consumerGroup();
        List<ShardRecord> records =
                new ArrayList<>(GroupRecords.between(before, step.group(), wallMillis));
        if (!records.isEmpty()) {
            requireRoom(before, step.group(), GroupSize.of(step.group()) > GroupSize.of(before));
            records.addAll(decisions.knownTopicsUpdate(stored, step.group()));
        }
        return new Decided<>(
                records, new Effect(step.sessions(), () -> reply.accept(step.response())));
    }

    private void requireRoom(Group before, Group after, boolean addsBytes) {
        GroupDecisions.requireRoom(image, after.id());
        if (after.memberCount() > before.memberCount()) {
            decisions.requireMemory(image);
        } else if (after.memberCount() == before.memberCount() && addsBytes) {
            decisions.requireReserve(image);
        }
    }

    private static void logState(ClassicGroup group) {
        LOG.info(
                "Classic group changed state group={} state={} generation={} members={} reason={}",
                group.id(),
                group.state(),
                group.epoch(),
                group.memberCount(),
                group.reason());
    }
}
