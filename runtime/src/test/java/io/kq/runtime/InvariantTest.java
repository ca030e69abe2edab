package io.kq.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

class InvariantTest {

    private final ReentrantLock lock = new ReentrantLock();

    @Test
    void aFailedCheckIsReportedWithItsRuleAndValues() {
        Bugs.Watch bugs = new Bugs.Watch();

        assertThatThrownBy(() -> Invariant.checkOrder(8, 7, "start <= end", "t-0"))
                .hasMessage("invariant broken: start <= end, but 8 > 7 in t-0");
        assertThatThrownBy(() -> Invariant.checkEqual(7, 8, "own == led", "t-0"))
                .hasMessage("invariant broken: own == led, but 7 != 8 in t-0");
        assertThatThrownBy(() -> Invariant.checkHeld(lock, "t-0"))
                .hasMessage("invariant broken: the caller must hold the lock of t-0");

        assertThat(bugs.count()).isEqualTo(3);
    }

    /** Too few calls for the JIT compiler's escape analysis to remove an allocation. */
    @Test
    void aPassedCheckAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int rounds = 2_000;
        passChecks(0);
        long before = threads.getCurrentThreadAllocatedBytes();

        for (int i = 0; i < rounds; i++) {
            passChecks(1_000_000L + i);
        }

        long bytesPerRound = (threads.getCurrentThreadAllocatedBytes() - before) / rounds;
        assertThat(bytesPerRound).as("less than the smallest object").isLessThan(8);
    }

    private void passChecks(long offset) {
        Invariant.checkOrder(offset, offset, "start <= end", this);
        Invariant.checkEqual(offset, offset, "start == end", this);
        Invariant.checkNotHeld(lock, this);
        Invariant.check(offset >= 0, "%s and %s", "one", "another");
    }
}
