package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, and perhaps a process on it that runs or stands still. */
final class SimulatedNode {

    private final int id;
    private final World world;

    /** By partition; null: the disk has no such replica. */
    private final @Nullable ReplicaLog[] logs;

    private UUID directoryId;

    /** What each replica last saved in the replication checkpoint. */
    private final CheckpointEntry[] memories;

    /** The log store's clean-shutdown marker. */
    private boolean cleanMarker = true;

    /** The broker epoch that the last clean stop recorded on the volume. */
    private long cleanEpoch = -1;

    private @Nullable Volume copy;

    /** Everything that a copy of the volume holds. */
    private record Volume(
            List<Optional<ReplicaLog>> logs,
            List<CheckpointEntry> memories,
            UUID directoryId,
            boolean cleanMarker,
            long cleanEpoch) {}

    /** Records may be gone that the quorum believes to be here. */
    private boolean lossy;

    /** An older copy has replaced the volume since the last registration. */
    private boolean replaced;

    /** Its disk has ever lost something that it had acknowledged. */
    private boolean wentBack;

    private @Nullable SimulatedProcess process;
    private boolean paused;
    private final List<Runnable> inbox = new ArrayList<>();
    private boolean machineOn = true;

    boolean diskFull;
    int flushMillisMax = 5;

    SimulatedNode(int id, World world, int partitions) {
        this.id = id;
        this.world = world;
        this.logs = new ReplicaLog[partitions];
        this.memories = new CheckpointEntry[partitions];
        Arrays.fill(memories, CheckpointEntry.NONE);
        this.directoryId = world.random().nextUuid();
    }

    int id() {
        return id;
    }

    @Nullable SimulatedProcess process() {
        return process;
    }

    boolean isRunning() {
        return process != null;
    }

    boolean isPaused() {
        return paused;
    }

    /** The process, if a connection to it can be made. */
    @Nullable SimulatedProcess reachableProcess() {
        return process;
    }

    boolean machineOn() {
        return machineOn;
    }

    UUID directoryId() {
        return directoryId;
    }

    CheckpointEntry memory(int partition) {
        return memories[partition];
    }

    void save(int partition, CheckpointEntry memory) {
        memories[partition] = memory;
    }

    boolean isLossy() {
        return lossy;
    }

    boolean isReplaced() {
        return replaced;
    }

    boolean hasGoneBack() {
        return wentBack;
    }

    @Nullable ReplicaLog log(int partition) {
        return logs[partition];
    }

    ReplicaLog openLog(int partition) {
        ReplicaLog log = logs[partition];
        if (log == null) {
            log = new ReplicaLog();
            logs[partition] = log;
        }
        return log;
    }

    void deleteLog(int partition) {
        logs[partition] = null;
    }

    /** Runs what happens to a process, unless it is gone; while it stands still, later. */
    void run(SimulatedProcess whose, Runnable action) {
        if (process != whose) {
            return;
        }
        if (paused) {
            inbox.add(action);
        } else {
            action.run();
        }
    }

    void start() {
        boolean sameBoot = machineOn;
        machineOn = true;
        SimulatedProcess started = new SimulatedProcess(this, world);
        process = started;
        Rules shell = world.rules();
        boolean clean = cleanMarker || (shell.trustsSameBoot() && sameBoot);
        cleanMarker = false;
        world.trace().add("n" + id + " starts" + (clean ? "" : ", uncleanly"));
        started.start(
                clean,
                shell.reportsPreviousEpoch() ? OptionalLong.of(cleanEpoch) : OptionalLong.empty());
    }

    void pause() {
        world.trace().add("n" + id + " stands still");
        paused = true;
    }

    void resume() {
        if (!paused) {
            return;
        }
        world.trace().add("n" + id + " goes on");
        paused = false;
        List<Runnable> all = new ArrayList<>(inbox);
        inbox.clear();
        SimulatedProcess whose = process;
        if (whose != null) {
            all.forEach(action -> run(whose, action));
        }
    }

    /** The process dies; what it wrote is in the page cache. */
    void kill() {
        world.trace().add("n" + id + " is killed");
        end(false);
    }

