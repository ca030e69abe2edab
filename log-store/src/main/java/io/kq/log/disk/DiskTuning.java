package io.kq.log.disk;

/**
 * The kernel features that a data directory may use, where its file system has them.
 *
 * @param preallocate allocate blocks ahead of appends; see {@link Preallocation}
 * @param directReads read cold data past the page cache; see {@link io.kq.log.io.DirectReads}
 */
public record DiskTuning(boolean preallocate, boolean directReads) {

    /** Everything enabled. */
    public static final DiskTuning STANDARD = new DiskTuning(true, true);
}
