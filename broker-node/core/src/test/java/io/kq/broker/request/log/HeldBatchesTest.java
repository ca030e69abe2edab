package io.kq.broker.request.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.ack.Acks;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.RequestHeap;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** No worker runs here, so nothing looks at a batch's leader. */
@SuppressWarnings("NullAway")
class HeldBatchesTest implements Append.Listener {

    private static final int VALUE_BYTES = 400 << 10;

    /** Has room for one batch. */
    private final RequestHeap heap = new RequestHeap(1 << 20);

    private final List<ErrorCode> rejections = new ArrayList<>();

    /** Sends one batch on a stream of its own. */
    private void hold(Executor workers) {
        RecordBatchBuilder batch = new RecordBatchBuilder(VALUE_BYTES);
        batch.append(1, null, new byte[VALUE_BYTES], List.of());
        SchemaGate gate = new SchemaGate(null, workers, workers);
        new HeldBatches(new LogResources(null, null, null, null, Clock.system(), gate), null, heap)
                .add(
                        null,
                        new Append(
                                BatchBytes.of(batch.build(CompressionCodec.NONE)),
                                Acks.ALL,
                                1,
                                this,
                                null),
                        false);
    }

    @Test
    void waitingBatchesOfAllStreamsShareTheHeap() {
        Executor busy = task -> {};
        hold(busy);

        assertThat(heap.usedBytes()).isGreaterThan(VALUE_BYTES);
        assertThatThrownBy(() -> hold(busy))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        why -> assertThat(why.code()).isEqualTo(ErrorCode.OVERLOADED));
        assertThat(rejections).isEmpty();
    }

    @Test
    void rejectedBatchReleasesItsHeap() {
        hold(task -> {
            throw new RejectedExecutionException();
        });

        assertThat(rejections).containsExactly(ErrorCode.OVERLOADED);
        assertThat(heap.usedBytes()).isZero();
    }

    @Override
    public void onRejected(RejectedException rejection) {
        rejections.add(rejection.code());
    }

    @Override
    public void onAppendedWithoutAck() {}

    @Override
    public void onAcknowledged(AppendOutcome outcome, long logStartOffset) {}

    @Override
    public void onAbandoned(RejectedException reason) {}

    @Override
    public void onTurnEnd() {}
}
