package io.kq.broker.tiering;

import io.kq.log.remote.format.ManifestDraft;
import java.time.Duration;

/**
 * The settings of uploads and deletions.
 *
 * @param uploadInterval records are uploaded when they have waited this long
 * @param retentionInterval between two checks of a partition's total retention
 * @param deleteDelay for which readers may still use an object that is no longer listed
 * @param objectBytes of batches in one object, unless one batch is larger
 * @param pageEntries of one manifest page
 */
public record TieringConfig(
        Duration uploadInterval,
        Duration retentionInterval,
        Duration deleteDelay,
        int objectBytes,
        int pageEntries) {

    private static final int OBJECT_BYTES = 64 << 20;

    /** With the standard sizes. */
    public TieringConfig(
            Duration uploadInterval, Duration retentionInterval, Duration deleteDelay) {
        this(
                uploadInterval,
                retentionInterval,
                deleteDelay,
                OBJECT_BYTES,
                ManifestDraft.PAGE_ENTRIES);
    }
}
