package io.kq.log.remote.read;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.tier.TierPointer;

/**
 * An object that a read has found missing or damaged.
 *
 * @param manifest the name of the tier's manifest if rebuilding that can repair the damage, else
 *     empty
 * @param endOffset of the records that cannot be read
 * @param problem names the object
 */
public record DamagedObject(
        TopicIdPartition id,
        TopicPartition partition,
        long generation,
        String manifest,
        long endOffset,
        String problem) {

    /** False once retention, DeleteRecords or a newer manifest has made it unnecessary. */
    public boolean isNeededBy(TierPointer pointer) {
        return pointer.generation() == generation
                && pointer.startOffset() < endOffset
                && (manifest.isEmpty() || manifest.equals(pointer.manifest()));
    }
}
