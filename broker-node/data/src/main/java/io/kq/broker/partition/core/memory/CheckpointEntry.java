package io.kq.broker.partition.core.memory;

import io.kq.broker.partition.core.follower.KnownWatermark;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.decision.ReplicaReport.Outage;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A replica's entry in the replication checkpoint: its high watermark, and the outages of other
 * replicas, which tell an election that it need not wait for them. The entry may be older than the
 * log, which is safe, or newer, which shows that the log has lost records.
 *
 * @param watermarkEpoch the leader epoch in which {@code highWatermark} was learned, or -1
 * @param absences the other replicas that this one saw go down while it was in sync
 */
public record CheckpointEntry(long highWatermark, int watermarkEpoch, List<Absence> absences) {

    public static final CheckpointEntry NONE = new CheckpointEntry(0, -1, List.of());

    public CheckpointEntry {
        absences = List.copyOf(absences);
    }

    /**
     * Another replica's outage.
     *
     * @param logEndOffset this replica's log end when it saw the outage. Everything committed until
     *     then lies below it, so while this log reaches that far the absent one has nothing to add
     */
    public record Absence(Outage outage, long logEndOffset) {}

    /**
     * The high watermark that a restarted replica starts from. One that was saved before the last
     * unclean election is ignored, because the log may have been rewritten since without a new
     * checkpoint.
     */
    public KnownWatermark restored(long logEndOffset, History history) {
        return history.includes(watermarkEpoch)
                ? new KnownWatermark(Math.min(highWatermark, logEndOffset), watermarkEpoch, 0)
                : KnownWatermark.NONE;
    }

    /**
     * Returns this entry with the newer of the saved and the current high watermark. A saved one
     * above the log end is evidence of lost records, and stays until a later leader has sent
     * another.
     */
    public CheckpointEntry knowing(KnownWatermark current) {
        boolean newer =
                current.epoch() > watermarkEpoch
                        || (current.epoch() == watermarkEpoch && current.offset() > highWatermark);
        return newer ? new CheckpointEntry(current.offset(), current.epoch(), absences) : this;
    }

    /**
     * Returns this entry without the outages that have ended and, if this replica is in sync, with
     * those that have begun.
     */
    public CheckpointEntry seeing(
            int nodeId, long logEndOffset, PartitionImage partition, MetadataImage image) {
        boolean inSync = partition.isr().contains(nodeId) && !partition.unclean().contains(nodeId);
        List<Absence> ongoing = new ArrayList<>();
        for (int replica : partition.replicas()) {
            BrokerImage broker = image.brokers().get(replica);
            if (replica == nodeId || broker == null || !broker.fenced()) {
                continue;
            }
            Absence begun =
                    new Absence(new Outage(replica, broker.stateSinceMillis()), logEndOffset);
            absences.stream()
                    .filter(absence -> absence.outage().isOngoing(broker))
                    .findFirst()
                    .or(() -> Optional.of(begun).filter(_ -> inSync))
                    .ifPresent(ongoing::add);
        }
        return ongoing.equals(absences)
                ? this
                : new CheckpointEntry(highWatermark, watermarkEpoch, ongoing);
    }

    /**
     * What the replica reports to the controller for an election. An outage is included only if the
     * log still reaches the offset at which it was seen.
     */
    public Knowledge knowledge(long logEndOffset) {
        return new Knowledge(
                highWatermark,
                watermarkEpoch,
                absences.stream()
                        .filter(absence -> absence.logEndOffset() <= logEndOffset)
                        .map(Absence::outage)
                        .toList());
    }
}
