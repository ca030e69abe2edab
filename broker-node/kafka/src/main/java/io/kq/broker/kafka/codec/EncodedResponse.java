package io.kq.broker.kafka.codec;

import io.kq.broker.kafka.SliceRecords;
import io.kq.broker.kafka.codec.ResponseWritable.Gap;
import io.kq.kafka.shaded.common.message.ResponseHeaderData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.MessageSizeAccumulator;
import io.kq.kafka.shaded.common.protocol.ObjectSerializationCache;
import io.kq.log.io.FileRange;
import io.kq.log.slice.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultFileRegion;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * A response frame that is handed to the socket part by part. Log slices stay where they are until
 * their turn, so a client that does not read holds at most a few parts in memory.
 */
public final class EncodedResponse implements AutoCloseable {

    /** Bounds what is copied or encrypted ahead of the socket. */
    private static final int PART_BYTES_MAX = 128 << 10;

    /** The length prefix, the header and everything of the body but the gaps. */
    private final ByteBuf fields;

    private final Queue<Gap> gaps;
    private final List<SliceRecords> owned;

    /** How much of the first gap's slice has been handed out. */
    private int gapPosition;

    private EncodedResponse(ByteBuf fields, Queue<Gap> gaps, List<SliceRecords> owned) {
        this.fields = fields;
        this.gaps = gaps;
        this.owned = owned;
    }

    /**
     * Encodes a response, and takes ownership of its records unless it throws.
     *
     * @param records all slices in {@code body}
     * @throws RuntimeException the body is not valid at this version, or a slice cannot be read
     */
    public static EncodedResponse of(
            ByteBufAllocator allocator,
            int correlationId,
            short version,
            ApiMessage body,
            List<SliceRecords> records) {
        short headerVersion = ApiKeys.forId(body.apiKey()).responseHeaderVersion(version);
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        header.addSize(size, cache, headerVersion);
        body.addSize(size, cache, version);
        int fieldBytes = size.totalSize();
        for (SliceRecords slice : records) {
            fieldBytes -= ResponseWritable.leavesGapFor(slice) ? slice.sizeInBytes() : 0;
        }
        ByteBuf fields =
                allocator.directBuffer(
                        Integer.BYTES + Math.max(fieldBytes, size.sizeExcludingZeroCopy()));
        try {
            ResponseWritable output = new ResponseWritable(fields.writeInt(size.totalSize()));
            header.write(output, cache, headerVersion);
            body.write(output, cache, version);
            return new EncodedResponse(fields, output.gaps(), records);
        } catch (RuntimeException e) {
            fields.release();
            throw e;
        }
    }

    /** The same for a removed version. Its records are copied, and closed at once. */
    static EncodedResponse translated(
            ByteBufAllocator allocator,
            int correlationId,
            RemovedVersion version,
            ApiMessage body,
            List<SliceRecords> records) {
        ByteBuf frame = allocator.directBuffer();
        try {
            version.encode(body, frame.writeInt(0).writeInt(correlationId));
        } catch (RuntimeException | OutOfMemoryError e) {
            frame.release();
            throw e;
        }
        records.forEach(SliceRecords::close);
        frame.setInt(0, frame.readableBytes() - Integer.BYTES);
        return new EncodedResponse(frame, new ArrayDeque<>(), List.of());
    }

    /** The size of the whole frame. Only before its first part is taken. */
    public long frameBytes() {
        return Integer.BYTES + (long) fields.getInt(0);
    }

    /** A SASL token without a header, as clients expect it after SaslHandshake v0. */
    public static EncodedResponse ofBareToken(ByteBufAllocator allocator, byte[] token) {
        ByteBuf frame = allocator.directBuffer(Integer.BYTES + token.length);
        frame.writeInt(token.length).writeBytes(token);
        return new EncodedResponse(frame, new ArrayDeque<>(), List.of());
    }

    /** The memory that it holds until it is closed, without that of its log slices. */
    public int heldBytes() {
        return fields.capacity();
    }

    /** Whether {@link #nextPart} has more. */
    public boolean hasNextPart() {
        return fields.isReadable() || !gaps.isEmpty();
    }

    /**
     * The next bytes to write to the channel. They are valid until this response is closed.
     *
     * @param plaintext whether the channel sends bytes as they are, and so can use sendfile
     */
    public ReferenceCounted nextPart(boolean plaintext) throws IOException {
        Gap gap = gaps.peek();
        int end = gap == null ? fields.writerIndex() : gap.index();
        if (gap == null || fields.readerIndex() < end) {
            return fields.readRetainedSlice(Math.min(end - fields.readerIndex(), PART_BYTES_MAX));
        }
        LogSlice slice = gap.slice();
        int position = gapPosition;
        int rest = slice.sizeBytes() - position;
        FileRange file = plaintext ? slice.inFile(position, rest) : null;
        if (file != null) {
            advance(slice, rest);
            return new BorrowedFileRegion(file);
        }
        int count = Math.min(rest, PART_BYTES_MAX);
        advance(slice, count);
        ByteBuffer inPlace = slice.inPlace(position, count);
        return inPlace == null ? copy(slice, position, count) : Unpooled.wrappedBuffer(inPlace);
    }

    private void advance(LogSlice slice, int count) {
        gapPosition += count;
        if (gapPosition == slice.sizeBytes()) {
            gaps.remove();
            gapPosition = 0;
        }
    }

    private ByteBuf copy(LogSlice slice, int position, int count) throws IOException {
        ByteBuf part = fields.alloc().directBuffer(count);
        try {
            ResponseWritable.copy(slice, position, count, part);
            return part;
        } catch (IOException | RuntimeException e) {
            part.release();
            throw e;
        }
    }

    /** Once, after the channel has written or dropped all parts that it was given. */
    @Override
    public void close() {
        fields.release();
        owned.forEach(SliceRecords::close);
    }

    /** Netty's epoll transport calls sendfile only for this class and its subclasses. */
    private static final class BorrowedFileRegion extends DefaultFileRegion {

        BorrowedFileRegion(FileRange range) {
            super(range.channel(), range.position(), range.sizeBytes());
        }

        /** The file is the log's, and stays open. */
        @Override
        protected void deallocate() {}
    }
}
