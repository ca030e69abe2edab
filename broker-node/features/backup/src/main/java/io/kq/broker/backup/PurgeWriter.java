package io.kq.broker.backup;

import io.kq.broker.backup.RemainingCopies.Copy;
import io.kq.broker.tiering.RecordPurge;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Orders the erasure of a topic's deleted records from the restore points. Blocking. */
public record PurgeWriter(
        CutSource source, TierStarts tiers, StoredPurges purges, Clock clock, RandomSource random) {

    /** Commits the starts of tiers, unless their leaders have changed since the image. */
    @FunctionalInterface
    public interface TierStarts {
        CompletableFuture<?> advance(MetadataImage image, Map<TopicIdPartition, Long> starts);
    }

    /**
     * Returns once the order is in the store. The leaders then delete the objects.
     *
     * @param force whether to purge although restores can still bring other records back
     * @param mayName whether the caller may know of a topic
     * @return a sentence for each place where records stay
     * @throws RejectedException TOPIC_NOT_FOUND, FAILED_PRECONDITION, UPGRADE_NEEDED, NO_LEADER,
     *     STORAGE_FAULT
     */
    public List<String> purge(String name, boolean force, Predicate<String> mayName)
            throws InterruptedException {
        MetadataImage image = source.image();
        TopicImage topic =
                image.topic(name)
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.TOPIC_NOT_FOUND,
                                        "Topic '" + name + "' does not exist."));
        if (!image.brokerConfigs().backsUp()) {
            throw noBackup();
        }
        Capability.PURGES.require(image.cluster().metadataVersion(), "Purging deleted records");
        List<TierId> ended = endedTiers(topic, image);
        Map<TopicIdPartition, Long> starts = starts(topic, image, !ended.isEmpty());
        List<String> remaining = new ArrayList<>(removedKeys(topic, starts, image));
        try {
            if (!force) {
                requireNoneRestorable(
                        name, remaining, new RemainingCopies(purges.store(), image, mayName));
            }
            advanceTiers(image, starts);
            purges.add(
                    RecordPurge.of(
                            image.cluster(),
                            topic.id(),
                            clock.epochMillis(),
                            byKeys(starts, ended, image)),
                    random.nextUuid());
        } catch (ObjectStoreException e) {
            throw new RejectedException(
                            ErrorCode.STORAGE_FAULT,
                            "The purge was not confirmed: " + e.getMessage() + ". Repeat it.")
                    .indefinite();
        }
        if (!image.cluster().supports(Capability.OBJECT_TRIMMING)) {
            remaining.add(
                    "Purged records that share an object with later ones stay in it until"
                            + " metadata.version is 10: repeat the purge after the upgrade.");
        }
        // Read again, because a copy from a point may have begun since the check.
        remaining.addAll(remainingCopies(name, mayName));
        return remaining;
    }

    /**
     * A sentence for each place outside the topic of that name where its records may be.
     *
     * @throws RejectedException STORAGE_FAULT
     */
    public List<String> remainingCopies(String name, Predicate<String> mayName) {
        RemainingCopies copies = new RemainingCopies(purges.store(), source.image(), mayName);
        try {
            return Stream.concat(
                            copies.inTopics(name).stream().map(Copy::description),
                            copies.inStore().stream())
                    .toList();
        } catch (ObjectStoreException e) {
            throw new RejectedException(
                            ErrorCode.STORAGE_FAULT,
                            "The search for remaining records failed: "
                                    + e.getMessage()
                                    + ". Repeat it.")
                    .indefinite();
        }
    }

    private static void requireNoneRestorable(
            String name, List<String> inTopic, RemainingCopies copies) throws ObjectStoreException {
        List<String> reasons = new ArrayList<>(inTopic);
        copies.inTopics(name).stream()
                .filter(Copy::restorable)
                .forEach(copy -> reasons.add(copy.description()));
        if (!reasons.isEmpty()) {
            throw new RejectedException(
                            ErrorCode.FAILED_PRECONDITION,
                            "Nothing was purged, because restores could still bring records back. "
                                    + String.join(" ", reasons))
                    .with("field", "force");
        }
    }

    /** A purge erases by offset, and the earlier values of a key can be anywhere in the log. */
    private static List<String> removedKeys(
            TopicImage topic, Map<TopicIdPartition, Long> starts, MetadataImage image) {
        boolean hasLaterRecords =
                image.tiers().pointersOf(topic.id()).entrySet().stream()
                        .anyMatch(at ->
                                at.getValue().endOffset() > starts.getOrDefault(at.getKey(), 0L));
        if (!hasLaterRecords || !BackupSettings.mayOvertakeCuts(topic.id(), image)) {
            return List.of();
        }
        return List.of(
                "Topic '"
                        + topic.name()
                        + "' is or was compacted, and a purge erases only the records before its"
                        + " log start. Restore points keep the earlier values of tombstoned and"
                        + " overwritten keys for remote.backup.retention plus two days.");
    }

    /** Points still list the copy from before the topic's backup was turned off. */
    private static List<TierId> endedTiers(TopicImage topic, MetadataImage image) {
        return image.tiers().tombstones().stream()
                .filter(tier -> tier.topicId().equals(topic.id()))
                .toList();
    }

    private static Map<TierKeys, Long> byKeys(
            Map<TopicIdPartition, Long> starts, List<TierId> ended, MetadataImage image) {
        Map<TierKeys, Long> byKeys = new HashMap<>();
        starts.forEach((id, start) -> {
            image.tiers()
                    .pointer(id)
                    .ifPresent(pointer -> byKeys.put(TierKeys.of(id, pointer), start));
            ended.forEach(tier -> byKeys.put(new TierKeys(id, tier.generation()), start));
        });
        return byKeys;
    }

    /** An undelete restores from the tiers' starts, which lag behind those of the logs. */
    private void advanceTiers(MetadataImage image, Map<TopicIdPartition, Long> starts)
            throws InterruptedException {
        Map<TopicIdPartition, Long> ofTiers = new HashMap<>(starts);
        ofTiers.keySet().removeIf(id -> image.tiers().pointer(id).isEmpty());
        try {
            tiers.advance(image, ofTiers).get();
        } catch (ExecutionException e) {
            throw new RejectedException(
                    ErrorCode.NO_LEADER,
                    "Nothing was purged: "
                            + RejectionCodec.fromThrowable(Objects.requireNonNull(e.getCause()))
                                    .getMessage()
                            + ". Repeat it.");
        }
    }

    public static RejectedException noBackup() {
        return new RejectedException(
                ErrorCode.FAILED_PRECONDITION,
                "There are no restore points to purge, because remote.backup.enable is false.");
    }

    /** Of the partitions that have a tier, or of all. */
    private Map<TopicIdPartition, Long> starts(TopicImage topic, MetadataImage image, boolean all)
            throws InterruptedException {
        List<TopicIdPartition> partitions =
                IntStream.range(0, topic.partitions().size())
                        .mapToObj(index -> new TopicIdPartition(topic.id(), index))
                        .filter(id -> all || image.tiers().pointer(id).isPresent())
                        .toList();
        Map<TopicIdPartition, Long> reported = source.logStarts(partitions);
        Map<TopicIdPartition, Long> starts = new HashMap<>();
        for (TopicIdPartition id : partitions) {
            Long start = reported.get(id);
            if (start == null) {
                throw new RejectedException(
                        ErrorCode.NO_LEADER,
                        "Nothing was purged, because partition "
                                + id.partition()
                                + " of '"
                                + topic.name()
                                + "' is unavailable.");
            }
            // Lost segments are no deletion, and the backup may be their only copy.
            boolean lost = start <= image.partition(id).orElseThrow().lostBeforeOffset();
            long tierStart = image.tiers().pointer(id).map(TierPointer::startOffset).orElse(0L);
            starts.put(id, lost ? tierStart : start);
        }
        return starts;
    }
}
