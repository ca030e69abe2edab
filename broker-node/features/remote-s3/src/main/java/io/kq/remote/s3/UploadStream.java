package io.kq.remote.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;

/**
 * The body of a put, read on other threads. The SDK ends a request that times out by interrupting
 * its thread. If that thread were reading a segment, the file would be closed for the log's writer
 * and readers too. The SDK also asks for only 4 KiB at a time. One thread.
 */
final class UploadStream extends InputStream {

    private static final int BUFFER_BYTES = 256 << 10;

    private final InputStream source;
    private final ExecutorService readers;
    private final ByteBuffer buffer;

    UploadStream(InputStream source, long sizeBytes, ExecutorService readers) {
        this.source = source;
        this.readers = readers;
        this.buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, sizeBytes + 1)).limit(0);
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(buffer.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, buffer.remaining());
        buffer.get(target, offset, count);
        return count;
    }

    /** False at the end. */
    private boolean fill() throws IOException {
        if (buffer.hasRemaining()) {
            return true;
        }
        byte[] bytes = buffer.array();
        try {
            int count = readers.submit(() -> source.readNBytes(bytes, 0, bytes.length)).get();
            buffer.clear().limit(count);
            return count > 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request has timed out");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
    }
}
