package io.kq.metadata.publish;

/**
 * A {@link FeedItem} as a voter sends it. The payload is encoded once and shared by all followers;
 * the other fields are set when it is sent.
 *
 * @param payload never modified
 */
@SuppressWarnings("ArrayRecordComponent")
public record FeedFrame(
        Kind kind, long index, long term, int controllerId, long controllerTerm, byte[] payload) {

    /** What the payload encodes. */
    public enum Kind {
        IMAGE_PART,
        BATCH,
        /** The payload is empty. */
        HEARTBEAT
    }
}
