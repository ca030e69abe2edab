package io.kq.metadata.publish;

import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Optional;

/** One message of the metadata feed from a voter to a follower. Items arrive in log order. */
public sealed interface FeedItem {

    /**
     * The index of the last log entry in the item or, for a heartbeat, the sender's applied index.
     */
    long index();

    /** The term of the entry at {@link #index}. */
    long term();

    /** The node id of the active controller as the sender knows it, or -1 if none. */
    int controllerId();

    /** The controller's term. */
    long controllerTerm();

    /** Calls the visitor's method for this kind of item. */
    <R> R accept(Visitor<R> visitor);

    /** One method per kind of item. */
    interface Visitor<R> {
        R onImage(ImagePart item);

        R onBatch(Batch item);

        R onHeartbeat(Heartbeat item);
    }

    /**
     * One part of a snapshot of the image at {@link #index}. The snapshot takes effect with the
     * part that has {@code last} set.
     */
    record ImagePart(
            long index,
            long term,
            int controllerId,
            long controllerTerm,
            List<MetadataRecord> records,
            boolean last)
            implements FeedItem {
        public ImagePart {
            records = List.copyOf(records);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onImage(this);
        }
    }

    /** One entry of the metadata log. */
    record Batch(long index, long term, int controllerId, long controllerTerm, MetadataBatch batch)
            implements FeedItem {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onBatch(this);
        }
    }

    /**
     * Shows that the sender is alive. It is sent periodically, and at once when the controller
     * changes.
     *
     * @param latestTerm the newest that the sender's metadata records, if it records any
     */
    record Heartbeat(
            long index,
            long term,
            int controllerId,
            long controllerTerm,
            Optional<ControllerTerm> latestTerm)
            implements FeedItem {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onHeartbeat(this);
        }
    }
}
