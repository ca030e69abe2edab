package io.kq.log;

import io.kq.log.compaction.DecompressionLimiter;
import io.kq.log.disk.DiskSpace;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.RandomSource;
import io.kq.runtime.ThreadSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One node's {@link CrashDisk} across restarts, for simulations of a cluster. It has no index. */
public final class CrashVolume {

    private final Path home;
    private final RandomSource random;
    private final CrashDisk.Canary canary;
    private CrashDisk disk;
    private int generation;
    private @Nullable LogStore store;

    /** {@code syncs}: false plants a bug, an fsync of a segment that does nothing. */
    public CrashVolume(Path home, RandomSource random, boolean syncs) {
        this.home = home;
        this.random = random;
        this.canary = syncs ? CrashDisk.Canary.NONE : CrashDisk.Canary.FSYNC_DOES_NOTHING;
        this.disk = emptyDisk();
    }

    private Path root(int number) {
        return home.resolve(Integer.toString(number));
    }

    private CrashDisk emptyDisk() {
        generation++;
        try {
            CrashDisk.refuseAnIndex(Files.createDirectories(root(generation)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new CrashDisk(root(generation), root(generation + 1), random, canary);
    }

    /** Opens what the last process left. */
    public LogStore open(
            LogStoreConfig config, Clock clock, FaultHandler faults, ThreadSource threads) {
        Housekeeping.Loops loops =
                new Housekeeping.Loops(
                        List.of(threads.loop("log-flusher", faults)),
                        threads.loop("log-background", faults));
        DiskSpace.Meter meter = directory -> new DiskSpace(-1, -1);
        store =
                DirectoryLogStore.open(
                        root(generation),
                        new DirectoryLogStore.Parts(
                                config,
                                clock,
                                faults,
                                disk,
                                meter,
                                loops,
                                new DecompressionLimiter()));
        return store;
    }

    /** The power fails in the middle of whichever operation makes that change. */
    public void cutPowerAfter(int changes) {
        disk.changesLeft = changes;
    }

    /** That write finds the disk full after some of its bytes. */
    public void failWriteAfter(int writes) {
        disk.writesUntilFault = writes;
    }

    /** So many times, the disk is full between the deletion of a log and its replacement. */
    public void failLogResets(int count) {
        disk.deletionsWithFault = count;
    }

    public boolean hasPower() {
        return !disk.off();
    }

    /** Ends the process that has it open. A power cut loses some of what is not synced. */
    public void detach(boolean powerCut) {
        try {
            if (hasPower() && powerCut) {
                disk.cutPower();
            } else if (hasPower()) {
                disk.killProcess();
            }
            if (store != null) {
                store.close();
                store = null;
            }
            disk.closeFiles();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        generation++;
        disk = disk.afterRestart(root(generation + 1));
    }

    /** Replaces a detached volume with an empty one. */
    public void erase() {
        disk = emptyDisk();
    }
}
