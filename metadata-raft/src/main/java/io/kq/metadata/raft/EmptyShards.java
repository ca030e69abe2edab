package io.kq.metadata.raft;

import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.FileUtils;

/**
 * Hides the directories of coordination shards that have no voter set on disk from Ratis until they
 * are opened with their initial voters. Blocking.
 *
 * <p>Ratis stores a group's voters with its first entry, and starts every directory that it finds
 * with the voters stored there. An initial voter that restarted before that entry would neither
 * vote nor stand for election, and a majority of such voters would never have a leader. The
 * directory is renamed instead of deleted because it may hold a vote. Ratis' own copy of the
 * initial voters is no help: earlier releases wrote none, and {@link RaftRecovery} deletes it.
 */
final class EmptyShards {

    /** Ratis ignores a directory whose name is not a UUID. */
    private static final String HIDDEN = ".empty";

    private EmptyShards() {}

    /**
     * Hides the empty shards. Called after recovery and before Ratis starts. The metadata group
     * always gets its voters.
     */
    static void hide(Path raftDirectory, RaftGroupId metadata) throws IOException {
        for (GroupDirectory group : GroupDirectory.all(raftDirectory)) {
            if (group.equals(GroupDirectory.of(raftDirectory, metadata))
                    || String.valueOf(group.root().getFileName()).endsWith(HIDDEN)) {
                continue;
            }
            // Both exist after a rollback to a release that ignored the hidden one.
            FileUtils.deleteFully(hidden(group));
            if (isEmpty(group)) {
                rename(raftDirectory, group.root(), hidden(group));
            }
        }
    }

    /** Restores a hidden shard's directory. Called before the shard is added to Ratis. */
    static void reveal(Path raftDirectory, RaftGroupId shard) throws IOException {
        GroupDirectory group = GroupDirectory.of(raftDirectory, shard);
        if (Files.isDirectory(hidden(group))) {
            rename(raftDirectory, hidden(group), group.root());
        }
    }

    private static boolean isEmpty(GroupDirectory group) throws IOException {
        // A cluster restored from a backup begins with a snapshot at index 0, without voters.
        if (Files.exists(group.voterSet())
                || group.newestSnapshot().filter(snapshot -> snapshot.index() > 0).isPresent()) {
            return false;
        }
        for (Segment segment : group.segments()) {
            if (!segment.isOpen() || RaftRecovery.lastIndex(segment) >= segment.firstIndex()) {
                return false;
            }
        }
        return true;
    }

    private static Path hidden(GroupDirectory group) {
        return group.root().resolveSibling(group.root().getFileName() + HIDDEN);
    }

    private static void rename(Path parent, Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncDirectory(parent);
    }
}
