package io.kq.broker.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Recognizes the topics with the offsets of Kafka Connect's source connectors by their keys,
 * because they can have any name. Blocking.
 */
record ConnectOffsets(CutSource source) {

    /**
     * Returns the earlier ends of those partitions that have received such offsets between two
     * readings. It reads one key of each topic that has received anything.
     */
    Map<TopicIdPartition, Long> select(
            Map<TopicIdPartition, Long> earlierEnds, Map<TopicIdPartition, Long> laterEnds)
            throws InterruptedException {
        Map<UUID, Boolean> hasOffsets = new HashMap<>();
        for (Map.Entry<TopicIdPartition, Long> earlier : earlierEnds.entrySet()) {
            TopicIdPartition id = earlier.getKey();
            long later = laterEnds.getOrDefault(id, earlier.getValue());
            if (later > earlier.getValue() && !hasOffsets.containsKey(id.topicId())) {
                Optional<byte[]> key = source.firstKey(id, earlier.getValue(), later);
                key.ifPresent(bytes -> hasOffsets.put(id.topicId(), isOffsetKey(bytes)));
            }
        }
        Map<TopicIdPartition, Long> selected = new HashMap<>(earlierEnds);
        selected.keySet().removeIf(id -> !hasOffsets.getOrDefault(id.topicId(), false));
        return selected;
    }

    /** Connect writes a JSON array of the connector's name and its source partition, or null. */
    private static boolean isOffsetKey(byte[] key) {
        String text = new String(key, ISO_8859_1);
        return text.startsWith("[\"") && (text.endsWith("}]") || text.endsWith("\",null]"));
    }
}
