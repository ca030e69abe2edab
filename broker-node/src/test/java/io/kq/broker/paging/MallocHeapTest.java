package io.kq.broker.paging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MallocHeapTest {

    private static final String ASKED = "glibc.malloc.top_pad=0:glibc.malloc.hugetlb=1";

    /** Fields 3 to 46, start_brk, and the rest. */
    private static final String STAT = "7 (a (b) c) S" + " 0".repeat(43) + " 69632 1 2 3 4 0\n";

    @Test
    void itBeginsAtTheFirstWholePageOfAnySize() {
        assertThat(MallocHeap.onHugePages(ASKED, STAT)).contains(new MallocHeap(131_072));
    }

    @Test
    void aHeapForWhichNobodyWantsHugePagesIsLeftAlone() {
        assertThat(MallocHeap.onHugePages("glibc.malloc.hugetlb=0", STAT)).isEmpty();
    }

    @Test
    void aKernelThatDoesNotTellWhereItIsHasNone() {
        assertThat(MallocHeap.onHugePages(ASKED, "7 (java) S 1 2 3\n")).isEmpty();
    }
}
