package io.kq.broker.disk;

/**
 * A node's disks at their worst, which a peer compares with its own at their best.
 *
 * @param worstNanos the longest probe of the last 10 s, including an unfinished one
 * @param busyNanos what probes took at least during the busiest 3 s of the last minute
 */
public record DiskLatency(long worstNanos, long busyNanos) {
    DiskLatency max(DiskLatency other) {
        return new DiskLatency(
                Math.max(worstNanos, other.worstNanos), Math.max(busyNanos, other.busyNanos));
    }
}
