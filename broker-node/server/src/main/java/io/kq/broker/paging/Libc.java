package io.kq.broker.paging;

/** Functions of the C library, once {@link io.kq.log.io.CLibrary} has linked them; 64 bits only. */
final class Libc {
    static final int MADV_POPULATE_WRITE = 23;

    private Libc() {}

    static native int mlock(long address, long length);

    static native int madvise(long address, long length, int advice);
}
