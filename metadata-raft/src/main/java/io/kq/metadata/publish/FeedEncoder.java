package io.kq.metadata.publish;

import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the payloads of {@link FeedFrame}s, the messages in which a voter streams metadata to
 * nodes that are not voters. Called on the feed's thread.
 */
public interface FeedEncoder {

    byte[] batch(MetadataBatch batch);

    /**
     * Encodes records of an image.
     *
     * @param last whether they complete it
     */
    byte[] imagePart(List<MetadataRecord> records, boolean last);

    byte[] heartbeat(Optional<ControllerTerm> latestTerm);
}
