package io.kq.metadata.raft;

import io.kq.runtime.Bugs;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.Threads;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the snapshots of one Raft group on a background thread, one at a time. A captured state is
 * immutable, so Ratis keeps applying entries meanwhile.
 */
final class SnapshotWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);

    private static final SnapshotRetentionPolicy RETENTION =
            new SnapshotRetentionPolicy() {
                @Override
                public int getNumSnapshotsRetained() {
                    return RaftSettings.SNAPSHOTS_RETAINED;
                }
            };

    private final SimpleStateMachineStorage storage;
    private final String name;
    private final FaultHandler faults;
    private final ExecutorService executor;

    /** The index of the newest durable snapshot. It never decreases. */
    private volatile long durableIndex = RaftLog.INVALID_LOG_INDEX;

    /** Size of that snapshot's file. */
    private volatile long durableBytes;

    /** Set by the updater's thread, cleared by the writer's. */
    private volatile boolean writing;

    SnapshotWriter(SimpleStateMachineStorage storage, String name, FaultHandler faults) {
        this.storage = storage;
        this.name = name;
        this.faults = faults;
        this.executor = Threads.single("kq-" + name + "-snapshot");
    }

    /**
     * Records a durable snapshot: one that was loaded, installed by the leader, or just written.
     */
    synchronized void startsFrom(long index, Path file) throws IOException {
        if (index > durableIndex) {
            durableBytes = Files.size(file);
            durableIndex = index;
        }
    }

    long durableIndex() {
        return durableIndex;
    }

    long durableBytes() {
        return durableBytes;
    }

    boolean isWriting() {
        return writing;
    }

    /** Whether the group has a durable snapshot. Any thread may call it. */
    boolean isAnyDurable() {
        return durableIndex != RaftLog.INVALID_LOG_INDEX;
    }

    /** Starts a background write. None may be in progress. Called on Ratis' updater thread. */
    void writeLater(RaftState.Snapshot snapshot, TermIndex applied) {
        writing = true;
        executor.execute(() -> {
            try {
                writeNow(snapshot, applied);
            } catch (IOException e) {
                LOG.warn(
                        "Could not write a snapshot; the log is kept until the next one"
                                + " of={} cause={}",
                        name,
                        e.toString());
            } catch (RuntimeException | Error bug) {
                Bugs.report("Failed to write a snapshot of=" + name, bug);
                faults.onFault(name + " snapshot", bug);
            } finally {
                writing = false;
            }
        });
    }

    /** Writes on the caller's thread. */
    void writeNow(RaftState.Snapshot snapshot, TermIndex applied) throws IOException {
        if (applied.getIndex() <= durableIndex) {
            return;
        }
        Path file = storage.getSnapshotFile(applied.getTerm(), applied.getIndex()).toPath();
        snapshot.write(file);
        MD5Hash md5 = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        // Ratis prefers an older snapshot to one whose checksum file is missing.
        DurableFile.syncDirectory(file.resolveSibling(""));
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, md5), applied));
        startsFrom(applied.getIndex(), file);
        storage.cleanupOldSnapshots(RETENTION);
        LOG.info("Wrote snapshot of={} index={}", name, applied.getIndex());
    }

    /** Waits up to 30 s for a write in progress. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(30, TimeUnit.SECONDS)) {
                LOG.warn("A snapshot is still being written, it will be dropped of={}", name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
