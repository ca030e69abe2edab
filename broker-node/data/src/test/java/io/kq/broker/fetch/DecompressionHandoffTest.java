package io.kq.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class DecompressionHandoffTest {

    @Test
    void aFullQueueRejectsTheSubscription() {
        DecompressionHandoff turn =
                new DecompressionHandoff(
                        task -> {
                            throw new RejectedExecutionException();
                        },
                        () -> {});

        assertThat(catchThrowableOfType(RejectedException.class, turn::request).code())
                .isEqualTo(ErrorCode.OVERLOADED);
        assertThat(turn.isGranted()).isFalse();
    }
}
