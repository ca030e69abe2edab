package io.kq.metadata.publish;

/** The transport's handle on one follower's feed. Any thread may call it. */
public interface FeedSubscription extends AutoCloseable {

    /** Resumes sending after the transport has become ready again. */
    void resume();

    /** Stops sending to the follower. Idempotent. */
    @Override
    void close();
}
