package io.kq.broker.share;

import io.kq.broker.partition.Hold;
import io.kq.protocol.TopicPartition;

/**
 * A hold on retention or compaction that no {@link ShareReport} shows, because its share partition
 * is not loaded.
 *
 * @param reason a sentence that names the partition
 */
public record UnloadedHold(String groupId, String reason) {

    static UnloadedHold ofRetention(Hold hold, TopicPartition partition) {
        return new UnloadedHold(
                hold.name(),
                partition
                        + (hold.isKnown()
                                ? " keeps all records from offset "
                                        + hold.offset()
                                        + " on, because no group has claimed its scheduled jobs"
                                        + " yet."
                                : " keeps its expired records, because the group's coordinator or"
                                        + " state is unavailable."));
    }

    static UnloadedHold ofCompaction(Hold hold, TopicPartition partition) {
        return new UnloadedHold(
                hold.name(),
                partition
                        + " is not compacted, because its first record may be an unfinished job.");
    }
}
