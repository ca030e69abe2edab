package io.kq.metadata.raft;

import io.kq.metadata.record.VoterSet.Voter;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The Raft settings of one voter.
 *
 * @param voters all voters at cluster bootstrap, including this one and any whose name does not
 *     resolve. Empty if this node joins an existing quorum, whose leader sends the voter set. Once
 *     the log has a configuration, that one applies
 * @param directory the only location of the Raft logs and snapshots
 * @param bindHost must not be empty, because Ratis would then bind every interface
 * @param electionTimeoutMin a follower starts an election if it hears no leader for a random time
 *     between this and {@code electionTimeoutMax}
 * @param snapshotThreshold the number of applied entries after which a snapshot is due at the
 *     latest
 * @param shardCount the coordination shards that share the heap with the metadata group
 * @param heapBytes the heap of this process, which determines segment sizes and snapshot intervals
 * @param tls the credentials for mutual TLS between voters; empty for unauthenticated plaintext
 */
public record RaftConfig(
        List<Voter> voters,
        Path directory,
        String bindHost,
        int bindPort,
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        int snapshotThreshold,
        int shardCount,
        long heapBytes,
        Optional<TlsCredentials> tls) {

    public RaftConfig {
        voters = List.copyOf(voters);
        if (bindHost.isEmpty()) {
            throw new IllegalArgumentException("the Raft port needs a host to bind");
        }
        if (electionTimeoutMin.compareTo(electionTimeoutMax) >= 0) {
            throw new IllegalArgumentException(
                    "election timeouts must differ: min="
                            + electionTimeoutMin
                            + " max="
                            + electionTimeoutMax);
        }
    }

    /** The defaults: election timeouts of 0.5 to 1 s, and a snapshot every 50,000 entries. */
    public static RaftConfig of(List<Voter> voters, Path directory, String bindHost, int bindPort) {
        return new RaftConfig(
                voters,
                directory,
                bindHost,
                bindPort,
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                50_000,
                1,
                MemoryPlan.PROCESS.heapBytes(),
                Optional.empty());
    }

    /** A copy whose election timeout lies between {@code timeout} and twice that. */
    public RaftConfig withElectionTimeout(Duration timeout) {
        return new RaftConfig(
                voters,
                directory,
                bindHost,
                bindPort,
                timeout,
                timeout.multipliedBy(2),
                snapshotThreshold,
                shardCount,
                heapBytes,
                tls);
    }

    /** A copy for a heap of this size and this many coordination shards. */
    public RaftConfig withMemory(long heap, int shards) {
        return new RaftConfig(
                voters,
                directory,
                bindHost,
                bindPort,
                electionTimeoutMin,
                electionTimeoutMax,
                snapshotThreshold,
                shards,
                heap,
                tls);
    }

    /**
     * Divides the heap among the Raft groups. The disk may have more groups than configured,
     * because the shard count takes effect only at cluster bootstrap.
     */
    RaftLogBudget budget(int groupsOnDisk) {
        return RaftLogBudget.of(
                heapBytes, Math.max(1 + shardCount, groupsOnDisk), snapshotThreshold);
    }

    /** A copy that uses mutual TLS between voters if credentials are present. */
    public RaftConfig withTls(Optional<TlsCredentials> credentials) {
        return new RaftConfig(
                voters,
                directory,
                bindHost,
                bindPort,
                electionTimeoutMin,
                electionTimeoutMax,
                snapshotThreshold,
                shardCount,
                heapBytes,
                credentials);
    }
}
