package io.kq.broker.kafka.codec;

import io.kq.broker.kafka.SliceRecords;
import io.kq.kafka.shaded.common.protocol.Writable;
import io.kq.kafka.shaded.common.record.internal.BaseRecords;
import io.kq.log.slice.LogSlice;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;

/** Receives a response from Kafka's generated encoders, and leaves gaps for large log slices. */
final class ResponseWritable implements Writable {

    /** A smaller slice is copied, which costs less than a system call of its own. */
    private static final int SEPARATE_SLICE_BYTES_MIN = 8 << 10;

    private static final int VARINT_PAYLOAD = 0x7f;
    private static final int VARINT_MORE = 0x80;
    private static final int VARINT_BITS = 7;

    private final ByteBuf fields;
    private final Queue<Gap> gaps = new ArrayDeque<>();

    /** A slice that is sent before the byte at {@code index} of the fields. */
    record Gap(int index, LogSlice slice) {}

    ResponseWritable(ByteBuf fields) {
        this.fields = fields;
    }

    static boolean leavesGapFor(SliceRecords records) {
        return records.sizeInBytes() >= SEPARATE_SLICE_BYTES_MIN;
    }

    /** Appends {@code count} bytes of a slice, from {@code position} on. */
    static void copy(LogSlice slice, int position, int count, ByteBuf target) throws IOException {
        target.ensureWritable(count);
        slice.read(position, target.nioBuffer(target.writerIndex(), count).slice());
        target.writerIndex(target.writerIndex() + count);
    }

    /** In the order of their indexes. */
    Queue<Gap> gaps() {
        return gaps;
    }

    @Override
    public void writeRecords(BaseRecords records) {
        if (!(records instanceof SliceRecords log)) {
            Writable.super.writeRecords(records);
        } else if (leavesGapFor(log)) {
            gaps.add(new Gap(fields.writerIndex(), log.slice()));
        } else if (log.sizeInBytes() > 0) {
            try {
                copy(log.slice(), 0, log.sizeInBytes(), fields);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void writeByte(byte value) {
        fields.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        fields.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        fields.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        fields.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        fields.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] bytes) {
        fields.writeBytes(bytes);
    }

    @Override
    public void writeByteBuffer(ByteBuffer bytes) {
        fields.writeBytes(bytes.duplicate());
    }

    @Override
    public void writeUnsignedVarint(int value) {
        writeUnsigned(Integer.toUnsignedLong(value));
    }

    @Override
    public void writeVarint(int value) {
        writeVarlong(value);
    }

    @Override
    public void writeVarlong(long value) {
        writeUnsigned((value << 1) ^ (value >> (Long.SIZE - 1)));
    }

    private void writeUnsigned(long value) {
        long rest = value;
        while (rest >>> VARINT_BITS != 0) {
            fields.writeByte((int) (rest & VARINT_PAYLOAD) | VARINT_MORE);
            rest >>>= VARINT_BITS;
        }
        fields.writeByte((int) rest);
    }
}
