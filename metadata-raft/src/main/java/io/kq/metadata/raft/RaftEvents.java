package io.kq.metadata.raft;

import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.record.MetadataBatch;

/** The events of the metadata group. The threading rules of {@link GroupEvents} apply. */
public interface RaftEvents extends GroupEvents {

    /** An entry was applied; {@code delta.after()} is the committed image. Called in log order. */
    void onApplied(MetadataDelta delta, MetadataBatch batch);

    /** The image was replaced by a snapshot, which was read at startup or sent by the leader. */
    void onImageReplaced(MetadataDelta delta);
}
