package io.kq.broker.kafka.admin;

import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.TopicDecisions;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/**
 * Bounds the partitions that one CreatePartitions dry run makes the controller place. The capacity
 * of the brokers bounds a real run, but a dry run uses none of it up. One thread at a time.
 */
final class DryRunBudget {

    private static final int PARTITIONS_MAX = 100_000;

    private final MetadataImage image;
    private int partitionsLeft = PARTITIONS_MAX;

    DryRunBudget(MetadataImage image) {
        this.image = image;
    }

    /**
     * Counts the partitions that {@code operation} adds.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    void charge(AddPartitions operation) {
        int present =
                image.topic(operation.name()).map(topic -> topic.partitions().size()).orElse(0);
        int wanted = operation.partitionCount();
        if (wanted <= present || wanted > TopicDecisions.PARTITION_COUNT_MAX) {
            // The controller rejects it without placing anything.
            return;
        }
        if (wanted - present > partitionsLeft) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "One request can validate at most "
                            + PARTITIONS_MAX
                            + " new partitions. Validate this topic in another request.");
        }
        partitionsLeft -= wanted - present;
    }
}
