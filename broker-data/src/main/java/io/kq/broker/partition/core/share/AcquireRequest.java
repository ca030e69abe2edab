package io.kq.broker.partition.core.share;

/**
 * What one fetch wants from one partition.
 *
 * @param exact whether {@code recordsMax} also applies within a batch (KIP-1206)
 * @param acquiresMarkers whether transaction markers are delivered, as Kafka's clients expect
 */
public record AcquireRequest(
        String memberId, long recordsMax, boolean exact, boolean acquiresMarkers) {}
