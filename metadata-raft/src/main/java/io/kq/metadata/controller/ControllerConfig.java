package io.kq.metadata.controller;

import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.scram.ScramCredential;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Policies of the controller. The first three are cluster settings: they must be the same on every
 * voter.
 *
 * @param topicDefaults {@code num.partitions} and {@code default.replication.factor}
 * @param coordinationShardCount fixed at the cluster's birth
 * @param brokerSession a broker that is not heard for so long is fenced
 * @param preferredLeaderPause how long a preferred leader must have been able to lead before it is
 *     given its leadership back
 * @param idleNoOp without anything to write a record of no effect is written after so long
 * @param commitStall a controller whose batch is not committed for so long answers no heartbeats
 *     and takes no operations: it may have been replaced
 * @param requestTtl repetitions of a request are recognised for at least so long
 * @param requestCountMax and for at most as many requests
 * @param assumedCapacity of a broker that has not reported its own
 * @param uncleanElectionDefault {@code unclean.leader.election.enable} where neither a topic nor
 *     the cluster sets it
 * @param automaticBalancing whether a cluster that this controller bootstraps balances itself
 * @param firstUsers their credentials by name; created if the cluster has never had a user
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

    /** The same with other defaults for new topics. */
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
     * The same for a quorum with this election timeout. A longer one announces pauses, which must
     * not count as a stalled commit.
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

    /** The same with another number of coordination shards. */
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

    /** The same with another capacity for brokers that have not reported theirs. */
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

    /** The same with another session. */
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

    /** The same with another default for {@code unclean.leader.election.enable}. */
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

    /** The same with another choice for a new cluster's balancer. */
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

    /** The same with other first users. */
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
