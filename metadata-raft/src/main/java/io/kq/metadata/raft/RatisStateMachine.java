package io.kq.metadata.raft;

import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.snapshot.FirstState;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a {@link RaftState} to Ratis' state machine interface. Ratis' updater thread applies the
 * entries in log order; other callbacks arrive on other Ratis threads.
 *
 * <p>This class also triggers snapshots and log purges, and closes two gaps in Ratis. It reports a
 * fatal fault where Ratis would leave the process running with a dead group, and it syncs the files
 * and directories that Ratis relies on without syncing them (ADR 52).
 */
final class RatisStateMachine extends BaseStateMachine {

    private static final Logger LOG = LoggerFactory.getLogger(RatisStateMachine.class);

    private static final long PURGE_TIMEOUT_SECONDS = 5;

    /** Whether kq itself is stopping the server, in which case a closing group is not a fault. */
    enum Stopping {
        NOT,
        /** With a final snapshot. */
        CLEANLY,
        /** As if the process died: nothing is written. */
        ABRUPTLY
    }

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final CacheEviction cacheEviction = new CacheEviction();
    private final ClientId localClientId;
    private final GroupEvents events;
    private final FaultHandler faults;
    private final SnapshotWriter snapshots;
    private final RaftState state;
    private final RaftLogBudget budget;

    /** Both are set by {@link #initialize}, before Ratis reads or writes the log. */
    private volatile @Nullable GroupDirectory directory;

    private volatile @Nullable LogSync logSync;

    /** The last entry of the newest snapshot that was loaded or begun. Updater's thread. */
    private long snapshotBegunIndex = RaftLog.INVALID_LOG_INDEX;

    /** The size of the entries applied since that snapshot. Updater's thread. */
    private long bytesSinceSnapshot;

    /** The term of the last applied configuration entry. Each leader's term starts with one. */
    private long configurationTerm;

    private volatile Stopping stopping = Stopping.NOT;

    RatisStateMachine(
            ClientId localClientId,
            RaftState state,
            GroupEvents events,
            RaftLogBudget budget,
            FaultHandler faults) {
        this.budget = budget;
        this.localClientId = localClientId;
        this.state = state;
        this.events = events;
        this.faults = faults;
        this.snapshots = new SnapshotWriter(storage, state.name(), faults);
    }

    /** Whether clients read from followers too, as they do the metadata. */
    boolean isReadOnFollowers() {
        return state instanceof MetadataState;
    }

    void stopping(Stopping how) {
        stopping = how;
    }

