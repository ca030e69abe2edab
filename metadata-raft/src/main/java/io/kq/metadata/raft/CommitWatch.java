package io.kq.metadata.raft;

import io.kq.metadata.raft.CommitProgress.Observation;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.TransactionContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the leader of one Raft group for entries that stay uncommitted. It carries out the action
 * that {@link CommitProgress} chooses, and measures how long no entry has been applied.
 */
final class CommitWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CommitWatch.class);

    static final Duration INTERVAL = Duration.ofMillis(250);

    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Entries after {@code appliedIndex} have been waiting since {@code sinceNanos}. An election
     * does not reset this.
     */
    private record Stall(long appliedIndex, long sinceNanos) {}

    private final Supplier<RaftClientRequest> emptyWrites;
    private final Clock clock;
    private final CommitProgress progress = new CommitProgress();
    private volatile @Nullable Stall stall;

    /**
     * Creates the watch of one group.
     *
     * @param emptyWrites supplies write requests without content, each with a new call id
     */
    CommitWatch(Supplier<RaftClientRequest> emptyWrites, Clock clock) {
        this.emptyWrites = emptyWrites;
        this.clock = clock;
    }

    /**
     * Returns how long this leader has had pending entries without applying any. Empty if it is not
     * the leader or is not waiting. Any thread may call it; it takes no lock.
     */
    Optional<Duration> stalledFor(DivisionInfo info) {
        return Optional.ofNullable(stall)
                .filter(seen ->
                        info.isLeader() && seen.appliedIndex() == info.getLastAppliedIndex())
                .map(seen -> Duration.ofNanos(clock.nanoTime() - seen.sinceNanos()));
    }

    /**
     * Checks the group's progress, and acts on a stall. Called by one thread, which may have to
     * wait for the group's lock.
     */
    void check(RaftServer.Division group) throws IOException {
        DivisionInfo info = group.getInfo();
        if (!info.getLifeCycleState().isRunning() || !info.isLeader()) {
            return;
        }
        long nowNanos = clock.nanoTime();
        RaftLog log = group.getRaftLog();
        Observation seen =
                new Observation(
                        info.getCurrentTerm(),
                        log.getNextIndex() - 1,
                        log.getLastCommittedIndex(),
                        Duration.ofMillis(group.properties().maxRpcTimeoutMs()));
        long appliedIndex = info.getLastAppliedIndex();
        Stall known = stall;
        if (appliedIndex < seen.lastIndex()
                && (known == null || known.appliedIndex() != appliedIndex)) {
            stall = new Stall(appliedIndex, nowNanos);
        }
        if (group.getRaftConf().getAllPeers().size() == 1) {
            // A single voter waits only for its own disk, and no other voter could take over.
            return;
        }
        switch (progress.observe(seen, nowNanos)) {
            case NONE -> {}
            case APPEND_EMPTY_ENTRY -> appendEmptyEntry(group, seen.term());
            case STEP_DOWN -> stepDown(group, seen);
        }
    }

    /**
     * Appends an empty entry directly to the log, under the lock that Ratis holds for appends. An
     * ordinary write request would be rejected until the first entry of the term is committed, and
     * that may be the one that is stuck. The entry is sent when the next heartbeat is due.
     */
    private void appendEmptyEntry(RaftServer.Division group, long term) throws IOException {
        TransactionContext entry = group.getStateMachine().startTransaction(emptyWrites.get());
        synchronized (group) {
            DivisionInfo info = group.getInfo();
            if (info.getLifeCycleState().isRunning()
                    && info.isLeader()
                    && info.getCurrentTerm() == term) {
                group.getRaftLog().append(term, entry);
            }
        }
    }

    private void stepDown(RaftServer.Division group, Observation seen) throws IOException {
        LOG.warn(
                "Failed to commit Raft entries, stepping down group={} term={} commitIndex={}",
                group.getMemberId().getGroupId(),
                seen.term(),
                seen.commitIndex());
        RaftClientRequest ids = emptyWrites.get();
        // No successor is named, which makes Ratis step down at once. A transfer to a successor
        // would wait for it to acknowledge the whole log.
        var _ =
                group.getRaftServer()
                        .transferLeadershipAsync(
                                new TransferLeadershipRequest(
                                        ids.getClientId(),
                                        ids.getServerId(),
                                        ids.getRaftGroupId(),
                                        ids.getCallId(),
                                        null,
                                        STEP_DOWN_TIMEOUT.toMillis()));
    }
}
