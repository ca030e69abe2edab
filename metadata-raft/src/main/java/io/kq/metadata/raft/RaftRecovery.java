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
 * Brings a voter's Raft directory from what a crash may leave to a state that Ratis can open within
 * its share of the heap. Blocking; before Ratis starts.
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
     * Ratis installs a snapshot by renaming {@code sm} to {@code sm.tmp<time>} and then the
     * received directory to {@code sm}. Between the two the group has no snapshot.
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
     * A purge deletes segments without a sync, so any of them may survive a crash. Ratis accepts no
     * gap, neither between segments nor between the log and the snapshot.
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

    /** The segments before the last gap that the snapshot covers. */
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

    /** {@link Long#MAX_VALUE} for an open segment that is damaged: where it ends is not known. */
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
     * Ratis counts all that it finds as synced, also what a killed process left in the page cache.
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
