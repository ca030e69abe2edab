package io.kq.metadata.group;

import io.kq.metadata.streams.StreamsProfile;
import io.kq.protocol.acl.AclClient;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a member says of itself.
 *
 * @param instanceId {@code group.instance.id} of a static member; empty: it is none
 * @param clientId for people
 * @param clientHost where it called from, for people
 * @param subscription what it wants to read
 * @param assignor by which partitions should be shared ({@link io.kq.metadata.assignor.Assignors})
 * @param timeouts after which it is taken for dead
 * @param classicProtocols those of a member that speaks the classic protocol; otherwise none
 * @param aclClient its pattern matches only the topics that this client may describe; empty: all
 * @param streams present for a member of a streams group
 */
public record MemberInfo(
        String instanceId,
        String clientId,
        String clientHost,
        Subscription subscription,
        String assignor,
        Timeouts timeouts,
        List<ClassicMember.Protocol> classicProtocols,
        Optional<AclClient> aclClient,
        Optional<StreamsProfile> streams) {
    public MemberInfo {
        classicProtocols = List.copyOf(classicProtocols);
        aclClient = subscription.topicPattern().isEmpty() ? Optional.empty() : aclClient;
    }

    /** A member whose pattern is not limited by ACLs. */
    public MemberInfo(
            String instanceId,
            String clientId,
            String clientHost,
            Subscription subscription,
            String assignor,
            Timeouts timeouts,
            List<ClassicMember.Protocol> classicProtocols) {
        this(
                instanceId,
                clientId,
                clientHost,
                subscription,
                assignor,
                timeouts,
                classicProtocols,
                Optional.empty(),
                Optional.empty());
    }

    /** A member that does not speak the classic protocol. */
    public MemberInfo(
            String instanceId,
            String clientId,
            String clientHost,
            Subscription subscription,
            String assignor,
            Timeouts timeouts) {
        this(instanceId, clientId, clientHost, subscription, assignor, timeouts, List.of());
    }

    /**
     * What a member wants to read.
     *
     * @param topicNames topics that do not exist yet too
     * @param topicPattern a regular expression (RE2) for whole names of topics; empty: none
     */
    public record Subscription(Set<String> topicNames, String topicPattern) {
        public Subscription {
            topicNames = Collections.unmodifiableSet(new TreeSet<>(topicNames));
        }
    }

    /**
     * A member's patience.
     *
     * @param sessionMillis it has sent nothing for so long
     * @param rebalanceMillis it has not released for so long what it was told to
     */
    public record Timeouts(int sessionMillis, int rebalanceMillis) {}

    /** The same member with that session timeout. */
    public MemberInfo withSessionMillis(int sessionMillis) {
        if (sessionMillis == timeouts.sessionMillis()) {
            return this;
        }
        return new MemberInfo(
                instanceId,
                clientId,
                clientHost,
                subscription,
                assignor,
                new Timeouts(sessionMillis, timeouts.rebalanceMillis()),
                classicProtocols,
                aclClient,
                streams);
    }

    /** The same member with that {@link #aclClient}. */
    public MemberInfo with(Optional<AclClient> client) {
        return new MemberInfo(
                instanceId,
                clientId,
                clientHost,
                subscription,
                assignor,
                timeouts,
                classicProtocols,
                client,
                streams);
    }

    /** The same member with that {@link #streams} profile. */
    public MemberInfo withStreams(Optional<StreamsProfile> profile) {
        return new MemberInfo(
                instanceId,
                clientId,
                clientHost,
                subscription,
                assignor,
                timeouts,
                classicProtocols,
                aclClient,
                profile);
    }

    /** Whether the member speaks the classic protocol, as during a migration. */
    public boolean isClassic() {
        return !classicProtocols.isEmpty();
    }

    public boolean isStatic() {
        return !instanceId.isEmpty();
    }

    /** Whether the same partitions would do for both. */
    boolean wantsTheSameAs(MemberInfo other) {
        return subscription.equals(other.subscription)
                && assignor.equals(other.assignor)
                && isInProcessOf(other);
    }

    /** False only for threads of different instances of a Kafka Streams application. */
    boolean isInProcessOf(MemberInfo other) {
        return streams.map(StreamsProfile::processId)
                .equals(other.streams.map(StreamsProfile::processId));
    }
}
