package io.kq.log.remote;

import io.kq.log.io.LogBytes;
import io.kq.runtime.io.FileProblem;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * The bytes of an object to be stored, as ranges of files and arrays. A store may read them several
 * times, so they must not change until the put returns.
 */
public final class ObjectContent {

    private record Part(LogBytes source, long position, long sizeBytes) {}

    private final List<Part> parts;

    private ObjectContent(List<Part> parts) {
        this.parts = parts;
    }

    /** The array is not copied. */
    public static ObjectContent of(byte[] bytes) {
        LogBytes source =
                (target, position) -> {
                    int count = (int) Math.min(target.remaining(), bytes.length - position);
                    target.put(bytes, (int) position, count);
                    return count;
                };
        return of(source, 0, bytes.length);
    }

    public static ObjectContent of(LogBytes source, long position, long sizeBytes) {
        return new ObjectContent(List.of(new Part(source, position, sizeBytes)));
    }

    /** This content followed by another. */
    public ObjectContent then(ObjectContent next) {
        return new ObjectContent(Stream.concat(parts.stream(), next.parts.stream()).toList());
    }

    public long sizeBytes() {
        return parts.stream().mapToLong(Part::sizeBytes).sum();
    }

    /** A stream from the start. It fails with an {@link ObjectStoreException} of kind SOURCE. */
    public InputStream open() {
        return new Reader();
    }

    private final class Reader extends InputStream {

        private int index;

        /** Of the part at {@link #index}. */
        private long doneBytes;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            while (index < parts.size() && doneBytes == parts.get(index).sizeBytes()) {
                index++;
                doneBytes = 0;
            }
            if (index == parts.size()) {
                return -1;
            }
            Part part = parts.get(index);
            int wanted = (int) Math.min(length, part.sizeBytes() - doneBytes);
            int count = read(part, ByteBuffer.wrap(target, offset, wanted).slice());
            doneBytes += count;
            return count;
        }

        private int read(Part part, ByteBuffer target) throws ObjectStoreException {
            long position = part.position() + doneBytes;
            try {
                int count = part.source().read(target, position);
                if (count <= 0) {
                    throw new EOFException("the file ends at position " + position);
                }
                return count;
            } catch (IOException e) {
                throw new ObjectStoreException(
                        ObjectStoreException.Kind.SOURCE,
                        "the data to upload cannot be read: " + FileProblem.of(e),
                        e);
            }
        }
    }
}
