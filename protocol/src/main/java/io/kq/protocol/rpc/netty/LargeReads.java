package io.kq.protocol.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.ByteToMessageDecoder.Cumulator;

/**
 * Puts what a socket gave behind the part of a frame that was left of the read before. Most reads
 * of a busy connection end within a frame, and Netty would copy all of the next one to have both in
 * one piece: large ones are only joined. Small ones, and those that leave most of their memory
 * empty, are copied, as each would keep memory for a large one, and a frame may come byte by byte.
 * Stateless; on the connection's event loop.
 */
final class LargeReads implements Cumulator {

    /** An eighth of a frame: no more reads than that are ever joined for long. */
    private static final int JOINED_BYTES_MIN = 32 * 1024;

    @Override
    public ByteBuf cumulate(ByteBufAllocator alloc, ByteBuf left, ByteBuf read) {
        Cumulator way =
                read.readableBytes() >= Math.max(JOINED_BYTES_MIN, read.capacity() / 2)
                        ? ByteToMessageDecoder.COMPOSITE_CUMULATOR
                        : ByteToMessageDecoder.MERGE_CUMULATOR;
        return way.cumulate(alloc, left, read);
    }
}
