package io.kq.log.remote.format;

import java.util.Optional;

/**
 * How a transaction that is open at the end of an object has ended. Records are uploaded only once
 * their transaction has ended, so the footer knows this even if the marker is lost.
 *
 * @param leaderEpoch of the leader that uploaded the object, and so had the marker
 */
public record UploadedOutcome(boolean committed, int leaderEpoch) {

    /** Empty if the uploader did not know the transaction, because it had lost its records. */
    public static Optional<UploadedOutcome> of(
            TierEntry object, ObjectFooter footer, long producerId, long firstOffset) {
        Long known = footer.producers().transactions().open().get(producerId);
        if (known == null || known != firstOffset) {
            return Optional.empty();
        }
        boolean committed =
                footer.aborted().stream()
                        .noneMatch(aborted ->
                                aborted.producerId() == producerId
                                        && aborted.markerOffset() > firstOffset);
        return Optional.of(new UploadedOutcome(committed, TierKeys.leaderEpochOf(object.name())));
    }
}
