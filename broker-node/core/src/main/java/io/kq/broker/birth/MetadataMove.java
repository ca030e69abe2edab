package io.kq.broker.birth;

import static io.kq.broker.birth.MetadataLocation.MARKS;
import static io.kq.broker.birth.MetadataLocation.RAFT;

import io.kq.broker.birth.MetadataLocation.Place;
import io.kq.broker.config.StartRefusedException;
import io.kq.runtime.RandomSource;
import io.kq.runtime.io.DirectoryLock;
import io.kq.runtime.io.DurableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the Raft logs to the directory that {@code metadata.dir} names, before the node uses them.
 * They are copied and synced, then the {@link MetadataLocation} changes, and only then is the
 * source deleted. So the location names a complete copy whenever the process dies. Blocking.
 */
public final class MetadataMove {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataMove.class);

    /** The name of logs that are being copied or deleted. */
    private static final String INCOMPLETE = "raft.incomplete";

    private final Path dataDirectory;
    private final Path wanted;
    private final RandomSource random;
    private final Runnable afterStep;

    /** {@code afterStep} lets a test end the move wherever a crash could. */
    MetadataMove(Path dataDirectory, Path wanted, RandomSource random, Runnable afterStep) {
        this.dataDirectory = dataDirectory;
        this.wanted = wanted;
        this.random = random;
        this.afterStep = afterStep;
    }

    /**
     * Moves the logs if they are elsewhere. The caller holds the data directory's lock.
     *
     * @return unlocks {@code wanted}
     * @throws StartRefusedException the logs are missing, or {@code wanted} cannot take them
     */
    public static AutoCloseable settle(Path dataDirectory, Path wanted, RandomSource random) {
        try {
            refuseNested(MetadataLocation.find(dataDirectory, wanted), wanted);
            Closeable unlock = wanted.equals(dataDirectory) ? () -> {} : lock(wanted)::close;
            try {
                new MetadataMove(dataDirectory, wanted, random, () -> {}).run();
                return unlock;
            } catch (IOException | RuntimeException e) {
                unlock.close();
                throw e;
            }
        } catch (IOException e) {
            throw StartRefusedException.unusable(
                    "DATA_DIRECTORY_UNUSABLE", "metadata directory " + wanted, "metadata.dir", e);
        }
    }

    /** The move would copy its own copies, and then delete them with the source. */
    private static void refuseNested(Path source, Path wanted) throws IOException {
        Path target = resolveLinks(wanted);
        for (String name : List.of(RAFT, INCOMPLETE)) {
            if (target.startsWith(resolveLinks(source.resolve(name)))) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG",
                        "metadata.dir="
                                + wanted
                                + " lies in "
                                + source.resolve(name)
                                + ", which is for the Raft logs themselves",
                        "name " + source + " to leave them there, or a directory elsewhere");
            }
        }
    }

    /** The path need not exist. */
    private static Path resolveLinks(Path path) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        return parent == null || Files.exists(absolute)
                ? absolute.toRealPath()
                : resolveLinks(parent).resolve(parent.relativize(absolute));
    }

    private static DirectoryLock lock(Path directory) throws IOException {
        return DirectoryLock.tryTake(directory)
                .orElseThrow(() ->
                        StartRefusedException.failed(
                                "DATA_DIRECTORY_IN_USE",
                                "another process uses the metadata directory " + directory,
                                "give each node its own metadata.dir"));
    }

    void run() throws IOException {
        MetadataLocation location = cleanUp(locate(MetadataLocation.read(dataDirectory)));
        Place source = location.home();
        if (source.path().equals(wanted)) {
            return;
        }
        Place target =
                wanted.equals(dataDirectory)
                        ? MetadataLocation.local(dataDirectory)
                        : new Place(random.nextUuid().toString(), wanted);
        requireVacant(target);
        location.claim(target);
        afterStep.run();
        location = location.change(source, Optional.of(target));
        afterStep.run();
        copy(source.path());
        location = location.change(target, Optional.of(source));
        afterStep.run();
        cleanUp(location);
        LOG.info("Moved the metadata directory from={} to={}", source.path(), wanted);
    }

    /** Checks that the recorded directory is there. Either volume may have a new mount point. */
    private MetadataLocation locate(MetadataLocation recorded) throws IOException {
        Place home = recorded.home();
        Place remounted = new Place(home.id(), wanted);
        if (recorded.isHomeAt(wanted)) {
            refuseCopy(recorded);
            recorded.claim(remounted);
            return remounted.equals(home)
                    ? recorded
                    : recorded.change(remounted, recorded.leftover());
        }
        if (recorded.owns(home)) {
            return recorded;
        }
        if (new IdentityFile(dataDirectory)
                .written()
                .filter(identity -> identity.raftStarted() || identity.isVoter())
                .isPresent()) {
            throw StartRefusedException.failed(
                    "METADATA_LOST",
                    "the Raft logs of "
                            + dataDirectory
                            + " were in "
                            + home.path()
                            + ", and are not there; without them this voter could vote twice",
                    recorded.keptIn(wanted)
                            .map(kept -> "a restore has set them aside; set metadata.dir=" + kept)
                            .orElse(
                                    "mount that volume and name it in metadata.dir; if it is lost,"
                                            + " empty the data directories too and run kq cluster"
                                            + " replace-voter"));
        }
        return recorded.change(MetadataLocation.local(dataDirectory), Optional.empty());
    }

    /** A copy has the original's id, but may lack its latest votes and entries. */
    private void refuseCopy(MetadataLocation recorded) throws IOException {
        Path home = recorded.home().path();
        if (recorded.owns(recorded.home()) && !Files.isSameFile(home, wanted)) {
            throw StartRefusedException.failed(
                    "METADATA_MISMATCH",
                    wanted
                            + " is a copy of the metadata directory "
                            + home
                            + ", and may be outdated",
                    "empty " + wanted + "; the node then moves its Raft logs there");
        }
    }

    private void requireVacant(Place target) {
        if (Files.exists(wanted.resolve(RAFT))
                || (!target.isLocal() && Files.exists(wanted.resolve(IdentityFile.NAME)))) {
            throw StartRefusedException.failed(
                    "METADATA_MISMATCH",
                    wanted + " has metadata that does not belong to " + dataDirectory,
                    "check metadata.dir, and that the data directory is mounted; if its disk was"
                            + " replaced, empty the metadata directory too");
        }
    }

    private void copy(Path source) throws IOException {
        deleteTree(wanted.resolve(INCOMPLETE));
        Files.deleteIfExists(wanted.resolve(MARKS));
        if (Files.exists(source.resolve(MARKS))) {
            copyTree(source.resolve(MARKS), wanted.resolve(MARKS));
        }
        if (Files.exists(source.resolve(RAFT), LinkOption.NOFOLLOW_LINKS)) {
            copyTree(source.resolve(RAFT), wanted.resolve(INCOMPLETE));
            DurableFile.rename(wanted.resolve(INCOMPLETE), wanted.resolve(RAFT));
        }
        DurableFile.syncDirectory(wanted);
        // The directory itself may be new.
        DurableFile.syncDirectory(wanted.resolve(".."));
        afterStep.run();
    }

    private void copyTree(Path from, Path to) throws IOException {
        // A restore compares the logs' modification times with its backup's.
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        if (Files.isDirectory(from)) {
            for (Path entry : entries(from)) {
                copyTree(entry, to.resolve(from.relativize(entry)));
            }
            DurableFile.syncDirectory(to);
        } else {
            DurableFile.sync(to);
        }
        afterStep.run();
    }

    private MetadataLocation cleanUp(MetadataLocation location) throws IOException {
        if (location.leftover().isEmpty()) {
            return location;
        }
        Place leftover = location.leftover().get();
        if (location.owns(leftover)) {
            Path directory = leftover.path();
            if (Files.exists(directory.resolve(RAFT))) {
                deleteTree(directory.resolve(INCOMPLETE));
                DurableFile.rename(directory.resolve(RAFT), directory.resolve(INCOMPLETE));
            }
            deleteTree(directory.resolve(INCOMPLETE));
            Files.deleteIfExists(directory.resolve(MARKS));
            DurableFile.syncDirectory(directory);
            DurableFile.delete(leftover.owner().path());
            afterStep.run();
        }
        return location.change(location.home(), Optional.empty());
    }

    private void deleteTree(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : entries(path)) {
                deleteTree(entry);
            }
        }
        Files.deleteIfExists(path);
        afterStep.run();
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
