package io.kq.broker.partition;

/**
 * Which replicas a consumer accepts besides the leader.
 *
 * @param rack an in-sync follower in this rack may serve it; empty for none
 * @param direct the consumer follows redirects itself, and is never forwarded
 * @param allowsStale a {@link ReadSource#STALE} replica may serve it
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
