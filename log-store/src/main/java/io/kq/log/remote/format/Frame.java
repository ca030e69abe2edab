package io.kq.log.remote.format;

import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * What surrounds every footer, manifest and page: a magic number and a version before the body, and
 * after it the size of the whole frame and a CRC-32C of all other bytes. Numbers are big-endian.
 * With the size at the end, an object's footer can be found without a manifest.
 *
 * @param kind for messages
 */
record Frame(String kind, int magic) {

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 4 + 1;
    static final int TAIL_BYTES = 4 + 4;

    /** Writes one value. */
    interface Writer<T> {
        void write(T value, DataOutput out) throws IOException;
    }

    <T> byte[] encode(T value, Writer<T> body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            out.writeInt(magic);
            out.writeByte(VERSION);
            body.write(value, out);
            out.writeInt(out.size() + TAIL_BYTES);
            out.writeInt(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] frame = bytes.toByteArray();
        ByteBuffer.wrap(frame).putInt(frame.length - 4, crc(frame));
        return frame;
    }

    /**
     * The value in a frame.
     *
     * @throws DamagedObjectException for any bytes that {@link #encode} does not produce
     */
    <T> T decode(byte[] frame, Function<ByteBuffer, T> body) {
        ByteBuffer in = ByteBuffer.wrap(frame);
        if (frame.length < HEAD_BYTES + TAIL_BYTES || in.getInt() != magic) {
            throw damaged("it does not start with the magic number");
        }
        if (in.getInt(frame.length - TAIL_BYTES) != frame.length
                || in.getInt(frame.length - 4) != crc(frame)) {
            throw damaged("its checksum does not match");
        }
        byte version = in.get();
        if (version != VERSION) {
            throw new DamagedObjectException(
                    "the "
                            + kind
                            + " has format version "
                            + version
                            + ", but this version of kq reads only "
                            + VERSION);
        }
        in.limit(frame.length - TAIL_BYTES);
        try {
            T value = body.apply(in);
            if (in.hasRemaining()) {
                throw damaged(in.remaining() + " bytes follow its last field");
            }
            return value;
        } catch (BufferUnderflowException e) {
            throw damaged("it ends inside a field");
        } catch (IllegalArgumentException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
    }

    DamagedObjectException damaged(String reason) {
        return new DamagedObjectException("the " + kind + " is damaged: " + reason);
    }

    private static int crc(byte[] frame) {
        CRC32C crc = new CRC32C();
        crc.update(frame, 0, frame.length - 4);
        return (int) crc.getValue();
    }

    static <T> void writeList(List<T> values, Writer<T> element, DataOutput out)
            throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            element.write(value, out);
        }
    }

    static <T> List<T> readList(ByteBuffer in, Function<ByteBuffer, T> element) {
        List<T> values = new ArrayList<>();
        for (int left = readCount(in); left > 0; left--) {
            values.add(element.apply(in));
        }
        return values;
    }

    static void writeBytes(byte[] bytes, DataOutput out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[readCount(in)];
        in.get(bytes);
        return bytes;
    }

    static void writeText(String text, DataOutput out) throws IOException {
        writeBytes(text.getBytes(StandardCharsets.UTF_8), out);
    }

    static String readText(ByteBuffer in) {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static int readCount(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) {
            throw new IllegalArgumentException("a count of " + count + " exceeds its size");
        }
        return count;
    }
}
