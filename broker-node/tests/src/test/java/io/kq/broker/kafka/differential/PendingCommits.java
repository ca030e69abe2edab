package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The partitions of topic "a" that have an offset in the open transaction, and those among them
 * that were committed again outside it. Only the latter may be stable on kq and not on Kafka.
 */
final class PendingCommits {

    private final Topic topic;
    private final Set<Integer> pending = new HashSet<>();
    private final Map<Integer, Long> laterOffsets = new HashMap<>();

    PendingCommits(Topic topic) {
        this.topic = topic;
    }

    void add(int partition) {
        pending.add(partition);
        laterOffsets.remove(partition);
    }

    void remove(int partition) {
        pending.remove(partition);
        laterOffsets.remove(partition);
    }

    void clear() {
        pending.clear();
        laterOffsets.clear();
    }

    /** Notes the offsets that an OffsetCommit has stored. */
    void onCommit(Exchange commit) {
        List<Integer> accepted =
                commit.as(OffsetCommitResponseData.class).topics().stream()
                        .filter(one ->
                                topic.name().equals(one.name()) || topic.id().equals(one.topicId()))
                        .flatMap(one -> one.partitions().stream())
                        .filter(one -> one.errorCode() == 0)
                        .map(one -> one.partitionIndex())
                        .filter(pending::contains)
                        .toList();
        ((OffsetCommitRequestData) commit.request())
                .topics().stream()
                        .filter(one -> topic.name().equals(one.name()))
                        .flatMap(one -> one.partitions().stream())
                        .filter(one -> accepted.contains(one.partitionIndex()))
                        .forEach(one ->
                                laterOffsets.put(one.partitionIndex(), one.committedOffset()));
    }

    /**
     * In a normalised OffsetFetch response, renames each partition that was committed again to
     * "recommitted-N", and its offset to "the later commit" if it is that.
     */
    void label(JsonObject response) {
        JsonObject partitions = response;
        for (String key : List.of("groups", "group", "topics", "a", "partitions")) {
            // Versions before 8 lack the first two levels.
            partitions = partitions.get(key) instanceof JsonObject child ? child : partitions;
        }
        for (Map.Entry<Integer, Long> later : laterOffsets.entrySet()) {
            if (partitions.remove(later.getKey().toString()) instanceof JsonObject partition) {
                partitions.add("recommitted-" + later.getKey(), partition);
                long offset =
                        partition.has("committedOffset")
                                ? partition.get("committedOffset").getAsLong()
                                : 0;
                if (!partition.has("errorCode") && offset == later.getValue()) {
                    partition.addProperty("committedOffset", "the later commit");
                }
            }
        }
    }
}
