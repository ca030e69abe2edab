package io.kq.metadata.coordinator;

import io.kq.metadata.classic.ClassicProtocol;
import io.kq.metadata.classic.ClassicProtocol.Input;
import io.kq.metadata.classic.ClassicSessions;
import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.classic.MixedGroup;
import io.kq.metadata.classic.SyncRequest;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.coordinator.ClassicDecision.Effect;
import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.RejectedException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Serves Kafka's classic group protocol for one {@link ActiveCoordinator}. It holds the timers and
 * waiting requests, which are not replicated, queues each step of the {@link ClassicProtocol} as a
 * {@link ShardOperation}, and sends the responses after the commit. Loop thread only.
 */
final class ClassicGroups implements ShardService {

    /**
     * The most member ids that a shard may have issued to clients that have not joined with them
     * yet.
     */
    static final int PENDING_MAX = 10_000;

    private final CoordinatorPorts ports;

    /** The sessions of consumer groups, whose members may be classic ones. */
    private final MemberSessions consumers;

    private final BiConsumer<ShardOperation<Effect>, CompletableFuture<Effect>> queue;

    /**
     * The sessions of each group that has members or pending member ids. They already reflect the
     * batch in flight. That is safe, because the coordinator and this map are discarded if the
     * batch fails.
     */
    private final Map<String, ClassicSessions> sessions = new LinkedHashMap<>();

    /** Invariant: each group in {@link #sessions} is checked no later than its first timeout. */
    private final Deadlines<String> deadlines = new Deadlines<>();

    /**
     * Every request that has no response yet, so that all can be failed when the coordinator stops.
     */
    private final Map<Long, CompletableFuture<?>> unanswered = new LinkedHashMap<>();

    private long requestCount;

    /** Groups with a queued expiry. */
    private final Set<String> expiring = new HashSet<>();

    private int pendingCount;

    /**
     * The origin of the clock that session timers use. Advancing it extends all timers by that
     * much.
     */
    private long originNanos;

    ClassicGroups(
            CoordinatorPorts ports,
            ShardImage image,
            MemberSessions consumers,
            BiConsumer<ShardOperation<Effect>, CompletableFuture<Effect>> queue) {
        this.ports = ports;
        this.consumers = consumers;
        this.queue = queue;
        this.originNanos = ports.clock().nanoTime();
        for (GroupImage known : image.groups().values()) {
            if (known.group() instanceof ClassicGroup group) {
                store(group.id(), ClassicSessions.recovered(group, 0));
            }
        }
    }

    @Override
    public boolean needsFastTicks() {
        return !sessions.isEmpty();
    }

    void join(JoinRequest request, CompletableFuture<JoinResponse> reply) {
        recordHeartbeat(committed(request.groupId()), request.member().id());
        submit(
                request.groupId(),
                reply,
                decision -> decision.join(request, pendingCount < PENDING_MAX, reply::complete));
    }

    void sync(SyncRequest request, CompletableFuture<SyncResponse> reply) {
        String groupId = request.groupId();
        var _ = heartbeat(groupId, request.member(), request.generation());
        submit(
                groupId,
                reply,
                decision ->
                        decision.sync(request, reply::complete, member -> synced(groupId, member)));
    }

    void leave(
            String groupId,
            List<MemberIdentity> members,
            CompletableFuture<List<GroupError>> reply) {
        submit(groupId, reply, decision -> decision.leave(members, reply::complete));
    }

    /** Prepares a classic group for the join of a consumer group member, which is queued next. */
    void upgrade(String groupId) {
        if (sessions.containsKey(groupId)) {
            var _ = enqueue(groupId, ClassicDecision::upgrade);
        }
    }

    /**
     * Records a classic member's sync with a consumer group. Queues the downgrade to a classic
     * group once only classic members remain and all have synced.
     */
    private void synced(String groupId, GroupMember member) {
        consumers.of(groupId, member.id()).ifPresent(session -> session.synced(member.version()));
        if (committed(groupId) instanceof ConsumerGroup group
                && ClassicDecision.canDowngrade(group, hasSynced(groupId))) {
            var _ = enqueue(groupId, decision -> decision.downgrade(hasSynced(groupId)));
        }
    }

