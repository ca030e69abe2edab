package io.kq.metadata.publish;

/** Serves the committed metadata to nodes that are not voters. Any thread may call it. */
public interface MetadataFeed {

    /**
     * Starts a follower's feed. It sends the batches after {@code lastIndex} if they are still
     * retained, and otherwise a snapshot in parts and then batches. It also sends a heartbeat every
     * 500 ms.
     *
     * @param lastIndex the index of the follower's image, or -1 if it has none
     * @param lastTerm the term of the follower's image
     */
    FeedSubscription follow(long lastIndex, long lastTerm, FeedListener listener);
}
