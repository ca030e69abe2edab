package io.kq.broker.tiering;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.TopicSettings;
import io.kq.log.PartitionLog;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A tiered partition that this node leads. Its lag is measured also while the store hangs. */
final class LedTier {

    private final PartitionLeader leader;
    private final UploadLag lag = new UploadLag();
    private final TierWriter writer;
    private final BackupUpkeep backup;
    private final AtomicBoolean busy = new AtomicBoolean();

    /** When the log was last looked at. Of the scheduler's thread. */
    private @Nullable Moment observed;

    private volatile Optional<TierStatus> status = Optional.empty();

    LedTier(
            PartitionLeader leader,
            TierServices services,
            StoreOwnership ownership,
            Supplier<TopicSettings> settings,
            Supplier<PointPins> pins) {
        this.leader = leader;
        LedLog log = new LeadersLog(leader);
        this.backup = new BackupUpkeep(log, pins, settings);
        this.writer =
                new TierWriter(
                        log,
                        services,
                        ownership,
                        topic -> settings.get().retention(topic),
                        lag,
                        backup);
    }

    PartitionLeader leader() {
        return leader;
    }

    boolean isRewriting() {
        return backup.isRewriting();
    }

    TierWriter writer() {
        return writer;
    }

    /** Set while a step is queued or running. */
    AtomicBoolean busy() {
        return busy;
    }

    Optional<TierStatus> status() {
        return status;
    }

    /** On the scheduler's thread; may block on the disk. */
    void observe(MetadataImage image, Moment now) {
        PartitionLog log = leader.log();
        Optional<TierPointer> pointer = image.tiers().pointer(log.partition());
        long uploaded = pointer.map(TierPointer::endOffset).orElseGet(log::logStartOffset);
        long end = log.logEndOffset();
        lag.observe(
                end,
                observed == null
                        ? now.nanos() - inheritedAge(uploaded, now).toNanos()
                        : observed.nanos());
        observed = now;
        status =
                Optional.of(
                        new TierStatus(
                                log.partition(),
                                leader.partition(),
                                log.sizeBytes(),
                                pointer.map(TierPointer::sizeBytes).orElse(0L),
                                Math.max(0, end - uploaded),
                                log.bytesFrom(uploaded),
                                lag.age(uploaded, now.nanos()),
                                writer.lastError()));
    }

    /** Only its timestamp tells how long a record has waited under earlier leaders. */
    private Duration inheritedAge(long offset, Moment now) {
        long timestamp = leader.log().batchTimestampAt(offset);
        return Duration.ofMillis(timestamp < 0 ? 0 : Math.max(0, now.millis() - timestamp));
    }
}
