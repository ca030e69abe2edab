package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A record that a share group has written to its dead-letter topic.
 *
 * @param partition the partition of the dead-letter topic
 * @param offset the offset in that partition
 * @param timestampMillis the timestamp of the dead letter
 * @param cause the broker's reason for making it a dead letter
 * @param redriven whether a redrive has sent it back or skipped it
 * @param original the key, value and headers, from the dead letter's copy or from the source
 * @param problem why there is no original
 */
public record DeadLetter(
        int partition,
        long offset,
        long timestampMillis,
        Source source,
        int deliveryCount,
        String cause,
        boolean redriven,
        Optional<BatchRecord> original,
        Optional<RejectedException> problem) {

    /** The partition and offset of the original record. */
    public record Source(TopicPartition partition, long offset) {}

    /**
     * A page of dead letters, sorted by partition and offset. A page can be empty without being the
     * last.
     *
     * @param topic the dead-letter topic
     * @param nextToken empty if this is the last page
     * @param ends the end offset of each partition of that topic
     */
    public record Page(
            String topic, List<DeadLetter> letters, String nextToken, Map<Integer, Long> ends) {}
}
