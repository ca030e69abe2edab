package io.kq.broker.kafka.codec;

import io.kq.log.slice.LogSlice;
import io.kq.protocol.record.RecordReader;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Converts record batches to uncompressed messages of Kafka's formats v0 and v1. */
final class MessageSets {

    /**
     * Bounds a decompressed batch, and the output after which no batch is started. The batches that
     * a coordinator writes stay below it, but an older cluster can have a user's topic of the name.
     */
    private static final int BYTES_MAX = 8 << 20;

    private MessageSets() {}

    /** Appends the slice's records, in format v1 if {@code withTimestamps}. */
    static void write(LogSlice slice, boolean withTimestamps, ByteBuf output) {
        ByteBuffer batches = ByteBuffer.allocate(slice.sizeBytes());
        try {
            slice.read(0, batches);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        batches.clear();
        while (batches.hasRemaining() && output.writerIndex() < BYTES_MAX) {
            RecordReader records = RecordReader.openNext(batches, BYTES_MAX);
            while (!records.isControl() && records.advance()) {
                writeMessage(records, withTimestamps, output);
            }
        }
    }

    private static void writeMessage(RecordReader record, boolean withTimestamp, ByteBuf output) {
        output.writeLong(record.offset());
        int sizeIndex = output.writerIndex();
        output.writeInt(0);
        int crcIndex = output.writerIndex();
        output.writeInt(0);
        int start = output.writerIndex();
        // The format's version, and attributes that say "uncompressed, create time".
        output.writeByte(withTimestamp ? 1 : 0).writeByte(0);
        if (withTimestamp) {
            output.writeLong(record.timestampMillis());
        }
        writeBytes(record.key(), output);
        writeBytes(record.value(), output);
        CRC32 crc = new CRC32();
        crc.update(output.nioBuffer(start, output.writerIndex() - start));
        output.setInt(sizeIndex, output.writerIndex() - crcIndex);
        output.setInt(crcIndex, (int) crc.getValue());
    }

    private static void writeBytes(byte @Nullable [] bytes, ByteBuf output) {
        if (bytes == null) {
            output.writeInt(-1);
        } else {
            output.writeInt(bytes.length).writeBytes(bytes);
        }
    }
}
