package io.kq.broker.partition;

/**
 * Which replicas a consumer accepts besides the leader.
 *
 * @param rack an in-sync follower in this rack; empty: none
 * @param direct it goes to another node itself when told to, and is never forwarded
 * @param allowsStale a {@link ReadSource#STALE} one
 */
public record ReadOptions(String rack, boolean direct, boolean allowsStale) {

    /** Whether a leader may send the consumer to a follower. */
    public boolean isRedirectable() {
        return direct && !rack.isEmpty();
    }

    ReadOptions withoutRack() {
        return new ReadOptions("", direct, allowsStale);
    }
}
