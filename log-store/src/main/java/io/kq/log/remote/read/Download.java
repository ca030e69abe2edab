package io.kq.log.remote.read;

import java.util.Comparator;
import java.util.function.Supplier;

/**
 * Something immutable that a {@link DownloadCache} can load.
 *
 * @param heapBytes reserved while it loads
 * @param loader blocking; fails with a {@link io.kq.protocol.RejectedException}
 */
record Download<T>(Key key, long heapBytes, Supplier<Loaded<T>> loader) {

    /**
     * Identifies a download, and what it yields.
     *
     * @param endOffset exclusive; not part of the identity
     */
    record Key(String scope, long baseOffset, long endOffset) {

        static final Comparator<Key> ORDER =
                Comparator.comparing(Key::scope).thenComparingLong(Key::baseOffset);

        /** Of something that is not a range of records. */
        static Key of(String objectKey) {
            return new Key(objectKey, 0, 0);
        }
    }

    record Loaded<T>(T value, long heapBytes) {}
}
