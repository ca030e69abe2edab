package io.kq.broker.simulation;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.files.CheckpointStore;
import io.kq.broker.partition.simulation.SimulatedQuorum;
import io.kq.log.CrashVolume;
import io.kq.metadata.decision.Registration;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.RandomSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What outlives a broker's process: its volume and its replication checkpoint. */
final class Machine implements CheckpointStore {

    final int id;
    final CrashVolume volume;

    private final Cluster cluster;
    private UUID directoryId;
    private long cleanEpoch = -1;
    private Optional<Map<TopicIdPartition, CheckpointEntry>> checkpoint = Optional.empty();
    private @Nullable Broker broker;

    Machine(Cluster cluster, int id, Path home) {
        this.cluster = cluster;
        this.id = id;
        this.volume =
                new CrashVolume(
                        home,
                        RandomSource.seeded(cluster.random.nextLong()),
                        cluster.bug != PlantedBug.FSYNC_DOES_NOTHING);
        this.directoryId = cluster.random.nextUuid();
    }

    @Nullable Broker broker() {
        return broker;
    }

    void start() {
        if (broker == null) {
            cluster.trace("n" + id + " starts");
            broker = new Broker(cluster, this);
        }
    }

    Registration registration(boolean closedCleanly) {
        boolean clean = closedCleanly || cluster.bug == PlantedBug.CRASH_REPORTED_AS_CLEAN;
        return new Registration(
                id,
                cluster.random.nextUuid(),
                SimulatedQuorum.CLUSTER,
                List.of(),
                "rack" + id,
                List.of(directoryId),
                clean,
                OptionalLong.of(clean ? cleanEpoch : -1),
                "simulated",
                false);
    }

    void stop() {
        if (broker != null) {
            long epoch = broker.membership.epoch();
            broker.close();
            crash(false);
            cleanEpoch = epoch;
        }
    }

    void crash(boolean powerCut) {
        if (broker != null) {
            cluster.trace("n" + id + (powerCut ? " loses power" : " exits"));
            // As on a node, only an orderly stop records it: a wiped store also looks clean.
            cleanEpoch =
                    cluster.bug == PlantedBug.CRASH_REPORTED_AS_CLEAN
                            ? broker.membership.epoch()
                            : -1;
            broker.kill();
            broker = null;
            volume.detach(powerCut);
        }
    }

    void loseDisk() {
        crash(false);
        volume.erase();
        directoryId = cluster.random.nextUuid();
        cleanEpoch = -1;
        checkpoint = Optional.empty();
    }

    @Override
    public Optional<Map<TopicIdPartition, CheckpointEntry>> read() {
        return checkpoint;
    }

    @Override
    public void write(Map<TopicIdPartition, CheckpointEntry> memories) {
        if (volume.hasPower()) {
            checkpoint = Optional.of(new HashMap<>(memories));
        }
    }
}
