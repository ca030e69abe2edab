package io.kq.broker.request.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.BatchRecord.Header;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A record of a dead-letter topic, parsed. Pure.
 *
 * @param offset in the dead-letter topic
 * @param topicId of the source
 * @param copy the original's key, value and headers, if the group copies them
 */
public record StoredLetter(
        long offset,
        long timestampMillis,
        String groupId,
        TopicPartition source,
        long sourceOffset,
        Optional<UUID> topicId,
        int deliveryCount,
        String cause,
        Optional<BatchRecord> copy) {

    /** Empty if the record is not a dead letter. */
    static Optional<StoredLetter> parse(BatchRecord record) {
        // The broker's headers come last. A record that was itself a dead letter has more before.
        List<Header> headers = record.headers();
        Map<String, String> facts = new HashMap<>();
        int ownCount = headers.size();
        while (ownCount > 0 && isNewFact(headers.get(ownCount - 1), facts)) {
            Header header = headers.get(--ownCount);
            byte[] value = header.value();
            facts.put(header.key(), value == null ? "" : new String(value, UTF_8));
        }
        String group = facts.get(DeadLetterHeaders.GROUP);
        String topic = facts.get(DeadLetterHeaders.TOPIC);
        if (group == null || topic == null) {
            return Optional.empty();
        }
        // Kafka does not mark its copies, and they can have been mirrored here.
        boolean copied =
                facts.containsKey(DeadLetterHeaders.COPY)
                        || record.key() != null
                        || record.value() != null;
        BatchRecord copy =
                new BatchRecord(
                        record.offset(),
                        record.timestampMillis(),
                        record.key(),
                        record.value(),
                        headers.subList(0, ownCount));
        try {
            int partition = Integer.parseInt(facts.getOrDefault(DeadLetterHeaders.PARTITION, ""));
            long offset = Long.parseLong(facts.getOrDefault(DeadLetterHeaders.OFFSET, ""));
            if (offset < 0) {
                return Optional.empty();
            }
            return Optional.of(
                    new StoredLetter(
                            record.offset(),
                            record.timestampMillis(),
                            group,
                            new TopicPartition(topic, partition),
                            offset,
                            Optional.ofNullable(facts.get(DeadLetterHeaders.TOPIC_ID))
                                    .map(UUID::fromString),
                            Integer.parseInt(
                                    facts.getOrDefault(DeadLetterHeaders.DELIVERY_COUNT, "0")),
                            facts.getOrDefault(DeadLetterHeaders.MESSAGE, ""),
                            copied ? Optional.of(copy) : Optional.empty()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean isNewFact(Header header, Map<String, String> facts) {
        return header.key().startsWith(DeadLetterHeaders.PREFIX)
                && !facts.containsKey(header.key());
    }
}
