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
 * Applies a {@link CommitProgress} to one Raft group, and measures how long its log has stood
 * still.
 */
final class CommitWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CommitWatch.class);

    static final Duration INTERVAL = Duration.ofMillis(250);

    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(5);

    /** Entries have waited behind {@code appliedIndex} since then. It outlasts elections. */
    private record Stall(long appliedIndex, long sinceNanos) {}

    private final Supplier<RaftClientRequest> emptyWrites;
    private final Clock clock;
    private final CommitProgress progress = new CommitProgress();
    private volatile @Nullable Stall stall;

    /**
     * @param emptyWrites requests without content, each with a new call id
     */
    CommitWatch(Supplier<RaftClientRequest> emptyWrites, Clock clock) {
        this.emptyWrites = emptyWrites;
        this.clock = clock;
    }

    /** How long a leader has had entries and applied none. Any thread; takes no lock. */
    Optional<Duration> stalledFor(DivisionInfo info) {
        return Optional.ofNullable(stall)
                .filter(
                        seen ->
                                info.isLeader()
                                        && seen.appliedIndex() == info.getLastAppliedIndex())
                .map(seen -> Duration.ofNanos(clock.nanoTime() - seen.sinceNanos()));
    }

    /** Called by one thread, which may have to wait for the group's lock. */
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
            // It waits for its own disk, and has no successor.
            return;
        }
        switch (progress.observe(seen, nowNanos)) {
            case NONE -> {}
            case APPEND_EMPTY_ENTRY -> appendEmptyEntry(group, seen.term());
            case STEP_DOWN -> stepDown(group, seen);
        }
    }

    /**
     * Writes to the log under the lock that Ratis appends under. A request would be rejected until
     * the first entry of the term is committed, and that may be the one that is stuck. The entry is
     * sent when the next heartbeat is due.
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
        // Without a successor: a transfer would wait for one to acknowledge the whole log.
        var unused =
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
