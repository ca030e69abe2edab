package io.kq.metadata.raft;

import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;

/** Where Ratis keeps the files of one Raft group. Methods that list or sync are blocking. */
record GroupDirectory(Path root) {

    /** {@code snapshot.<term>_<index>}. */
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+)");

    /** {@code log_<first>-<last>} or, the open one, {@code log_inprogress_<first>}. */
    private static final Pattern SEGMENT =
            Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-(\\d+))?");

    /** A snapshot file and the last entry that it covers. */
    record Snapshot(Path file, long index) {}

    /**
     * A segment file.
     *
     * @param lastIndex {@link #OPEN} for the one that is being appended to
     */
    record Segment(Path file, long firstIndex, long lastIndex) {

        static final long OPEN = -1;

        static Segment in(Path directory, long firstIndex, long lastIndex) {
            String name =
                    lastIndex == OPEN
                            ? "log_inprogress_" + firstIndex
                            : "log_" + firstIndex + "-" + lastIndex;
            return new Segment(directory.resolve(name), firstIndex, lastIndex);
        }

        boolean isOpen() {
            return lastIndex == OPEN;
        }
    }

    static GroupDirectory of(Path raftDirectory, RaftGroupId id) {
        return new GroupDirectory(raftDirectory.resolve(id.getUuid().toString()));
    }

    /** The groups that a voter has on disk. */
    static List<GroupDirectory> all(Path raftDirectory) throws IOException {
        return list(raftDirectory).stream()
                .map(GroupDirectory::new)
                .filter(group -> Files.isDirectory(group.log()))
                .toList();
    }

    /** Holds the segments, the term and vote, and the voter set. */
    Path log() {
        return root.resolve("current");
    }

    /** The file with the newest voter set that has been applied. */
    Path voterSet() {
        return log().resolve("raft-meta.conf");
    }

    /** Ratis' copy of the initial voters, which it keeps until a voter set has been applied. */
    Path initialVoters() {
        return log().resolve("raft-meta.bootstrap");
    }

    Path snapshots() {
        return root.resolve("sm");
    }

    /** Holds snapshots while they are received from the leader. */
    Path incoming() {
        return root.resolve("tmp");
    }

    /** Returns the segment files in log order. */
    List<Segment> segments() throws IOException {
        return list(log()).stream()
                .flatMap(file -> segment(file).stream())
                .sorted(Comparator.comparingLong(Segment::firstIndex))
                .toList();
    }

    private static Optional<Segment> segment(Path file) {
        Matcher name = SEGMENT.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return Optional.empty();
        }
        long last = name.group(2) == null ? Segment.OPEN : Long.parseLong(name.group(2));
        return Optional.of(new Segment(file, Long.parseLong(name.group(1)), last));
    }

    Optional<Segment> openSegment() throws IOException {
        return segments().stream().filter(Segment::isOpen).reduce((former, latter) -> latter);
    }

    Optional<Snapshot> newestSnapshot() throws IOException {
        return list(snapshots()).stream()
                .flatMap(file -> snapshot(file).stream())
                .max(Comparator.comparingLong(Snapshot::index));
    }

    private static Optional<Snapshot> snapshot(Path file) {
        Matcher name = SNAPSHOT.matcher(String.valueOf(file.getFileName()));
        return name.matches()
                ? Optional.of(new Snapshot(file, Long.parseLong(name.group(1))))
                : Optional.empty();
    }

    /** Syncs every file and directory in {@code directory}, and the directory itself. */
    static void syncTree(Path directory) throws IOException {
        for (Path child : list(directory)) {
            if (Files.isDirectory(child)) {
                syncTree(child);
            } else {
                DurableFile.sync(child);
            }
        }
        DurableFile.syncDirectory(directory);
    }

    /** Lists a directory in name order. The list is empty if the directory does not exist. */
    static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
