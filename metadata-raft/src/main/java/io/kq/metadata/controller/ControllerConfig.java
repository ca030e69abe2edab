package io.kq.metadata.controller;

import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.scram.ScramCredential;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The controller's settings. The first three must be the same on every voter.
 *
 * @param topicDefaults the defaults for new topics, such as {@code num.partitions} and {@code
 *     default.replication.factor}
 * @param coordinationShardCount the number of coordination shards, fixed at cluster bootstrap
 * @param brokerSession the session timeout, after which a silent broker is fenced
 * @param preferredLeaderPause how long a preferred leader must be eligible before it is elected
 *     again
 * @param idleNoOp how long the controller may be idle before it writes a no-op record
 * @param commitStall how long a batch may stay uncommitted before the controller rejects heartbeats
 *     and operations, because it may have been replaced
 * @param requestTtl how long a response is kept, so that a retry of its request is recognized
 * @param requestCountMax the limit on kept responses, beyond which the oldest expire early
 * @param assumedCapacity the capacity of a broker that has not reported its own
 * @param uncleanElectionDefault {@code unclean.leader.election.enable} where neither a topic nor
 *     the cluster sets it
 * @param automaticBalancing whether a cluster that this controller bootstraps balances itself
 * @param firstUsers the credentials, by user name, to create if the cluster has never had a user
 */
public record ControllerConfig(
        TopicDefaults topicDefaults,
        int coordinationShardCount,
        Duration brokerSession,
        Duration preferredLeaderPause,
        Duration idleNoOp,
        Duration commitStall,
        Duration requestTtl,
        int requestCountMax,
        BrokerCapacity assumedCapacity,
        boolean uncleanElectionDefault,
        boolean automaticBalancing,
        Map<String, List<ScramCredential>> firstUsers) {

    private static final int ELECTION_TIMEOUTS_PER_STALL = 4;

    public ControllerConfig {
        firstUsers = SortedCopy.of(firstUsers);
    }

    /** One partition, one replica, one coordination shard, sessions of 3 s. */
    public static final ControllerConfig DEFAULT =
            new ControllerConfig(
                    new TopicDefaults(1, 1),
                    1,
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(2),
                    Duration.ofMinutes(10),
                    10_000,
                    BrokerCapacity.UNLIMITED,
                    false,
                    true,
                    Map.of());

    /** Returns a copy with these defaults for new topics. */
    public ControllerConfig withTopicDefaults(TopicDefaults defaults) {
        return new ControllerConfig(
                defaults,
                coordinationShardCount,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                uncleanElectionDefault,
                automaticBalancing,
                firstUsers);
    }

    /**
     * Returns a copy for a quorum with this election timeout. A long timeout means that pauses are
     * expected, so {@code commitStall} grows with it.
     */
    public ControllerConfig withElectionTimeout(Duration timeout) {
        Duration scaled = timeout.multipliedBy(ELECTION_TIMEOUTS_PER_STALL);
        return new ControllerConfig(
                topicDefaults,
                coordinationShardCount,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                scaled.compareTo(commitStall) > 0 ? scaled : commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                uncleanElectionDefault,
                automaticBalancing,
                firstUsers);
    }

    /** Returns a copy with this number of coordination shards. */
    public ControllerConfig withCoordinationShards(int count) {
        return new ControllerConfig(
                topicDefaults,
                count,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                uncleanElectionDefault,
                automaticBalancing,
                firstUsers);
    }

    /** Returns a copy with this capacity for brokers that have not reported theirs. */
    public ControllerConfig withAssumedCapacity(BrokerCapacity capacity) {
        return new ControllerConfig(
                topicDefaults,
                coordinationShardCount,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                capacity,
                uncleanElectionDefault,
                automaticBalancing,
                firstUsers);
    }

    /** Returns a copy with this broker session timeout. */
    public ControllerConfig withBrokerSession(Duration session) {
        return new ControllerConfig(
                topicDefaults,
                coordinationShardCount,
                session,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                uncleanElectionDefault,
                automaticBalancing,
                firstUsers);
    }

    /** Returns a copy with this default for {@code unclean.leader.election.enable}. */
    public ControllerConfig withUncleanElectionDefault(boolean enabled) {
        return new ControllerConfig(
                topicDefaults,
                coordinationShardCount,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                enabled,
                automaticBalancing,
                firstUsers);
    }

    /** Returns a copy that turns automatic balancing on or off for a new cluster. */
    public ControllerConfig withAutomaticBalancing(boolean enabled) {
        return new ControllerConfig(
                topicDefaults,
                coordinationShardCount,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                uncleanElectionDefault,
                enabled,
                firstUsers);
    }

    /** Returns a copy with these first users. */
    public ControllerConfig withFirstUsers(Map<String, List<ScramCredential>> users) {
        return new ControllerConfig(
                topicDefaults,
                coordinationShardCount,
                brokerSession,
                preferredLeaderPause,
                idleNoOp,
                commitStall,
                requestTtl,
                requestCountMax,
                assumedCapacity,
                uncleanElectionDefault,
                automaticBalancing,
                users);
    }
}
