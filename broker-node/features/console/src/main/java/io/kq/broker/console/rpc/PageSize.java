package io.kq.broker.console.rpc;

import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.v1.Record;

/** The size of the records that one page keeps, over all its partitions. One thread. */
final class PageSize {

    /** The partitions' ordinary shares, and the largest record. */
    private static final int BYTES_MAX = 5 << 20;

    /** Even an empty header becomes an object, and a member of the response. */
    private static final int BYTES_PER_HEADER = 12;

    /** The record, and its base64 in a buffer that doubles and in the response. */
    private static final int HEAP_BYTES_PER_BYTE = 5;

    private final Reservation memory;
    private long bytes;
    private long reservedFor;

    PageSize(Reservation memory) {
        this.memory = memory;
    }

    static int of(Record record) {
        return record.getSerializedSize() + BYTES_PER_HEADER * record.getHeadersCount();
    }

    boolean hasRoomFor(int more) {
        return bytes + more <= BYTES_MAX;
    }

    /**
     * Counts a record that is kept.
     *
     * @throws io.kq.protocol.RejectedException OVERLOADED, LIMIT_EXCEEDED
     */
    void add(int more) {
        bytes += more;
        if (bytes > reservedFor) {
            memory.add(HEAP_BYTES_PER_BYTE * (bytes - reservedFor));
            reservedFor = bytes;
        }
    }

    void remove(long fewer) {
        bytes -= fewer;
    }
}
