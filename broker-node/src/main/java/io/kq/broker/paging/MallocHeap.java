package io.kq.broker.paging;

import java.util.Optional;

/**
 * The C library's heap, for which {@code bin/kq} asks for huge pages. They make buffers cheap under
 * load. But more than half of a quiet node's are zeros that nobody has used yet, and the kernel
 * fills the holes to make more, each time the JVM has given back what a compiler took.
 */
record MallocHeap(long address) {

    /** Of start_brk in proc_pid_stat(5), counted from the field behind the process' name. */
    private static final int START_FIELD = 47 - 3;

    /** Pages are no larger than this on any machine that kq has libraries for. */
    private static final long PAGE_BYTES_MAX = 64 << 10;

    private static final long HUGE_PAGE_BYTES = 2 << 20;

    /**
     * Empty where nobody asked for huge pages.
     *
     * @param tunables the environment's {@code GLIBC_TUNABLES}
     * @param stat the text of {@code /proc/PID/stat}
     */
    static Optional<MallocHeap> onHugePages(String tunables, String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        if (!tunables.contains("glibc.malloc.hugetlb=1") || fields.length <= START_FIELD) {
            return Optional.empty();
        }
        long start = Long.parseLong(fields[START_FIELD]);
        return Optional.of(new MallocHeap(roundedUp(start, PAGE_BYTES_MAX)));
    }

    /**
     * For the heap as it is now: what it grows by asks for huge pages again. Advice about a part of
     * one splits it, and since Linux 6.12 the parts that hold only zeros are then freed. No byte
     * changes.
     */
    void takeSmallPages() {
        advise(Libc.MADV_NOHUGEPAGE);
        long end = Libc.sbrk(0);
        for (long at = roundedUp(address, HUGE_PAGE_BYTES); at < end; at += HUGE_PAGE_BYTES) {
            Libc.madvise(at, 1, Libc.MADV_COLD);
        }
    }

    /** At once since Linux 6.1; before that the kernel gets to it within minutes. */
    void takeHugePages() {
        advise(Libc.MADV_HUGEPAGE);
        advise(Libc.MADV_COLLAPSE);
    }

    private static long roundedUp(long address, long unitBytes) {
        return (address + unitBytes - 1) & -unitBytes;
    }

    /** It may be trimmed meanwhile; the advice then holds for what is left. */
    private void advise(int advice) {
        long sizeBytes = Libc.sbrk(0) - address;
        if (sizeBytes > 0) {
            Libc.madvise(address, sizeBytes, advice);
        }
    }
}