    private Predicate<GroupMember> hasSynced(String groupId) {
        return member ->
                consumers
                        .of(groupId, member.id())
                        .filter(session -> session.hasSynced(member.version()))
                        .isPresent();
    }

    /**
     * Validates a heartbeat and returns its error code. It restarts the member's session timeout if
     * the code is NONE or REBALANCE_IN_PROGRESS.
     */
    GroupError heartbeat(String groupId, MemberIdentity member, int generation) {
        Group group = committed(groupId);
        GroupError error =
                group.accept(
                        new Group.Visitor<GroupError>() {
                            @Override
                            public GroupError onConsumer(ConsumerGroup mixed) {
                                return new MixedGroup(mixed, ports.decisions().topics())
                                        .checkHeartbeat(member, generation, hasSynced(groupId));
                            }

                            @Override
                            public GroupError onClassic(ClassicGroup classic) {
                                return ClassicProtocol.checkHeartbeat(classic, member, generation);
                            }

                            @Override
                            public GroupError onShare(ShareGroup share) {
                                return GroupError.UNKNOWN_MEMBER_ID;
                            }
                        });
        if (error == GroupError.NONE || error == GroupError.REBALANCE_IN_PROGRESS) {
            recordHeartbeat(group, member.memberId());
        }
        return error;
    }

    private Group committed(String groupId) {
        return ports.committed().get().groupOrEmpty(groupId).group();
    }

    private void recordHeartbeat(Group group, String memberId) {
        consumers
                .of(group.id(), memberId)
                .ifPresent(session -> consumers.onActivity(session, ports.clock().nanoTime()));
        if (group instanceof ClassicGroup classic) {
            classic.member(memberId).ifPresent(member -> recordHeartbeat(group.id(), member));
        }
    }

    private void recordHeartbeat(String groupId, ClassicMember member) {
        long now = nowMillis();
        if (sessions.computeIfPresent(groupId, (id, soft) -> soft.heard(member, now)) != null) {
            deadlines.checkBy(groupId, now + member.timeouts().sessionMillis());
        }
    }

    @Override
    public void extendTimers(long nanos) {
        originNanos += nanos;
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(ports.clock().nanoTime() - originNanos);
    }

    /**
     * Queues an expiry operation for each group with an elapsed timeout. The operation compares
     * timeouts with the time of this tick, and not with the time at which it runs. Otherwise a
     * member could expire while its request waits in the queue behind the operation.
     */
    @Override
    public void tick() {
        long dueMillis = nowMillis();
        for (String groupId : deadlines.takeDue(dueMillis)) {
            sessions.getOrDefault(groupId, ClassicSessions.NONE)
                    .dueMillis()
                    .ifPresent(timerMillis -> check(groupId, timerMillis, dueMillis));
        }
    }

    /**
     * Schedules the group's next check, and queues an expiry if its first timeout has elapsed. The
     * group is checked on every tick until that expiry has succeeded.
     */
    private void check(String groupId, long timerMillis, long dueMillis) {
        if (committed(groupId) instanceof ShareGroup) {
            // A share group took the group id while the classic group had only pending members.
            store(groupId, ClassicSessions.NONE);
            return;
        }
        deadlines.checkBy(groupId, timerMillis);
        if (timerMillis <= dueMillis && expiring.add(groupId)) {
            var _ =
                    enqueue(groupId, decision -> decision.expire(dueMillis))
                            .whenComplete((effect, failure) -> expiring.remove(groupId));
        }
    }

    GroupActivity activity() {
        long now = nowMillis();
        int stalled = 0;
        for (Map.Entry<String, ClassicSessions> one : sessions.entrySet()) {
            if (committed(one.getKey()) instanceof ClassicGroup group
                    && (isStalled(group, one.getValue(), now) || isRebalanceOverdue(group))) {
                stalled++;
            }
        }
        return new GroupActivity(sessions.size(), stalled);
    }

