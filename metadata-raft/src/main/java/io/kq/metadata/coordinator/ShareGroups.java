package io.kq.metadata.coordinator;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareMembership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the heartbeats of the share group members in one coordination shard, and removes members
 * whose sessions expire. The session timers are only in memory, so a new coordinator starts them
 * afresh. Used only on the coordinator's event loop.
 */
final class ShareGroups implements ShardService {
    private static final Logger LOG = LoggerFactory.getLogger(ShareGroups.class);

    /** After this long, the removal of a member that is still there is queued again. */
    private static final long RETRY_MILLIS = 1_000;

    private record Member(String groupId, String id) {}

    private final CoordinatorPorts ports;
    private final OperationQueue queue;

    /** When each session expires. Includes the decisions of the batch in flight. */
    private final Map<Member, Long> expiries = new HashMap<>();

    /**
     * Invariant: each member in {@link #expiries} is checked no later than its expiry, and then
     * every {@link #RETRY_MILLIS} until it is removed.
     */
    private final Deadlines<Member> deadlines = new Deadlines<>();

    /**
     * The origin of the clock that session timers use. Advancing it extends all timers by that
     * much.
     */
    private long originNanos;

    /** Starts a full session timeout for every member in {@code image}. */
    ShareGroups(CoordinatorPorts ports, ShardImage image, OperationQueue queue) {
        this.ports = ports;
        this.queue = queue;
        this.originNanos = ports.clock().nanoTime();
        for (GroupImage known : image.groups().values()) {
            known.ifShare()
                    .ifPresent(group ->
                            group.members()
                                    .forEach((id, member) ->
                                            onActivity(
                                                    new Member(group.id(), id),
                                                    member.profile().sessionMillis())));
        }
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(ports.clock().nanoTime() - originNanos);
    }

    private void onActivity(Member member, int sessionMillis) {
        long expiry = nowMillis() + sessionMillis;
        expiries.put(member, expiry);
        deadlines.checkBy(member, expiry);
    }

    private void forget(Member member) {
        expiries.remove(member);
        deadlines.remove(member);
    }

    /** A heartbeat that changes nothing is answered at once, from committed state. */
    void heartbeat(ShareHeartbeat heartbeat, CompletableFuture<ShareHeartbeatReply> reply) {
        Member member = new Member(heartbeat.groupId(), heartbeat.memberId());
        if (expiries.containsKey(member)) {
            onActivity(member, heartbeat.settings().sessionMillis());
            Optional<ShareGroup> unchanged =
                    ports.committed()
                            .get()
                            .group(heartbeat.groupId())
                            .flatMap(GroupImage::ifShare)
                            .filter(group ->
                                    ShareMembership.isRoutine(
                                            group, heartbeat, ports.decisions().topics()));
            if (unchanged.isPresent()) {
                reply.complete(ShareMembership.reply(unchanged.get(), heartbeat));
                return;
            }
        }
        queue.enqueue(new Heartbeat(member, heartbeat), reply);
    }

    @Override
    public void tick() {
        long now = nowMillis();
        for (Member member : deadlines.takeDue(now)) {
            long expiry = expiries.getOrDefault(member, now);
            deadlines.checkBy(member, expiry > now ? expiry : now + RETRY_MILLIS);
            if (expiry <= now) {
                var _ = queue.run(new Expiry(member, now));
            }
        }
    }

    @Override
    public void extendTimers(long nanos) {
        originNanos += nanos;
    }

    /** A heartbeat that may change its group. */
    private final class Heartbeat implements ShardOperation<ShareHeartbeatReply> {
        private final Member member;
        private final ShareHeartbeat heartbeat;

        Heartbeat(Member member, ShareHeartbeat heartbeat) {
            this.member = member;
            this.heartbeat = heartbeat;
        }

        @Override
        public Decided<ShareHeartbeatReply> decide(ShardImage image, long wallMillis) {
            return new ShareDecisions(ports.decisions()).heartbeat(heartbeat, image, wallMillis);
        }

        @Override
        public void onAccepted(ShareHeartbeatReply reply) {
            if (reply.memberEpoch() == ShareHeartbeat.LEAVE) {
                forget(member);
            } else {
                onActivity(member, heartbeat.settings().sessionMillis());
            }
        }
    }

    /**
     * Removes a member, unless a heartbeat arrived while this operation was queued. Replies whether
     * it did.
     */
    private final class Expiry implements ShardOperation<Boolean> {
        private final Member member;
        private final long dueMillis;

        Expiry(Member member, long dueMillis) {
            this.member = member;
            this.dueMillis = dueMillis;
        }

        @Override
        public Decided<Boolean> decide(ShardImage image, long wallMillis) {
            if (expiries.getOrDefault(member, Long.MAX_VALUE) > dueMillis) {
                return new Decided<>(List.of(), false);
            }
            ShareGroup before = image.shareGroupOrEmpty(member.groupId());
            ShareGroup after = ShareMembership.remove(before, member.id(), "sent no heartbeat");
            return ShareDecisions.decided(before, after, wallMillis, true);
        }

        @Override
        public void onAccepted(Boolean removed) {
            if (removed) {
                forget(member);
            }
        }

        @Override
        public void onCommitted(Boolean removed) {
            if (removed) {
                LOG.info(
                        "Removed a share group member whose session expired group={} member={}",
                        member.groupId(),
                        member.id());
            }
        }
    }
}
