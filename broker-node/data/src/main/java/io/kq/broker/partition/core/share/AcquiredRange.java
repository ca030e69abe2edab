package io.kq.broker.partition.core.share;

/**
 * Offsets that a member now holds, from {@code firstOffset} to {@code lastOffset}, inclusive.
 *
 * @param deliveryCount including this delivery
 */
public record AcquiredRange(long firstOffset, long lastOffset, int deliveryCount) {

    public long count() {
        return lastOffset - firstOffset + 1;
    }
}