    /**
     * Whether a rebalance has taken too long. It uses the start time in the log, because each
     * failover restarts the session timers.
     */
    private boolean isRebalanceOverdue(ClassicGroup group) {
        long startMillis = ports.committed().get().groupOrEmpty(group.id()).changedAtMillis();
        return !group.members().isEmpty()
                && group.state() != ClassicGroup.State.STABLE
                && GroupActivity.isOverdue(ports.clock().epochMillis() - startMillis);
    }

    private static boolean isStalled(ClassicGroup group, ClassicSessions soft, long nowMillis) {
        for (ClassicMember member : group.members().values()) {
            int sessionMillis = member.timeouts().sessionMillis();
            boolean waits =
                    soft.joining().containsKey(member.id())
                            || soft.syncing().containsKey(member.id());
            long heardMillis =
                    soft.expiries().getOrDefault(member.id(), Long.MAX_VALUE) - sessionMillis;
            if (waits
                    ? GroupActivity.isOverdue(nowMillis - soft.phase().startMillis())
                    : GroupActivity.isSilent(nowMillis - heardMillis, sessionMillis)) {
                return true;
            }
        }
        return false;
    }

    /** How often a group has been checked for timers that have run out. */
    long checkCount() {
        return deadlines.checkCount();
    }

    /** Fails the waiting requests, so that their members look for the next coordinator. */
    @Override
    public void end(RejectedException error) {
        List.copyOf(unanswered.values()).forEach(reply -> reply.completeExceptionally(error));
    }

    private void submit(
            String groupId,
            CompletableFuture<?> reply,
            Function<ClassicDecision, Decided<Effect>> rule) {
        // The caller holds the reply and may cancel it on another thread, so the map is updated by
        // a task of the loop.
        long number = requestCount++;
        unanswered.put(number, reply);
        var unusedRemoval =
                reply.whenComplete(
                        (value, failure) -> ports.loop().submit(() -> unanswered.remove(number)));
        var unusedFailure =
                enqueue(groupId, rule)
                        .whenComplete((effect, failure) -> {
                            if (failure != null) {
                                reply.completeExceptionally(failure);
                            }
                        });
    }

    private CompletableFuture<Effect> enqueue(
            String groupId, Function<ClassicDecision, Decided<Effect>> rule) {
        CompletableFuture<Effect> committed = new CompletableFuture<>();
        queue.accept(new Transition(groupId, rule), committed);
        return committed;
    }

    private void store(String groupId, ClassicSessions next) {
        ClassicSessions previous =
                next.isEmpty() ? sessions.remove(groupId) : sessions.put(groupId, next);
        pendingCount += next.pending().size() - (previous == null ? 0 : previous.pending().size());
        if (next.isEmpty()) {
            deadlines.remove(groupId);
        } else {
            // Let the next tick compute the group's first timeout, so that a burst of joins
            // computes it only once.
            deadlines.checkBy(groupId, 0);
        }
    }

    /** One step of one group. It is decided again if the current log entry has no room for it. */
    private final class Transition implements ShardOperation<Effect> {

        private final String groupId;
        private final Function<ClassicDecision, Decided<Effect>> rule;

        Transition(String groupId, Function<ClassicDecision, Decided<Effect>> rule) {
            this.groupId = groupId;
            this.rule = rule;
        }

        @Override
        public Decided<Effect> decide(ShardImage image, long wallMillis) {
            Input input =
                    new Input(
                            image.groupOrEmpty(groupId).group().asClassic(),
                            sessions.getOrDefault(groupId, ClassicSessions.NONE),
                            nowMillis());
            return rule.apply(new ClassicDecision(ports.decisions(), image, input, wallMillis));
        }

        @Override
        public void onAccepted(Effect effect) {
            store(groupId, effect.sessions());
        }

        @Override
        public void onCommitted(Effect effect) {
            effect.afterCommit().run();
        }
    }
}
