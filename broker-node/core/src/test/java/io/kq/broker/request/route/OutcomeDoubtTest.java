package io.kq.broker.request.route;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.Retries;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OutcomeDoubtTest {

    private final RejectedException fenced =
            new RejectedException(ErrorCode.FENCED_PRODUCER_EPOCH, "fenced");
    private final RejectedException moved =
            new RejectedException(ErrorCode.NOT_COORDINATOR, "moved");

    private boolean isDefiniteAfter(CompletableFuture<?> first) {
        OutcomeDoubt doubt = new OutcomeDoubt();
        var _ = doubt.watch(first);
        RejectedException last =
                doubt.applyTo(doubt.watch(failedFuture(fenced)))
                        .handle((value, failure) -> Retries.rejection(failure).orElseThrow())
                        .join();
        assertThat(last.code()).isEqualTo(fenced.code());
        return last.definite();
    }

    @Test
    void aCommitThatIsFencedOnItsRetryMayHaveSucceeded() {
        assertThat(isDefiniteAfter(failedFuture(moved.indefinite()))).isFalse();
        assertThat(isDefiniteAfter(failedFuture(moved))).isTrue();
    }

    @Test
    void aCommitThatAFrozenCoordinatorNeverAnsweredMayHaveSucceeded() {
        assertThat(isDefiniteAfter(new CompletableFuture<>())).isFalse();
    }
}
