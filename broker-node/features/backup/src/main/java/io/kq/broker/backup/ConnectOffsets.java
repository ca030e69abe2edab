package io.kq.broker.backup;

import io.kq.broker.backup.CutSource.RecordKey;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts the topics with the offsets of Kafka Connect's source connectors. They can have any name, so
 * it recognizes them by their keys. A connector's output can have such keys too, as when it copies
 * another cluster's offsets. No order of reading is safe among these topics, so it finds ends that
 * all their partitions had at one moment. One thread; blocking.
 */
final class ConnectOffsets {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectOffsets.class);

    /** Connect writes offsets in short bursts, and its transactions pause while commits wait. */
    private static final int READINGS_MAX = 100;

    /** Few, because commits wait for them in every cut if a topic never pauses. */
    private static final int READINGS_BEFORE_TOPIC_MAY_GROW = 10;

    /** What {@code JsonConverter} wraps a key in with {@code schemas.enable=true}. */
    private static final String ENVELOPE = "{\"schema\":null,\"payload\":";

    private final CutSource source;
    private final Predicate<String> isExcluded;

    /** Kept between cuts, so that no commit waits while keys are read. */
    private final Set<UUID> known = new HashSet<>();

    /** Reads the ends of all the partitions, or throws. */
    @FunctionalInterface
    interface Ends {
        Map<TopicIdPartition, Long> of(List<TopicIdPartition> partitions)
                throws InterruptedException;
    }

    ConnectOffsets(CutSource source, Predicate<String> isExcluded) {
        this.source = source;
        this.isExcluded = isExcluded;
    }

    /**
     * Returns simultaneous ends of the partitions of the known topics. A reading is such a snapshot
     * if the next one is equal, or if the readings before and after it differ from it in the same
     * single partition: all others had their ends while that one was read.
     *
     * <p>If none is found soon, the partitions of a single topic may differ, so that a busy topic
     * does not stop the backup. That leaves them without an order among themselves. But what a
     * connector writes to its own offsets topic is a position too, and an older one only repeats
     * work.
     *
     * @param compactedEnds a reading of all compacted topics
     * @throws RejectedException several of the topics grow all the time
     */
    Map<TopicIdPartition, Long> snapshot(Map<TopicIdPartition, Long> compactedEnds, Ends ends)
            throws InterruptedException {
        known.retainAll(topicsOf(compactedEnds.keySet()));
        Map<TopicIdPartition, Long> reading = new HashMap<>(compactedEnds);
        reading.keySet().removeIf(id -> !known.contains(id.topicId()));
        List<TopicIdPartition> partitions = List.copyOf(reading.keySet());
        Set<TopicIdPartition> grownBefore = Set.of();
        for (int count = 0; count < READINGS_MAX; count++) {
            Map<TopicIdPartition, Long> next = ends.of(partitions);
            Set<TopicIdPartition> grown = changed(reading, next);
            boolean isOnePartition = grown.size() == 1 && grown.equals(grownBefore);
            boolean isOneTopic =
                    count >= READINGS_BEFORE_TOPIC_MAY_GROW
                            && topicsOf(grown).size() == 1
                            && topicsOf(grown).equals(topicsOf(grownBefore));
            if (grown.isEmpty() || isOnePartition || isOneTopic) {
                return reading;
            }
            reading = next;
            grownBefore = grown;
        }
        // Their keys are read again, in case an ordinary topic had only a few of that form.
        Set<UUID> busy = topicsOf(grownBefore);
        known.removeAll(busy);
        LOG.warn("Failed to find a pause in the writes of Connect offsets topics={}", names(busy));
        throw new RejectedException(
                ErrorCode.FAILED_PRECONDITION,
                "topics with keys like those of Kafka Connect's offsets are written without a"
                        + " pause; the controller's log names them, and"
                        + " remote.backup.connect.offsets.exclude exempts those that are not"
                        + " Connect's");
    }

    /**
     * Returns whether a topic that was not known has received offsets between two readings, and
     * knows it from now on. It reads one key of each such topic that has received anything.
     */
    boolean discovers(
            Map<TopicIdPartition, Long> earlierEnds, Map<TopicIdPartition, Long> laterEnds)
            throws InterruptedException {
        int countBefore = known.size();
        Set<UUID> examined = new HashSet<>(known);
        source.image().topics().values().stream()
                .filter(topic -> isExcluded.test(topic.name()))
                .forEach(topic -> examined.add(topic.id()));
        for (Map.Entry<TopicIdPartition, Long> earlier : earlierEnds.entrySet()) {
            TopicIdPartition id = earlier.getKey();
            long later = laterEnds.getOrDefault(id, earlier.getValue());
            if (later > earlier.getValue() && !examined.contains(id.topicId())) {
                Optional<RecordKey> key = source.firstKey(id, earlier.getValue(), later);
                key.ifPresent(any -> examined.add(id.topicId()));
                key.filter(ConnectOffsets::mayBeOffset).ifPresent(any -> known.add(id.topicId()));
            }
        }
        return known.size() > countBefore;
    }

    private static Set<TopicIdPartition> changed(
            Map<TopicIdPartition, Long> earlier, Map<TopicIdPartition, Long> later) {
        return earlier.entrySet().stream()
                .filter(end -> !end.getValue().equals(later.get(end.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static Set<UUID> topicsOf(Set<TopicIdPartition> partitions) {
        return partitions.stream().map(TopicIdPartition::topicId).collect(Collectors.toSet());
    }

    private List<String> names(Set<UUID> topics) {
        MetadataImage image = source.image();
        return topics.stream()
                .flatMap(id -> image.topic(id).stream())
                .map(TopicImage::name)
                .sorted()
                .toList();
    }

    /**
     * Connect writes a JSON array of the connector's name and its source partition, or null. A
     * wrong match loses nothing, but can delay restore points.
     */
    private static boolean mayBeOffset(RecordKey key) {
        String text = key.text();
        if (text.startsWith(ENVELOPE) && text.endsWith("}")) {
            text = text.substring(ENVELOPE.length(), text.length() - 1);
        }
        return !key.isReadable()
                || (text.startsWith("[\"") && (text.endsWith("}]") || text.endsWith("\",null]")));
    }
}
