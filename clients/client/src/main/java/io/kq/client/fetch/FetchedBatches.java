package io.kq.client.fetch;

import java.nio.ByteBuffer;

/**
 * Whole RecordBatches v2, one after the other, as they came: perhaps still in the transport's
 * memory, which is free again once they are taken or dropped. Either is done once, by one owner.
 */
public interface FetchedBatches {

    int sizeBytes();

    /** The number in the four bytes from there on. */
    int getInt(int position);

    /** The bytes on the heap, in {@code memory} if they are not there yet. */
    ByteBuffer take(FetchMemory memory);

    /** Nobody wants them. */
    void drop();

    /** Data that is on the heap, from the buffer's position to its limit. */
    static FetchedBatches onHeap(ByteBuffer bytes) {
        return new FetchedBatches() {
            @Override
            public int sizeBytes() {
                return bytes.remaining();
            }

            @Override
            public int getInt(int position) {
                return bytes.getInt(bytes.position() + position);
            }

            @Override
            public ByteBuffer take(FetchMemory memory) {
                return bytes;
            }

            @Override
            public void drop() {}
        };
    }
}
