package io.kq.broker.request.log;

import io.kq.broker.partition.ack.Acks;
import io.kq.protocol.record.BatchBytes;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A produce request, as submitted to a {@link ProducePipeline}.
 *
 * @param timeout how long an acknowledgement may take
 * @param sizeBytes the bytes to charge to the client's quota
 * @param transaction null if the request has no transactional id
 */
public record ProduceCommand(
        List<Batch> batches,
        Acks acks,
        Duration timeout,
        int sizeBytes,
        @Nullable TransactionClaim transaction) {

    /**
     * One batch of the request.
     *
     * @param bytes called once the partition is authorized and routed; may throw a {@link
     *     RejectedException}. The bytes must stay valid until the request completes.
     */
    public record Batch(PartitionRef partition, Supplier<BatchBytes> bytes) {}
}
