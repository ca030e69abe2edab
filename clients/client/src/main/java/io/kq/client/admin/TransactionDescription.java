package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.util.List;

/**
 * A transactional id with the partitions and groups of its open transaction, as far as the caller
 * may describe them.
 */
public record TransactionDescription(
        TransactionListing listing, List<TopicPartition> partitions, List<String> groups) {

    public TransactionDescription {
        partitions = List.copyOf(partitions);
        groups = List.copyOf(groups);
    }
}
