package io.kq.log.slice;

import io.kq.log.io.FileRange;
import io.kq.log.producer.AbortedTransaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a log read: a view of whole batches whose bytes need not have been loaded yet, like
 * a slice of Kafka's {@code FileRecords}. It stays readable until it is closed, even if its segment
 * is deleted. It has one owner at a time.
 */
public interface LogSlice extends AutoCloseable {

    /** The size of the slice; 0 if there was nothing to read. */
    int sizeBytes();

    /** The base offset of the first batch. Undefined for an empty slice. */
    long baseOffset();

    /**
     * The offset after the last batch, from which the next read continues. For an empty slice it is
     * the requested offset.
     */
    long nextOffset();

    /**
     * Whether the bytes were appended so recently that they are very likely in the page cache. A
     * hot slice may be read on an event loop.
     */
    boolean isHot();

    /**
     * Fills {@code target} from {@code position} within the slice. Blocking if not hot.
     *
     * @throws IllegalArgumentException if that range extends past the slice's end
     */
    void read(int position, ByteBuffer target) throws IOException;

    /**
     * Reads the whole slice and checks each batch's CRC. Callers verify a slice that is not hot
     * before they send it, so that corrupt data is never served. Blocking if not hot. Does nothing
     * once a check has passed.
     *
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT, naming the file and position
     */
    void verify() throws IOException;

    /**
     * As {@link #verify}, for a caller that will use sendfile through {@link #inFile}: it keeps no
     * copy of bytes that the check leaves in the page cache. A store can be configured so that this
     * method skips bytes that are already cached, and leaves their CRC check to the client. {@link
     * #verify} always checks them.
     */
    default void verifyInFile() throws IOException {
        verify();
    }

    /** Copies the whole slice to {@code out} through {@code scratch}. Blocking if not hot. */
    default void writeTo(OutputStream out, byte[] scratch) throws IOException {
        int size = sizeBytes();
        for (int done = 0; done < size; ) {
            int part = Math.min(scratch.length, size - done);
            read(done, ByteBuffer.wrap(scratch, 0, part));
            out.write(scratch, 0, part);
            done += part;
        }
    }

    /**
     * Returns a view of the bytes in direct memory, which is valid until the slice is closed. Null
     * if they are not in memory, in which case the caller uses {@link #read}.
     */
    default @Nullable ByteBuffer inPlace(int position, int count) throws IOException {
        return null;
    }

    /**
     * Returns the bytes as a file range for sendfile, which is valid until the slice is closed.
     * Null if they are in memory, or have no file to be sent from.
     */
    default @Nullable FileRange inFile(int position, int count) throws IOException {
        return null;
    }

    /**
     * For a {@code read_committed} read, the aborted transactions that have batches in the slice.
     */
    default List<AbortedTransaction> abortedTransactions() {
        return List.of();
    }

    @Override
    void close();
}
