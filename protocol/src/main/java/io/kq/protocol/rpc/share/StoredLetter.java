package io.kq.protocol.rpc.share;

import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.share.DeadLetter;
import io.kq.v1.Header;
import io.kq.v1.Record;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A record of a dead-letter topic, parsed. Pure.
 *
 * @param copy the original's key, value and headers, if the group copies them
 */
record StoredLetter(
        Record stored,
        String group,
        DeadLetter.Source source,
        Optional<UUID> topicId,
        int deliveryCount,
        String cause,
        Optional<Record> copy) {

    /** Empty if the record is not a dead letter. */
    static Optional<StoredLetter> parse(Record record) {
        // The broker's headers come last. A record that was itself a dead letter has more before.
        List<Header> headers = record.getHeadersList();
        Map<String, String> facts = new HashMap<>();
        int ownCount = headers.size();
        while (ownCount > 0 && isNewFact(headers.get(ownCount - 1), facts)) {
            Header header = headers.get(--ownCount);
            facts.put(header.getKey(), header.getValue().toStringUtf8());
        }
        String group = facts.get(DeadLetterHeaders.GROUP);
        String topic = facts.get(DeadLetterHeaders.TOPIC);
        if (group == null || topic == null) {
            return Optional.empty();
        }
        // Kafka does not mark its copies, and they can have been mirrored here.
        boolean copied =
                facts.containsKey(DeadLetterHeaders.COPY) || record.hasKey() || record.hasValue();
        Record copy =
                record.toBuilder()
                        .clearHeaders()
                        .addAllHeaders(headers.subList(0, ownCount))
                        .build();
        try {
            int partition = Integer.parseInt(facts.getOrDefault(DeadLetterHeaders.PARTITION, ""));
            long offset = Long.parseLong(facts.getOrDefault(DeadLetterHeaders.OFFSET, ""));
            return Optional.of(
                    new StoredLetter(
                            record,
                            group,
                            new DeadLetter.Source(new TopicPartition(topic, partition), offset),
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
        return header.getKey().startsWith(DeadLetterHeaders.PREFIX)
                && !facts.containsKey(header.getKey());
    }
}
