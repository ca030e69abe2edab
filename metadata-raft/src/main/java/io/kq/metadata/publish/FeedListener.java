package io.kq.metadata.publish;

/**
 * The transport to one follower of a feed: a node that is not a voter, and receives the metadata
 * from one. Called on the feed's event loop.
 */
public interface FeedListener {

    /**
     * Whether the transport can take another frame without buffering it for long. While it cannot,
     * nothing is sent or queued, and a follower that falls behind the retained batches gets a
     * snapshot. Any thread may call it.
     */
    boolean isReady();

    /** Sends the next frame. It must not block. */
    void onFrame(FeedFrame frame);

    /** Ends the feed, because this node is stopping. */
    void onEnd();
}
