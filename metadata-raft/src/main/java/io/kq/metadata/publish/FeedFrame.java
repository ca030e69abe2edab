package io.kq.metadata.publish;

/**
 * A message of the metadata feed, which a voter streams to nodes that are not voters (its
 * followers), in encoded form; {@link FeedItem} is the decoded form. The payload is encoded once
 * and shared by all followers, and the other fields are set when it is sent.
 *
 * @param payload must not be modified
 */
@SuppressWarnings("ArrayRecordComponent")
public record FeedFrame(
        Kind kind, long index, long term, int controllerId, long controllerTerm, byte[] payload) {

    /** What the payload encodes. */
    public enum Kind {
        IMAGE_PART,
        BATCH,
        HEARTBEAT
    }
}
