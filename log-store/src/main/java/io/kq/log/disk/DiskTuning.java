package io.kq.log.disk;

/**
 * The kernel features that a data directory may use, where its file system has them.
 *
 * @param preallocate allocate blocks ahead of appends, and write them back early; see {@link
 *     Preallocation} and {@link WriteBehind}
 * @param directReads read cold data past the page cache; see {@link io.kq.log.io.DirectReads}
 * @param checksCachedSends false: cached bytes that a consumer gets from their file are not checked
 */
public record DiskTuning(boolean preallocate, boolean directReads, boolean checksCachedSends) {

    /** Everything enabled. */
    public static final DiskTuning STANDARD = new DiskTuning(true, true);

    public DiskTuning(boolean preallocate, boolean directReads) {
        this(preallocate, directReads, true);
    }
}