    @Override
    public SimpleStateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage)
            throws IOException {
        super.initialize(server, groupId, raftStorage);
        storage.init(raftStorage);
        GroupDirectory group =
                new GroupDirectory(raftStorage.getStorageDir().getRoot().toPath().toAbsolutePath());
        directory = group;
        logSync = new LogSync(group);
        Path raftDirectory = group.root().resolveSibling("");
        for (Path created :
                List.of(
                        group.log(),
                        group.root(),
                        raftDirectory,
                        raftDirectory.resolveSibling(""))) {
            DurableFile.syncDirectory(created);
        }
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            installRestoredState(raftDirectory);
                            load();
                        },
                        IOException.class);
    }

    /**
     * In a restored cluster, installs the restored state as the first snapshot of a group that has
     * none.
     */
    private void installRestoredState(Path raftDirectory) throws IOException {
        Path restoredState = FirstState.of(raftDirectory, state.name());
        if (storage.getLatestSnapshot() == null && Files.exists(restoredState)) {
            snapshots.writeNow(
                    file -> DurableFile.replace(file, out -> Files.copy(restoredState, out)),
                    TermIndex.valueOf(FirstState.TERM, FirstState.INDEX));
        }
    }

    @Override
    public DataApi data() {
        LogSync initialized = logSync;
        return initialized == null ? DataApi.DEFAULT : initialized;
    }

    /**
     * Ratis calls this before each heartbeat. Without a snapshot, its storage would search the
     * directory each time, so that lookup is skipped.
     */
    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            // This is the only callback between the rename that installs a snapshot and the purge
            // of the log, so the rename is synced here.
            sync("installed snapshot", group -> DurableFile.syncDirectory(group.root()));
        }
        return snapshots.isAnyDurable() ? storage.getLatestSnapshot() : null;
    }

    /** A snapshot was received and is about to replace the older ones. */
    @Override
    public void pause() {
        sync("received snapshot", group -> GroupDirectory.syncTree(group.incoming()));
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /**
     * Loads a snapshot that the leader sent. The storage has cached an older one, so it must
     * reload.
     */
    @Override
    public void reinitialize() throws IOException {
        sync("installed snapshot", group -> DurableFile.syncDirectory(group.root()));
        storage.loadLatestSnapshot();
        load();
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    private void load() throws IOException {
        SingleFileSnapshotInfo latest = storage.getLatestSnapshot();
        if (latest == null) {
            return;
        }
        state.load(latest.getFile().getPath());
        setLastAppliedTermIndex(latest.getTermIndex());
        snapshots.startsFrom(latest.getIndex(), latest.getFile().getPath());
        snapshotBegunIndex = latest.getIndex();
        bytesSinceSnapshot = 0;
        LOG.info("Loaded snapshot of={} index={}", state.name(), latest.getIndex());
    }

    /** Rejects all writes but those of this process' own controller and coordinators. */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        if (!request.getClientId().equals(localClientId)) {
            transaction.setException(new IOException("only the controller writes"));
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        ByteString content = entry.getStateMachineLogEntry().getLogData();
        if (content.isEmpty()) {
            // An empty entry only advances the commit index.
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
        try {
            boolean ignored =
                    state.apply(content.asReadOnlyByteBuffer(), entry.getIndex(), entry.getTerm());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            snapshotIfDue(entry);
            return CompletableFuture.completedFuture(
                    EntryReply.toMessage(
                            new AppliedEntry(entry.getIndex(), entry.getTerm(), ignored)));
        } catch (RuntimeException | Error e) {
            // Ratis would close the group on every replica, but leave the processes running.
            faults.onFault(state.name() + " entry " + entry.getIndex(), e);
            throw e;
        }
    }

    /**
     * Starts a snapshot if one is due. The log is purged up to the snapshot before the new one, so
     * a follower that lags by less than one interval catches up from the log.
     */
    private void snapshotIfDue(LogEntryProto applied) {
        bytesSinceSnapshot += applied.getSerializedSize();
        if (stopping != Stopping.NOT
                || snapshots.isWriting()
                || !budget.isSnapshotDue(
                        applied.getIndex() - snapshotBegunIndex,
                        bytesSinceSnapshot,
                        snapshots.durableBytes())) {
            return;
        }
        if (snapshots.isAnyDurable()) {
            // Ratis logs a purge that fails; the next one covers the same segments.
            var _ = purge(snapshots.durableIndex());
        }
        snapshotBegunIndex = applied.getIndex();
        bytesSinceSnapshot = 0;
        snapshots.writeLater(state.capture(), TermIndex.valueOf(applied));
    }

    private CompletableFuture<Long> purge(long index) {
        syncLogDirectory("voter set");
        try {
            return getServer().join().getDivision(getGroupId()).getRaftLog().purge(index);
        } catch (IOException e) {
            LOG.debug("Skipped a purge of a group that is being removed of={}", state.name(), e);
            return CompletableFuture.completedFuture(RaftLog.INVALID_LOG_INDEX);
        }
    }

    /**
     * Purges the log and waits for that. Ratis does not wait for its own purge, and drops it if the
     * log closes first.
     */
    private void purgeBeforeStop(long index) {
        try {
            purge(index).get(PURGE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("Could not purge the log of={} cause={}", state.name(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called only at shutdown. Ratis purges the log up to the index that this returns. */
    @Override
    public long takeSnapshot() throws IOException {
        TermIndex applied = getLastAppliedTermIndex();
        if (state.appliedIndex() < 0 || stopping != Stopping.CLEANLY) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        snapshots.close();
        long previous = snapshots.durableIndex();
        snapshots.writeNow(state.capture(), applied);
        purgeBeforeStop(previous);
        return previous;
    }

    @Override
    public void notifyConfigurationChanged(
            long term, long index, RaftConfigurationProto configuration) {
        configurationTerm = term;
        events.onVotersChanged();
    }

    @Override
    public void notifyLeaderReady() {
        events.onLeaderReady(configurationTerm);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.onNotLeader();
    }

    /**
     * Syncs the term, and a leader's vote for itself, before this node acts in that term, so that
     * both survive a power cut. Runs under Ratis' lock, so the listener must not block.
     */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        syncLogDirectory("term");
        events.onLeaderChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
        fatal(state.name() + " log", cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        closedByRatis();
    }

    /** Ratis calls this just before it closes the log. */
    @Override
    public void close() {
        snapshots.close();
        IOUtils.cleanup(LOG, logSync);
        closedByRatis();
        stopCacheEviction();
    }

    private void stopCacheEviction() {
        if (!getServer().isDone()) {
            return;
        }
        try {
            cacheEviction.stop(getServer().join().getDivision(getGroupId()).getRaftLog());
        } catch (IOException e) {
            LOG.debug("Closing a group that is being removed of={}", state.name(), e);
        }
    }

    private interface Sync {
        void run(GroupDirectory group) throws IOException;
    }

    private void syncLogDirectory(String what) {
        sync(what, group -> DurableFile.syncDirectory(group.log()));
    }

    /**
     * Runs a sync inside a Ratis callback that cannot throw an IOException. A failure is fatal,
     * because Ratis must not continue as if the data were durable.
     */
    private void sync(String what, Sync sync) {
        try {
            sync.run(Objects.requireNonNull(directory, "not initialized"));
        } catch (IOException e) {
            fatal(state.name() + " sync of " + what, e);
            throw new UncheckedIOException(e);
        }
    }

    private void closedByRatis() {
        if (stopping == Stopping.NOT) {
            events.onClosed();
        }
    }

    private void fatal(String where, Throwable cause) {
        if (stopping == Stopping.NOT) {
            faults.onFault(where, cause);
        }
    }
}
