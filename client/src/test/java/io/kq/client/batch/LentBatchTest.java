package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.batch.SimulatedProducer.Sent;
import io.kq.client.batch.memory.BufferBudget;
import io.kq.client.batch.memory.BuilderPool;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.DirectBuilders;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bytes that a socket may still read never change. */
class LentBatchTest {

    private static final ProducerSettings SETTINGS = SimulatedProducer.SETTINGS;
    private static final int FULL_BYTES = SETTINGS.batchBytesMax();

    private final DirectBuilders theOnlyOne = new DirectBuilders(FULL_BYTES, FULL_BYTES);
    private final BuilderPool pool = SETTINGS.newPool(theOnlyOne);

    @Test
    void memoryIsUsedAgainOnceEachAttemptWasAnswered() {
        ProducerBatch batch = numbered();
        attempt(batch, true);
        attempt(batch, true);

        batch.acknowledge(0, 0, new BufferBudget(0), pool);

        assertThat(pool.take(FULL_BYTES, 1).isDirect()).isTrue();
    }

    @Test
    void memoryIsNotUsedAgainAfterAnAttemptWithoutAnswer() {
        ProducerBatch batch = numbered();
        ByteBuffer lent = attempt(batch, false);
        attempt(batch, true);

        batch.acknowledge(0, 0, new BufferBudget(0), pool);

        assertThat(pool.take(FULL_BYTES, 1).isDirect()).isFalse();
        assertThat(lent.isDirect()).isTrue();
    }

    @Test
    void anotherNumberLeavesTheFormerAttemptAsItWas() {
        ProducerBatch batch = numbered();
        ByteBuffer lent = attempt(batch, false);
        ByteBuffer before = ByteBuffer.allocate(lent.remaining()).put(lent.duplicate()).flip();

        batch.gapBefore();
        batch.number(new ProducerIdentity(2, (short) 0), 0, 1);

        assertThat(attempt(batch, true)).isNotEqualTo(before);
        assertThat(lent).isEqualTo(before);
    }

    @Test
    void nothingIsLentThatNobodyWillAnswer() {
        ProducerSettings unanswered =
                new ProducerSettings(
                        AckMode.NONE,
                        false,
                        SETTINGS.linger(),
                        FULL_BYTES,
                        SETTINGS.bufferBytesMax(),
                        SETTINGS.blockMax(),
                        SETTINGS.deliveryTimeout(),
                        SETTINGS.requestTimeout(),
                        CompressionCodec.NONE);

        assertThat(unanswered.newPool(theOnlyOne).take(FULL_BYTES, 1).isDirect()).isFalse();
    }

    @Test
    void aBatchThatMayOutgrowDirectMemoryLiesOnTheHeap() {
        BuilderPool larger = new BuilderPool(FULL_BYTES + 1, theOnlyOne);

        assertThat(larger.take(FULL_BYTES, 1).isDirect()).isFalse();
        assertThat(pool.take(FULL_BYTES, 1).isDirect()).isTrue();
    }

    @Test
    void aRecordThatFillsMoreThanABlockGoesToTheHeap() {
        assertThat(pool.take(FULL_BYTES, FULL_BYTES).isDirect()).isFalse();
    }

    private ProducerBatch numbered() {
        ProducerBatch batch = new ProducerBatch(pool.take(FULL_BYTES, 1), 0);
        batch.append(0, null, new byte[400], List.of(), new Sent("", 0), 0);
        batch.number(new ProducerIdentity(1, (short) 0), 0, 0);
        return batch;
    }

    private static ByteBuffer attempt(ProducerBatch batch, boolean answered) {
        batch.sending(1);
        ByteBuffer bytes = batch.bytes(CompressionCodec.NONE);
        batch.attemptEnded(answered);
        return bytes;
    }
}
