package io.kq.metadata.raft;

import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.metadata.raft.GroupDirectory.Snapshot;
import io.kq.runtime.io.DurableFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a voter's Raft directory after a crash, and splits oversized segments, so that Ratis can
 * open the logs within its share of the heap. It blocks, and runs before Ratis starts.
 */
final class RaftRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(RaftRecovery.class);

    private RaftRecovery() {}

    /**
     * Recovers every group.
     *
     * @return the budget that the logs now fit
     * @throws IOException synced entries are damaged, or the directory cannot be written
     */
    static RaftLogBudget recover(RaftConfig config) throws IOException {
        List<GroupDirectory> groups = GroupDirectory.all(config.directory());
        RaftLogBudget budget = config.budget(groups.size());
        for (GroupDirectory group : groups) {
            // kq supplies the voters at each start, and Ratis would refuse ones that have changed.
            Files.deleteIfExists(group.initialVoters());
            SegmentSplit.settle(group);
            recoverSnapshotInstall(group);
            LogTailRepair.repair(group);
            finishPurge(group);
            SegmentSplit.splitOversized(group, budget.segmentBytes());
            syncOpenSegment(group);
        }
        return budget;
    }

    /**
     * Rolls back an interrupted snapshot installation. Ratis installs a snapshot by renaming {@code
     * sm} to {@code sm.tmp<time>} and then the received directory to {@code sm}. Between the two
     * the group has no snapshot.
     */
    private static void recoverSnapshotInstall(GroupDirectory group) throws IOException {
        String prefix = group.snapshots().getFileName() + ".tmp";
        List<Path> setAside =
                GroupDirectory.list(group.root()).stream()
                        .filter(path -> String.valueOf(path.getFileName()).startsWith(prefix))
                        .toList();
        if (!setAside.isEmpty() && group.newestSnapshot().isEmpty()) {
            LOG.warn("Rolled back an interrupted snapshot installation group={}", group.root());
            FileUtils.deleteFully(group.snapshots());
            Files.move(
                    setAside.get(setAside.size() - 1),
                    group.snapshots(),
                    StandardCopyOption.ATOMIC_MOVE);
        }
        for (Path leftover : setAside) {
            FileUtils.deleteFully(leftover);
        }
        for (Path unfinished : GroupDirectory.list(group.incoming())) {
            FileUtils.deleteFully(unfinished);
        }
    }

    /**
     * Deletes the segments that an interrupted purge has left. A purge deletes segments without a
     * sync, so any of them may survive a crash. Ratis accepts no gap, neither between segments nor
     * between the log and the snapshot.
     */
    private static void finishPurge(GroupDirectory group) throws IOException {
        Optional<Snapshot> snapshot = group.newestSnapshot();
        List<Segment> segments = group.segments();
        if (snapshot.isEmpty() || segments.isEmpty()) {
            return;
        }
        List<Segment> obsolete =
                segments.subList(0, obsoleteCount(segments, snapshot.get().index()));
        if (!obsolete.isEmpty() && isIntact(snapshot.get())) {
            LOG.warn(
                    "Finished an interrupted Raft log purge group={} segments={}",
                    group.root(),
                    obsolete.size());
            for (Segment segment : obsolete) {
                Files.delete(segment.file());
            }
        }
    }

    /**
     * Returns how many leading segments must be deleted: those before the last gap in the log that
     * the snapshot covers.
     */
    private static int obsoleteCount(List<Segment> segments, long snapshotIndex)
            throws IOException {
        if (lastIndex(segments.get(segments.size() - 1)) < snapshotIndex) {
            return segments.size();
        }
        for (int i = segments.size() - 1; i > 0; i--) {
            long first = segments.get(i).firstIndex();
            if (first <= snapshotIndex + 1 && segments.get(i - 1).lastIndex() + 1 < first) {
                return i;
            }
        }
        return 0;
    }

    /**
     * Returns the index of the segment's last entry, or {@link Long#MAX_VALUE} for a damaged open
     * segment, whose end is unknown.
     */
    static long lastIndex(Segment segment) throws IOException {
        if (!segment.isOpen()) {
            return segment.lastIndex();
        }
        try (SegmentReader reader = new SegmentReader(segment.file())) {
            return reader.tail() == SegmentReader.Tail.CLEAN
                    ? segment.firstIndex() + reader.entries() - 1
                    : Long.MAX_VALUE;
        }
    }

    private static boolean isIntact(Snapshot snapshot) throws IOException {
        File file = snapshot.file().toFile();
        return MD5FileUtil.computeMd5ForFile(file).equals(MD5FileUtil.readStoredMd5ForFile(file));
    }

    /**
     * Syncs the open segment and records its sync point. Ratis assumes that every entry it finds is
     * durable, but a killed process may have left some only in the page cache.
     */
    private static void syncOpenSegment(GroupDirectory group) throws IOException {
        Optional<Segment> open = group.openSegment();
        long last = open.isEmpty() ? Long.MAX_VALUE : lastIndex(open.get());
        if (last != Long.MAX_VALUE) {
            DurableFile.sync(open.get().file());
            DurableFile.replace(
                    SyncPoint.file(group), new SyncPoint(open.get().firstIndex(), last).toBytes());
        }
    }
}
