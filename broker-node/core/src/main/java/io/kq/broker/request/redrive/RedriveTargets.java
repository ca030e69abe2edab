package io.kq.broker.request.redrive;

import io.kq.broker.request.group.ShareOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;

/**
 * The topics that a redrive may write to. Any producer to the dead-letter topic can name a source,
 * and subscribing needs only Describe, so a topic counts once the group has a start offset in it.
 * Pure.
 *
 * @param offsets all of the group's, also those hidden from the caller
 */
record RedriveTargets(String groupId, List<ShareOffset> offsets) {

    /** Only INVALID_RECORD lets a redrive skip the letter. */
    void require(String topic) {
        List<ShareOffset> own =
                offsets.stream().filter(one -> one.partition().topic().equals(topic)).toList();
        if (own.stream().anyMatch(RedriveTargets::isStarted)) {
            return;
        }
        for (ShareOffset one : own) {
            if (one.error().isPresent()) {
                throw one.error().get();
            }
        }
        // A group without any start was deleted, or its offsets were: its letters are probably
        // real.
        throw new RejectedException(
                offsets.stream().anyMatch(RedriveTargets::isStarted)
                        ? ErrorCode.INVALID_RECORD
                        : ErrorCode.FAILED_PRECONDITION,
                "The dead letter names the source '"
                        + topic
                        + "', which share group '"
                        + groupId
                        + "' does not consume. If it should, start a worker or reset its offsets"
                        + " there.");
    }

    private static boolean isStarted(ShareOffset offset) {
        return offset.startOffset() != ShareOffset.NONE;
    }
}
