package io.kq.protocol.rpc.netty;

import static io.netty.handler.codec.ByteToMessageDecoder.COMPOSITE_CUMULATOR;
import static io.netty.handler.codec.ByteToMessageDecoder.MERGE_CUMULATOR;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.ByteToMessageDecoder.Cumulator;

/**
 * Puts what a socket gave behind the part of a frame that was left of the read before. Most reads
 * of a busy connection end within a frame, and Netty would copy all of the next one to have both in
 * one piece: large ones are only joined. Small ones, and those that leave most of their memory
 * empty, are copied, as each would keep memory for a large one, and a frame may come byte by byte.
 * Stateless; on the connection's event loop.
 */
final class LargeReads implements Cumulator {

    /** Less is copied faster than it is kept track of. */
    private static final int JOINED_BYTES_MIN = 32 * 1024;

    /** Beyond so many pieces small ones are merged, into memory that grows by doubling. */
    private static final int PIECES_MAX = 8;

    @Override
    public ByteBuf cumulate(ByteBufAllocator alloc, ByteBuf left, ByteBuf read) {
        if (read.readableBytes() >= Math.max(JOINED_BYTES_MIN, read.capacity() / 2)) {
            return COMPOSITE_CUMULATOR.cumulate(alloc, left, read);
        }
        boolean fits = left.refCnt() == 1 && left.maxFastWritableBytes() >= read.readableBytes();
        if (fits
                || left.readableBytes() < JOINED_BYTES_MIN
                || left.nioBufferCount() >= PIECES_MAX) {
            return MERGE_CUMULATOR.cumulate(alloc, left, read);
        }
        // To merge them would copy all that is left, too.
        return COMPOSITE_CUMULATOR.cumulate(alloc, left, shrunk(alloc, read));
    }

    private static ByteBuf shrunk(ByteBufAllocator alloc, ByteBuf read) {
        try {
            return alloc.ioBuffer(read.readableBytes()).writeBytes(read);
        } finally {
            read.release();
        }
    }
}
