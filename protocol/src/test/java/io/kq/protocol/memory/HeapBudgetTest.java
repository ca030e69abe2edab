package io.kq.protocol.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.runtime.heap.RequestHeap;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {

    private static final int KIB = 1 << 10;
    private static final Duration LONG = Duration.ofHours(1);

    private final HeapBudget budget = new HeapBudget(100 * KIB);

    private static void assertRejected(Runnable work, ErrorCode code) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(code));
    }

    @Test
    void workIsRetriableWhileOthersHoldTheMemory() {
        Reservation first = budget.reserve("First", 60 * KIB);
        assertRejected(() -> budget.reserve("Second", 60 * KIB), ErrorCode.OVERLOADED);
        assertRejected(
                () -> budget.open("Second", Duration.ofMillis(1)).add(60 * KIB),
                ErrorCode.OVERLOADED);
        first.shrinkTo(40 * KIB);
        assertThat(budget.reserve("Second", 60 * KIB).bytes()).isEqualTo(60 * KIB);
    }

    @Test
    void workThatCanNeverFitIsRejectedForGood() {
        Reservation growing = budget.reserve("Growing", 60 * KIB);
        assertRejected(() -> growing.add(41 * KIB), ErrorCode.LIMIT_EXCEEDED);
        assertRejected(() -> growing.add(Long.MAX_VALUE), ErrorCode.LIMIT_EXCEEDED);
        assertThat(budget.usedBytes()).isEqualTo(60 * KIB);
    }

    @Test
    void closingTwiceReleasesOnce() {
        Reservation reservation = budget.open("Work");
        for (int i = 0; i < 1_000; i++) {
            reservation.add(33);
        }
        assertThat(budget.usedBytes()).isEqualTo(33_000);
        reservation.close();
        reservation.close();
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void theSharedHeapGetsBackExactlyWhatItCounted() {
        RequestHeap heap = new RequestHeap(100 * KIB);
        Reservation reservation = HeapBudget.within(heap).reserve("Work", 90 * KIB);
        assertThat(heap.usedBytes()).isEqualTo(50 * KIB);
        reservation.shrinkTo(40 * KIB);
        assertThat(heap.usedBytes()).isEqualTo(40 * KIB);
        reservation.close();
        reservation.close();
        assertThat(heap.usedBytes()).isZero();
        assertThatThrownBy(() -> heap.adjust(-1)).hasMessageContaining("released twice");
    }

    @Test
    void onlyAnEmptyReservationWaits() {
        Reservation holder = budget.reserve("Holder", 60 * KIB);
        Reservation growing = budget.open("Growing", LONG);
        growing.add(KIB);
        assertRejected(() -> growing.add(60 * KIB), ErrorCode.OVERLOADED);

        CompletableFuture<Void> waiting =
                CompletableFuture.runAsync(() -> budget.open("Waiting", LONG).add(60 * KIB));
        holder.close();
        waiting.join();
        assertThat(budget.usedBytes()).isEqualTo(61 * KIB);
    }
}
