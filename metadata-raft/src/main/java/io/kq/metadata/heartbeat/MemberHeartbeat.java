package io.kq.metadata.heartbeat;

import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclClient;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * One heartbeat of a polling member.
 *
 * @param epoch the last member epoch that the member received, or {@link #JOIN}, {@link #LEAVE} or
 *     {@link #LEAVE_STATIC}
 * @param instanceId empty for a dynamic member; a static member may omit it after joining
 * @param owned the partitions that the member consumes; empty if unchanged since its last heartbeat
 */
public record MemberHeartbeat(
        String groupId,
        String memberId,
        int epoch,
        String instanceId,
        Client client,
        Changes changes,
        Optional<Set<TopicIdPartition>> owned) {

    /** The member joins, or rejoins after it gave up all its partitions. */
    public static final int JOIN = 0;

    /** The member leaves for good. */
    public static final int LEAVE = -1;

    /** A static member stops, and keeps its partitions until its session expires. */
    public static final int LEAVE_STATIC = -2;

    /**
     * The sender, as shown when the group is described.
     *
     * @param acls see {@link MemberInfo#aclClient}
     * @param streams present if it speaks the streams protocol
     */
    public record Client(
            String id, String host, Optional<AclClient> acls, Optional<StreamsClient> streams) {

        public Client(String id, String host, Optional<AclClient> acls) {
            this(id, host, acls, Optional.empty());
        }

        public Client(String id, String host) {
            this(id, host, Optional.empty());
        }
    }

    /** The member's settings. Each is empty if it is unchanged since the last heartbeat. */
    public record Changes(
            Optional<Set<String>> topicNames,
            Optional<String> topicPattern,
            Optional<String> assignor,
            OptionalInt rebalanceTimeoutMillis) {

        public static final Changes NONE =
                new Changes(
                        Optional.empty(), Optional.empty(), Optional.empty(), OptionalInt.empty());
    }

    /** The same heartbeat from a member with that id. */
    public MemberHeartbeat withMemberId(String id) {
        return new MemberHeartbeat(groupId, id, epoch, instanceId, client, changes, owned);
    }

    /** The same heartbeat from a client with these {@link Client#acls}. */
    public MemberHeartbeat withAclClient(Optional<AclClient> acls) {
        return new MemberHeartbeat(
                groupId,
                memberId,
                epoch,
                instanceId,
                new Client(client.id(), client.host(), acls, client.streams()),
                changes,
                owned);
    }

    /**
     * The same heartbeat without what Kafka does not validate, so that clients leave any value in
     * it: the settings of a member that leaves, and a later rebalance timeout below 1. In a join, a
     * timeout of 0 counts as 1.
     */
    public MemberHeartbeat withoutUnusedFields() {
        Changes used = changes;
        int timeoutMillis = changes.rebalanceTimeoutMillis().orElse(1);
        if (epoch == LEAVE || epoch == LEAVE_STATIC) {
            used = Changes.NONE;
        } else if (epoch == JOIN ? timeoutMillis == 0 : timeoutMillis <= 0) {
            used =
                    new Changes(
                            changes.topicNames(),
                            changes.topicPattern(),
                            changes.assignor(),
                            epoch == JOIN ? OptionalInt.of(1) : OptionalInt.empty());
        }
        return new MemberHeartbeat(groupId, memberId, epoch, instanceId, client, used, owned);
    }

    /** The same heartbeat with that subscription; empty if it is unchanged. */
    public MemberHeartbeat withTopicNames(Optional<Set<String>> names) {
        Changes next =
                new Changes(
                        names,
                        changes.topicPattern(),
                        changes.assignor(),
                        changes.rebalanceTimeoutMillis());
        return new MemberHeartbeat(groupId, memberId, epoch, instanceId, client, next, owned);
    }

    /**
     * Extends the rebalance timeout. The coordinator counts it from its decision to revoke, of
     * which the member hears up to one heartbeat interval later.
     */
    MemberHeartbeat allowingFor(int intervalMillis) {
        if (changes.rebalanceTimeoutMillis().isEmpty()) {
            return this;
        }
        long extended = (long) changes.rebalanceTimeoutMillis().getAsInt() + intervalMillis;
        Changes next =
                new Changes(
                        changes.topicNames(),
                        changes.topicPattern(),
                        changes.assignor(),
                        OptionalInt.of((int) Math.min(extended, Integer.MAX_VALUE)));
        return new MemberHeartbeat(groupId, memberId, epoch, instanceId, client, next, owned);
    }

    /** Whether it has all fields, as after an error. Its response then has the assignment. */
    boolean isFull() {
        return changes.rebalanceTimeoutMillis().isPresent()
                && (changes.topicNames().isPresent() || changes.topicPattern().isPresent())
                && owned.isPresent();
    }

    /** Whether it has that member's instance id, or none. */
    boolean fitsInstanceOf(MemberInfo member) {
        return instanceId.isEmpty() || instanceId.equals(member.instanceId());
    }

    /** The settings of a new member. One that names no assignor does not vote for any. */
    MemberInfo joiningInfo(int sessionTimeoutMillis) {
        return applyTo(
                new MemberInfo(
                        instanceId,
                        client.id(),
                        client.host(),
                        new Subscription(Set.of(), ""),
                        "",
                        new Timeouts(sessionTimeoutMillis, sessionTimeoutMillis)));
    }

    /** The member's settings after this heartbeat. */
    MemberInfo applyTo(MemberInfo known) {
        return withChanges(known)
                .withStreams(client.streams().flatMap(one -> one.applyTo(known.streams())));
    }

    private MemberInfo withChanges(MemberInfo known) {
        if (changes.equals(Changes.NONE)) {
            return known.with(client.acls());
        }
        return new MemberInfo(
                        known.instanceId(),
                        client.id(),
                        client.host(),
                        new Subscription(
                                changes.topicNames().orElse(known.subscription().topicNames()),
                                changes.topicPattern().orElse(known.subscription().topicPattern())),
                        changes.assignor().orElse(known.assignor()),
                        new Timeouts(
                                known.timeouts().sessionMillis(),
                                changes.rebalanceTimeoutMillis()
                                        .orElse(known.timeouts().rebalanceMillis())))
                .with(client.acls());
    }
}
