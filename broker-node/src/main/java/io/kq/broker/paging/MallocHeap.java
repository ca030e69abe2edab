package io.kq.broker.paging;

import java.util.Optional;

/**
 * The C library's heap, for which {@code bin/kq} asks for huge pages. They make buffers cheap under
 * load. But the kernel also fills the holes in it to make them, up to 25 MiB each time the JVM has
 * given back what a compiler took.
 */
record MallocHeap(long address) {

    /** Of start_brk in proc_pid_stat(5), counted from the field behind the process' name. */
    private static final int START_FIELD = 47 - 3;

    /** Pages are no larger than this on any machine that kq has libraries for. */
    private static final long PAGE_BYTES_MAX = 64 << 10;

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
        return Optional.of(new MallocHeap((start + PAGE_BYTES_MAX - 1) & -PAGE_BYTES_MAX));
    }

    /** For the heap as it is now: what it grows by asks for huge pages again. */
    void leaveHolesOpen() {
        advise(Libc.MADV_NOHUGEPAGE);
    }

    void takeHugePages() {
        advise(Libc.MADV_HUGEPAGE);
    }

    /** It may be trimmed meanwhile; the advice then holds for what is left. */
    private void advise(int advice) {
        long sizeBytes = Libc.sbrk(0) - address;
        if (sizeBytes > 0) {
            Libc.madvise(address, sizeBytes, advice);
        }
    }
}
