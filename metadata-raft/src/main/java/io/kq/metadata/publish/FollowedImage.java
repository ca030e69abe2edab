package io.kq.metadata.publish;

import io.kq.metadata.image.HistoryPoint;
import io.kq.metadata.image.HistoryPoint.Verdict;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The image of a node that follows a voter's feed. It applies batches with the same {@link
 * ImageTransition} as the voters, so the images are identical. Not thread-safe.
 */
public final class FollowedImage implements FeedItem.Visitor<Optional<MetadataDelta>> {

    private MetadataImage image;

    /** The records of a snapshot that is still incomplete. */
    private final List<MetadataRecord> parts = new ArrayList<>();

    /** Starts from the image that the node already has. */
    public FollowedImage(MetadataImage initial) {
        this.image = initial;
    }

    public MetadataImage image() {
        return image;
    }

    /** Discards an incomplete snapshot when the stream ends. */
    public void onStreamEnd() {
        parts.clear();
    }

    /**
     * Applies an item.
     *
     * @return the delta, or empty for a heartbeat or an incomplete snapshot
     * @throws RejectedException NOT_READY if the item's index is not above the image's, or its term
     *     is lower. A node's metadata never goes backwards, whichever voter it follows (invariant
     *     M9)
     * @throws MetadataRolledBackException if the sender has replaced a batch of this image
     */
    public Optional<MetadataDelta> apply(FeedItem item) {
        return item.accept(this);
    }

    @Override
    public Optional<MetadataDelta> onImage(FeedItem.ImagePart item) {
        parts.addAll(item.records());
        if (!item.last()) {
            return Optional.empty();
        }
        checkForward(item);
        List<MetadataRecord> records = List.copyOf(parts);
        parts.clear();
        MetadataImage before = image;
        image = ImageRecords.restore(records, item.index(), item.term());
        return Optional.of(MetadataDelta.between(before, image));
    }

    @Override
    public Optional<MetadataDelta> onBatch(FeedItem.Batch item) {
        checkForward(item);
        MetadataDelta delta = ImageTransition.apply(image, item.batch(), item.index(), item.term());
        image = delta.after();
        return Optional.of(delta);
    }

    @Override
    public Optional<MetadataDelta> onHeartbeat(FeedItem.Heartbeat item) {
        item.latestTerm().ifPresent(this::checkSameHistory);
        return Optional.empty();
    }

    /**
     * A voter that merely lags has only terms that this image has too. A rolled-back quorum begins
     * a new one, and would send no batch until it has passed this image.
     */
    private void checkSameHistory(ControllerTerm term) {
        long sequence = term.firstSequence();
        if (sequence <= image.cluster().lastBatchSequence()
                && new HistoryPoint(sequence, Optional.of(term)).in(image.cluster())
                        == Verdict.LOST) {
            throw new MetadataRolledBackException(sequence);
        }
    }

    private void checkForward(FeedItem item) {
        if (item.index() <= image.index() || item.term() < image.term()) {
            parts.clear();
            throw new RejectedException(
                    ErrorCode.NOT_READY,
                    "the metadata feed went back from index "
                            + image.index()
                            + " of term "
                            + image.term()
                            + " to "
                            + item.index()
                            + " of "
                            + item.term());
        }
    }
}
