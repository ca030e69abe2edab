package io.kq.mirror.schemas;

import io.kq.broker.schema.core.RegistryState;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Round;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import java.util.List;
import java.util.Map;

/**
 * Tells whether the source's registry has changed since it was read whole. Its API has no change
 * feed, but each change is a record in its topic.
 *
 * @param ends of the registry's topics before the read; empty if the source shows none
 * @param highestId as of those ends. The read may have copied higher ones.
 * @param copied this cluster's registry after the read
 */
public record RegistryLog(Map<TopicPartition, Long> ends, int highestId, RegistryState copied) {
    /** The default of Confluent's registry, and kq's. Each has one partition. */
    static final List<String> TOPICS = List.of("_schemas", RegistryRecord.TOPIC);

    /** Throws {@link SourceException} if a topic is unavailable, which shows no change. */
    public static Map<TopicPartition, Long> readEnds(Round round) {
        List<TopicPartition> partitions =
                TOPICS.stream()
                        .filter(round.cluster().topics()::containsKey)
                        .map(topic -> new TopicPartition(topic, 0))
                        .toList();
        if (partitions.isEmpty() || round.skips(Part.SCHEMAS)) {
            return Map.of();
        }
        Map<TopicPartition, Long> ends = round.source().endOffsets(round.cluster(), partitions);
        for (TopicPartition partition : partitions) {
            if (!ends.containsKey(partition)) {
                throw new SourceException(
                        "The registry's partition " + partition + " is unavailable on the source.");
            }
        }
        return ends;
    }

    /** Whether a topic has other new records than those of the versions that were copied since. */
    public boolean hasUncopiedChanges(Round round) {
        // First, so that no version is counted whose record follows the ends.
        RegistryState local = round.local().registry().state();
        Map<TopicPartition, Long> now = readEnds(round);
        if (!now.keySet().equals(ends.keySet())) {
            return true;
        }
        return now.entrySet().stream()
                .anyMatch(end -> {
                    long added = end.getValue() - ends.getOrDefault(end.getKey(), 0L);
                    return added != 0 && added != copiedRecords(end.getKey(), local);
                });
    }

    private long copiedRecords(TopicPartition log, RegistryState local) {
        List<VersionRecord> versions =
                local.subjects("")
                        .flatMap(local::newestFirst)
                        .filter(one -> one.id() > highestId || copied.version(one.name()).isEmpty())
                        .toList();
        if (!log.topic().equals(RegistryRecord.TOPIC)) {
            return versions.size();
        }
        // kq stores a new id in a record of its own.
        return versions.size()
                + versions.stream()
                        .map(VersionRecord::id)
                        .distinct()
                        .filter(id -> id > highestId || copied.definition(id).isEmpty())
                        .count();
    }
}
