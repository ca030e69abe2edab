package io.kq.broker.paging;

/** Functions of the C library, once {@link io.kq.log.io.CLibrary} has linked them; 64 bits only. */
final class Libc {
    static final int MADV_HUGEPAGE = 14;
    static final int MADV_NOHUGEPAGE = 15;
    static final int MADV_COLD = 20;
    static final int MADV_POPULATE_WRITE = 23;
    static final int MADV_COLLAPSE = 25;

    private Libc() {}

    static native int mlock(long address, long length);

    static native int madvise(long address, long length, int advice);

    static native long sbrk(long increment);
}
