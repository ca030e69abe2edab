package io.kq.metadata.raft;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Every setting of Ratis that kq does not leave at its default, and why. */
final class RaftSettings {

    /** The largest payload of an entry. */
    static final int CONTENT_BYTES_MAX = 2 << 20;

    /**
     * The largest entry with Ratis' framing. It is kept small, because each group has such a
     * buffer.
     */
    static final SizeInBytes ENTRY_MAX = SizeInBytes.valueOf(CONTENT_BYTES_MAX + (64 << 10));

    /**
     * The free disk space that a voter needs to start. It is below the smallest default reserve
     * that partition logs leave free, so that a disk full of records does not keep a voter down.
     */
    static final SizeInBytes FREE_SPACE_MIN = SizeInBytes.valueOf("8MB");

    static final int SNAPSHOTS_RETAINED = 2;

    /** The most unacknowledged append requests to one follower of one group. */
    static final int APPENDS_IN_FLIGHT_MAX = 8;

    /** A longer JVM pause closes the server, and with it the process. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    private RaftSettings() {}

    static RaftProperties of(RaftConfig config, RaftLogBudget budget) {
        RaftProperties properties = new RaftProperties();
        rpc(properties, config);
        log(properties, budget);
        snapshots(properties);
        grpc(properties, config);
        // Exactly one directory: with more, recovery would not format an empty one.
        RaftServerConfigKeys.setStorageDir(properties, List.of(config.directory().toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(
                properties, config.directory().resolve("removed").toFile());
        RaftServerConfigKeys.setStorageFreeSpaceMin(properties, FREE_SPACE_MIN);
        RaftServerConfigKeys.setCloseThreshold(properties, millis(PAUSE_MAX));
        return properties;
    }

    private static void rpc(RaftProperties properties, RaftConfig config) {
        Duration min = config.electionTimeoutMin();
        Duration max = config.electionTimeoutMax();
        Rpc.setTimeoutMin(properties, millis(min));
        Rpc.setTimeoutMax(properties, millis(max));
        firstElection(properties, config, 1);
        // The transport reads this once, as the deadline of vote requests. The end of an election
        // round cancels a request anyway, so the deadline only has to cover the longest round.
        Rpc.setRequestTimeout(properties, millis(max.multipliedBy(ElectionBackoff.FACTOR_MAX)));
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // The server reads this once, as the JVM pause after which its leaders step down. Nobody
        // can have replaced a single voter. If others join, a lost majority still ends its term.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, millis(config.voters().size() == 1 ? PAUSE_MAX : max.multipliedBy(3)));
        // A follower whose timer fires later than this waits another whole timeout. With the
        // default of 300 ms a voter that is short of CPU would rarely start an election. Pre-vote
        // makes a needless try harmless.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, millis(max.multipliedBy(3)));
        RaftServerConfigKeys.Notification.setNoLeaderTimeout(
                properties, millis(Duration.ofSeconds(10)));
        // Submitters in this JVM never acknowledge replies, so each reply stays in the cache until
        // it expires.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, millis(Duration.ofSeconds(10)));
    }

    /**
     * Sets how long a leader that lost its majority waits before it starts an election. The server
     * first reads the same setting for JVM pauses, and then opens its groups while it is still
     * being built. Only its request for a state machine comes between the two.
     */
    static StateMachine.Registry withStepDownWait(
            StateMachine.Registry machines, RaftProperties properties, RaftConfig config) {
        return group -> {
            RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                    properties, millis(config.electionTimeoutMax().multipliedBy(3)));
            return machines.apply(group);
        };
    }

    /**
     * Sets the request timeout for appends, which each new leader reads. Call it after the server
     * is built, when the transport has already read the same setting for vote requests.
     */
    static void appendTimeout(RaftProperties properties) {
        Rpc.setRequestTimeout(properties, millis(Duration.ofSeconds(3)));
    }

    /**
     * Sets the election timeouts of groups that have known no leader since they started. Ratis
     * reads them for every round.
     *
     * @param factor the election backoff, which multiplies the maximum timeout
     */
    static void firstElection(RaftProperties properties, RaftConfig config, int factor) {
        // A single voter has nobody to wait for.
        boolean singleVoter = config.voters().size() == 1;
        Duration min = singleVoter ? Duration.ofMillis(10) : config.electionTimeoutMin();
        Duration max =
                singleVoter && factor == 1
                        ? Duration.ofMillis(20)
                        : config.electionTimeoutMax().multipliedBy(factor);
        Rpc.setFirstElectionTimeoutMin(properties, millis(min));
        Rpc.setFirstElectionTimeoutMax(properties, millis(max));
    }

    private static void log(RaftProperties properties, RaftLogBudget budget) {
        // Otherwise Ratis follows each entry with one that records the commit index. That doubles
        // the disk writes, even in groups that do not need it. See RatisGroup.announceCommitted.
        Log.setLogMetadataEnabled(properties, false);
        Log.setAppendEntriesComposeEnabled(properties, false);
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(budget.segmentBytes()));
        // Preallocation saves milliseconds on each sync. It is kept small because every term begins
        // a new segment, and a new leader is not ready before a majority has synced the
        // preallocated zeros.
        Log.setPreallocatedSize(
                properties, SizeInBytes.valueOf(Math.min(1 << 20, budget.segmentBytes())));
        // Closed segments stay cached only while they are being applied or sent to a follower.
        Log.setSegmentCacheNumMax(properties, 0);
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf(ENTRY_MAX.getSize() + (64 << 10)));
        Log.Appender.setBufferByteLimit(properties, ENTRY_MAX);
        // RewindingAppender applies this wait only to requests without entries.
        Log.Appender.setWaitTimeMin(properties, TimeDuration.ONE_MILLISECOND);
        // The default makes a voter that comes back wait for up to five seconds.
        Log.Appender.setRetryPolicy(properties, "1ms,10, 100ms,50, 500ms,1000");
        Log.Appender.setInstallSnapshotEnabled(properties, true);
        // Acknowledge an entry only after its sync, and never read past a corrupt entry.
        Log.setUnsafeFlushEnabled(properties, false);
        Log.setAsyncFlushEnabled(properties, false);
        Log.setCorruptionPolicy(properties, Log.CorruptionPolicy.EXCEPTION);
        // A voter that is down does not keep the others' logs from being purged.
        Log.setPurgeUptoSnapshotIndex(properties, true);
        // Both settings count entries regardless of their size, so they are neutralized, and
        // RatisStateMachine decides what is retained.
        Log.setPurgePreservationLogNum(properties, 0);
        Log.setPurgeGap(properties, 1);
    }

    private static void snapshots(RaftProperties properties) {
        // Enabled for the snapshot at a stop only: RatisStateMachine triggers the others.
        Snapshot.setAutoTriggerEnabled(properties, true);
        Snapshot.setAutoTriggerThreshold(properties, Long.MAX_VALUE);
        Snapshot.setTriggerWhenStopEnabled(properties, true);
        Snapshot.setRetentionFileNum(properties, SNAPSHOTS_RETAINED);
    }

    private static void grpc(RaftProperties properties, RaftConfig config) {
        RaftConfigKeys.Rpc.setType(properties, new RewindingAppender.Transport());
        // Without a host, Ratis binds the wildcard address.
        GrpcConfigKeys.Server.setHost(properties, config.bindHost());
        GrpcConfigKeys.Server.setPort(properties, config.bindPort());
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, APPENDS_IN_FLIGHT_MAX);
        // Use gRPC's shared event loops, which start a thread only for a connection. The quiet
        // period of dedicated ones would add two seconds to each shutdown.
        GrpcConfigKeys.Server.setBossGroupSize(properties, 0);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, 0);
        GrpcConfigKeys.Client.setWorkerGroupSize(properties, 0);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("64MB"));
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("4MB"));
    }

    static TimeDuration millis(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