    /** The process has ended in good order, and all is on the disk. */
    void stopped(long brokerEpoch) {
        world.trace().add("n" + id + " stopped");
        cleanMarker = true;
        cleanEpoch = brokerEpoch;
        for (ReplicaLog log : logs) {
            if (log != null) {
                log.flush(log.end());
            }
        }
        end(false);
    }

    /** What is not on the disk yet may be gone, from any record on. */
    void cutPower() {
        world.trace().add("n" + id + " loses power");
        end(true);
        machineOn = false;
        dropUnsynced();
    }

    /** The volume is detached by force: the process dies, and the boot id stays. */
    void losePages() {
        world.trace().add("n" + id + " loses its unsynced pages");
        end(false);
        dropUnsynced();
    }

    /** Each log starts at the oldest segment that is left. */
    void loseLogStarts() {
        world.trace().add("n" + id + " loses its checkpoint and oldest segments");
        end(false);
        for (ReplicaLog log : logs) {
            if (log != null && log.end() > log.start()) {
                int records = (int) (log.end() - log.start());
                log.inferStart(
                        log.start()
                                + (long) world.random().nextInt(2)
                                        * world.random().nextInt(records));
            }
        }
        cleanMarker = false;
        replaced = true;
        lossy = true;
        wentBack = true;
    }

    /** What an operator does with a halted replica: moves its directory away and restarts. */
    void discardReplica(int partition) {
        world.trace().add("n" + id + " discards its replica of p" + partition);
        end(false);
        logs[partition] = null;
        lossy = true;
        wentBack = true;
        start();
    }

    /** Copies the volume as it is, to be restored later. */
    void copyVolume() {
        copy =
                new Volume(
                        Arrays.stream(logs)
                                .map(log -> Optional.ofNullable(log).map(ReplicaLog::copy))
                                .toList(),
                        List.of(memories),
                        directoryId,
                        cleanMarker,
                        cleanEpoch);
    }

    /** Puts the last copy back; returns whether there is one. */
    boolean restoreVolume() {
        Volume old = copy;
        if (old == null) {
            return false;
        }
        world.trace().add("n" + id + " gets an older copy of its volume");
        end(false);
        for (int i = 0; i < logs.length; i++) {
            logs[i] = old.logs().get(i).orElse(null);
            memories[i] = old.memories().get(i);
        }
        directoryId = old.directoryId();
        cleanMarker = old.cleanMarker();
        cleanEpoch = old.cleanEpoch();
        copy = null;
        replaced = true;
        lossy = true;
        wentBack = true;
        return true;
    }

    private void dropUnsynced() {
        for (int i = 0; i < logs.length; i++) {
            ReplicaLog log = logs[i];
            if (log != null) {
                int unsynced = (int) (log.end() - log.durableEnd());
                log.cut(log.durableEnd() + world.random().nextInt(unsynced + 1));
                log.flush(log.end());
            }
        }
        lossy |= !world.options().fsync() && !cleanMarker;
        wentBack |= lossy;
    }

    /** The disk is replaced by an empty one. */
    void loseDisk() {
        world.trace().add("n" + id + " loses its disk");
        end(false);
        for (int i = 0; i < logs.length; i++) {
            logs[i] = null;
        }
        directoryId = world.random().nextUuid();
        Arrays.fill(memories, CheckpointEntry.NONE);
        cleanMarker = true;
        cleanEpoch = -1;
        lossy = true;
        wentBack = true;
    }

    private void end(boolean silently) {
        SimulatedProcess ended = process;
        process = null;
        paused = false;
        inbox.clear();
        if (ended != null) {
            world.network().gone(ended, silently);
            if (!silently) {
                world.calls().hearEndOf(ended);
            }
        }
    }

    /** The quorum knows of this incarnation, and of how it started. */
    void registered(UUID incarnation) {
        SimulatedProcess running = process;
        if (running != null && running.incarnation().equals(incarnation)) {
            lossy = false;
            replaced = false;
        }
    }
}
