package io.kq.broker.restore;

import io.kq.broker.birth.DirectoryHold;
import io.kq.broker.config.RemoteKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.TieringKeys;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Terminals;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The commands that work on a node's disks or object store without starting it. Blocking. */
public final class RecoveryCommands implements AutoCloseable {

    private final StoppedNode node;
    private final RestoreCommand.Surroundings outside;
    private final Optional<ObjectStore> store;
    private final Duration pointAgeMax;

    public RecoveryCommands(StoppedNode node, Settings settings, PrintStream out, PrintStream err) {
        Clock clock = Clock.system();
        this.node = node;
        this.pointAgeMax = TieringKeys.pointAgeMax(settings);
        this.outside =
                new RestoreCommand.Surroundings(
                        out,
                        err,
                        Terminals.find().isPresent(),
                        clock,
                        RandomSource.secure(),
                        duration -> TimeUnit.MILLISECONDS.sleep(duration.toMillis()));
        this.store =
                settings.find(RemoteKeys.URL)
                        .map(url -> ObjectStores.open(url, RemoteKeys.access(settings), clock));
    }

    public void backUp(Path file) {
        withDirectoriesLocked(() ->
                DiskBackupFile.write(file, node, outside.clock().epochMillis(), outside.out()));
    }

    /** {@code onceFrom} is the id of a cluster that is restored only if it has not been yet. */
    public void restore(RestoreCommand.Options options, Optional<String> onceFrom) {
        RestoreCommand command = new RestoreCommand(node, store, outside);
        Runnable restore = () -> withDirectoriesLocked(() -> command.run(options));
        if (options.has(Flag.LIST_POINTS)) {
            command.listPoints();
        } else if (onceFrom.isPresent()) {
            new RestoreOnce(node, store, outside).run(onceFrom.get(), restore);
        } else {
            restore.run();
        }
    }

    public void verify(RestoreCommand.Options options) {
        new VerifyCommand(node, store, pointAgeMax, outside).run(options);
    }

    public void reclaim(Set<Flag> flags) {
        new ReclaimCommand(node, store, outside).run(flags);
    }

    private void withDirectoriesLocked(Runnable work) {
        List<Path> directories = new ArrayList<>(node.directories());
        Path metadata = node.metadataDirectory();
        if (!directories.contains(metadata) && Files.isDirectory(metadata)) {
            directories.add(metadata);
        }
        try (DirectoryHold hold = DirectoryHold.take(directories)) {
            hold.unusable().forEach(RecoveryCommands::rejectUnusable);
            work.run();
        }
    }

    private static void rejectUnusable(Path directory, String problem) {
        throw StartRefusedException.failed(
                "DATA_DIRECTORY_UNUSABLE",
                "the data directory " + directory + " cannot be used: " + problem,
                "fix it, or remove it from data.dirs");
    }

    @Override
    public void close() {
        store.ifPresent(ObjectStore::close);
    }
}
