package io.kq.metadata.heartbeat;

import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupOperation;
import io.kq.metadata.coordinator.Membership;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The polling members of the groups that this node coordinates. All of it is soft state: after a
 * failover, a member's first heartbeat restores its entry from the shard. Any thread.
 */
public final class PollingMembers {

    /** A member id or an instance id within a group. */
    private record Key(String groupId, String id) {}

    private final Predicate<UUID> topicExists;

    /** Guarded by this. */
    private final Map<Key, PollingMember> byMemberId = new HashMap<>();

    /** The static members. Guarded by this. */
    private final Map<Key, PollingMember> byInstanceId = new HashMap<>();

    /**
     * @param topicExists tests a topic id against this node's metadata; quick, any thread
     */
    public PollingMembers(Predicate<UUID> topicExists) {
        this.topicExists = topicExists;
    }

    /**
     * Applies a heartbeat at the coordinator of its group.
     *
     * @param timing that of the group; a member adopts a change with its next heartbeat
     * @return fails with UNKNOWN_MEMBER or FENCED_MEMBER_EPOCH if the member must rejoin, with an
     *     error that has {@link HeartbeatErrors#INSTANCE_ID} if two processes use one instance id,
     *     and otherwise like {@link CoordinatorLoop#submit(ShardOperation)}
     */
    public CompletableFuture<HeartbeatReply> heartbeat(
            CoordinatorLoop coordinator, MemberHeartbeat received, MemberTiming timing) {
        MemberHeartbeat heartbeat = received.allowingFor(timing.intervalMillisMax());
        if (heartbeat.epoch() == MemberHeartbeat.LEAVE) {
            return leave(coordinator, heartbeat);
        }
        CompletableFuture<PollingMember> member =
                heartbeat.epoch() == MemberHeartbeat.JOIN
                        ? join(coordinator, heartbeat, timing)
                        : find(coordinator, heartbeat, timing);
        return member.thenCompose(found -> found.heartbeat(heartbeat, timing));
    }

    private CompletableFuture<HeartbeatReply> leave(
            CoordinatorLoop coordinator, MemberHeartbeat heartbeat) {
        String memberId = heartbeat.memberId();
        PollingMember leaving = get(heartbeat);
        CompletableFuture<?> isMember =
                leaving == null
                        ? read(coordinator, heartbeat).thenApply(group -> sender(group, heartbeat))
                        : CompletableFuture.completedFuture(leaving);
        GroupOperation<Boolean> leave =
                coordinator.decisions().leave(heartbeat.groupId(), Set.of(memberId), "left");
        return isMember.thenCompose(member -> coordinator.submit(leave))
                .thenApply(left -> {
                    // The coordinator fences it after this reply, which the member's next
                    // request could overtake.
                    if (leaving != null) {
                        remove(leaving);
                    }
                    return new HeartbeatReply(memberId, MemberHeartbeat.LEAVE, 0, Optional.empty());
                });
    }

    private synchronized CompletableFuture<PollingMember> join(
            CoordinatorLoop coordinator, MemberHeartbeat heartbeat, MemberTiming timing) {
        PollingMember holder =
                byInstanceId.get(new Key(heartbeat.groupId(), heartbeat.instanceId()));
        if (holder != null
                && !holder.identity().memberId().equals(heartbeat.memberId())
                && !holder.isStopped()) {
            return CompletableFuture.failedFuture(
                    HeartbeatErrors.instanceInUse(
                            heartbeat.instanceId(), holder.identity().memberId()));
        }
        return CompletableFuture.completedFuture(
                attach(
                        coordinator,
                        heartbeat,
                        false,
                        heartbeat.joiningInfo(timing.sessionMillis()),
                        timing));
    }

    private CompletableFuture<PollingMember> find(
            CoordinatorLoop coordinator, MemberHeartbeat heartbeat, MemberTiming timing) {
        PollingMember known = get(heartbeat);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        return read(coordinator, heartbeat)
                .thenApply(group -> resume(coordinator, heartbeat, group, timing));
    }

    private static CompletableFuture<ConsumerGroup> read(
            CoordinatorLoop coordinator, MemberHeartbeat heartbeat) {
        return coordinator.submit(
                ShardOperation.read(
                        image -> image.groupOrEmpty(heartbeat.groupId()).consumerGroup()));
    }

    private static GroupMember sender(ConsumerGroup group, MemberHeartbeat heartbeat) {
        return group.member(heartbeat.memberId())
                .filter(member -> heartbeat.fitsInstanceOf(member.info()))
                .orElseThrow(() -> HeartbeatErrors.notAMember(group, heartbeat));
    }

    private synchronized @Nullable PollingMember get(MemberHeartbeat heartbeat) {
        PollingMember member = byMemberId.get(new Key(heartbeat.groupId(), heartbeat.memberId()));
        return member != null && heartbeat.fitsInstanceOf(member.identity().info()) ? member : null;
    }

    private synchronized PollingMember resume(
            CoordinatorLoop coordinator,
            MemberHeartbeat heartbeat,
            ConsumerGroup group,
            MemberTiming timing) {
        PollingMember resumedMeanwhile = get(heartbeat);
        if (resumedMeanwhile != null) {
            return resumedMeanwhile;
        }
        return attach(coordinator, heartbeat, true, sender(group, heartbeat).info(), timing);
    }

    private PollingMember attach(
            CoordinatorLoop coordinator,
            MemberHeartbeat heartbeat,
            boolean known,
            MemberInfo info,
            MemberTiming timing) {
        String groupId = heartbeat.groupId();
        PollingMember member =
                new PollingMember(
                        coordinator,
                        new Membership(
                                groupId,
                                heartbeat.memberId(),
                                known,
                                info,
                                timing.resetsOffsets(),
                                heartbeat.client().streams().flatMap(StreamsClient::join)),
                        // A member can report a task whose topics are gone.
                        info.streams().isPresent() ? claim -> true : topicExists,
                        this::remove);
        byMemberId.put(new Key(groupId, heartbeat.memberId()), member);
        if (info.isStatic()) {
            byInstanceId.put(new Key(groupId, info.instanceId()), member);
        }
        member.attach(timing);
        return member;
    }

    /** Leaves a successor under the same id in place. */
    private synchronized void remove(PollingMember member) {
        Membership identity = member.identity();
        byMemberId.remove(new Key(identity.groupId(), identity.memberId()), member);
        byInstanceId.remove(new Key(identity.groupId(), identity.info().instanceId()), member);
    }

    /**
     * The epoch in which to judge a member's commit. Kafka advances a member's epoch only in its
     * own heartbeats, so the last one that it was sent counts as the current one.
     */
    public int effectiveEpoch(String groupId, String memberId, int epoch) {
        PollingMember member;
        synchronized (this) {
            member = byMemberId.get(new Key(groupId, memberId));
        }
        return member == null ? epoch : member.effectiveEpoch(epoch);
    }

    /** The number of members that have an entry. */
    public synchronized int size() {
        return byMemberId.size();
    }
}
