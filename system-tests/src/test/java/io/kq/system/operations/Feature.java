package io.kq.system.operations;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** What a schedule adds to three nodes with producers, consumers and a group on gRPC. */
enum Feature {
    /** The same workload with Kafka's client, in a classic group with eager rebalances. */
    KAFKA_EAGER,
    /** The same with cooperative rebalances. */
    KAFKA_COOPERATIVE,
    /** The same with KIP-848. */
    KAFKA_CONSUMER,
    /** The transactional workload, which also has a compacted topic and one with retention. */
    TRANSACTIONS,
    /** Share groups of both protocols, on the transactional topics. */
    QUEUES,
    TIERS,
    SCHEMAS,
    TLS,
    SASL,
    ACLS,
    QUOTAS,
    /** {@code flush=fsync} for the cluster. */
    FSYNC,
    /** {@code min.insync.replicas=1} for the topics without transactions. */
    MIN_ISR_1,
    /** A further share group with delays, order per key and deadly records, and Q5 to Q7. */
    ORDERED_QUEUE,
    /** An exactly-once Kafka Streams application in a streams group. */
    STREAMS,
    /** Clients of both protocols that log in with tickets. Needs MIT's KDC. */
    KERBEROS,
    /** The cluster backup, to a directory. */
    BACKUP,
    /** The run's directory is the nodes' {@code mirror.config.dir}. */
    MIRROR,
    /** Clients give up on a node sooner than by default. */
    SHORT_TIMEOUTS,
    /** Producers hardly pause, so that many writes are in flight at each fault. */
    FAST_WRITES,
    /** Producers do not pause. That starves the nodes, so L1 and L2 are not judged. */
    SATURATION,
    /** A leader drops a silent follower before the controller suspects either of them. */
    SLOW_FENCING,
    /** The balancer starts soon after a broker has joined. */
    EAGER_BALANCER,
    /**
     * The object store is SeaweedFS. Needs {@code
     * broker-node/features/remote-s3/with-seaweedfs.sh}.
     */
    S3,
    /** After the checks all disks are destroyed, and the cluster is restored from the bucket. */
    TOTAL_LOSS,
    /** The run's distribution only creates the cluster, which is then upgraded to this build. */
    UPGRADED,
    /** Each node has a wall clock of its own. Needs libfaketime. */
    FAKE_CLOCKS,
    /** Nodes reach each other's node ports through proxies. */
    PROXIES,
    /** Packets can be dropped and connections reset. Needs root. */
    FIREWALL,
    /** Each node has an ext4 of its own. Needs root. */
    LOOP_DISKS;

    /** Those that a seed chooses from. The others come with an operation or a named schedule. */
    static Set<Feature> optional() {
        return EnumSet.range(KAFKA_EAGER, MIN_ISR_1);
    }

    boolean needsRoot() {
        return this == FIREWALL || this == LOOP_DISKS;
    }

    Optional<Feature> prerequisite() {
        return switch (this) {
            case QUEUES, ORDERED_QUEUE, BACKUP -> Optional.of(TRANSACTIONS);

            case TOTAL_LOSS -> Optional.of(S3);
            case S3 -> Optional.of(TIERS);
            case ACLS, KERBEROS -> Optional.of(SASL);
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
