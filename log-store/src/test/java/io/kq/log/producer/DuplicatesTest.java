package io.kq.log.producer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.segment.StampedBatch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers of different clusters can have the same id, epoch and sequence. */
class DuplicatesTest {

    private static final long PRODUCER = 0;
    private static final short PLAIN = 0;
    private static final short TRANSACTIONAL = 0x10;

    private ProducerTable table = new ProducerTable();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherRecordsWithTheSameSequenceAreRejected(boolean restarted) {
        table.appended(batch(0, 100, "mine").header(), 0);
        if (restarted) {
            restart();
        }

        assertThatThrownBy(() -> judge(batch(0, 100, "your")))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE));
        assertThat(judge(batch(0, 100, "mine"))).hasValue(0L);
    }

    /** KafkaJS stamps each attempt with the current time. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 255, 4096, 1_000_003})
    void aRetryMayHaveAnotherTimestamp(int sizeBytes) {
        String records = "x".repeat(sizeBytes);
        table.appended(batch(0, 100, records).header(), 0);

        assertThat(judge(batch(0, 1_800_000_000_000L, records))).hasValue(0L);
    }

    @Test
    void aRetryUnderAForeignIdNeedsTheSameTimestamp() {
        table.appended(StampedBatch.byLeaderAt(batch(0, 100, "beat"), 0, 3, 777).header(), 0);
        restart();
        AppendOrigin foreign = AppendOrigin.FOREIGN_PRODUCER;

        assertThatThrownBy(() -> table.judge(batch(0, 101, "beat").header(), foreign))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> {
                            assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE);
                            assertThat(e.metadata())
                                    .doesNotContainKey(ProducerTable.SAME_SEQUENCES_AT);
                        });
        assertThat(table.judge(batch(0, 100, "beat").header(), foreign)).isPresent();
    }

    /** The fingerprint leaves the attributes out, and the transaction may yet be aborted. */
    @Test
    void aBatchUnderAForeignIdIsNoRetryOfATransactionalOne() {
        table.appended(batch(TRANSACTIONAL, 0, 100, "beat").header(), 0);
        RecordBatchHeader plain = batch(0, 100, "beat").header();

        assertThatThrownBy(() -> table.judge(plain, AppendOrigin.FOREIGN_PRODUCER))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE));
    }

    @Test
    void aRetryMatchesABatchWithTheLeadersTimestamp() {
        table.appended(StampedBatch.byLeaderAt(batch(0, 100, "mine"), 0, 3, 777).header(), 0);

        assertThat(judge(batch(0, 100, "mine"))).hasValue(0L);
    }

    @Test
    void aRetryOfACompactedBatchIsKnownByItsSequence() {
        ByteBuffer emptied = BatchFilter.emptied(batch(0, 100, "mine").header());
        table.appended(RecordBatchHeader.read(emptied, 0), 0);
        restart();
        assertThat(judge(batch(0, 100, "mine"))).hasValue(0L);

        table.inheritBefore(1);
        assertThat(judge(batch(0, 100, "mine"))).isEmpty();
    }

    /** A replay has the original's timestamps, and a client may start a topic at sequence 0. */
    @Test
    void aReplayOfInheritedBatchesIsNew() {
        table.appended(batch(0, 100, "first").header(), 0);
        table.appended(batch(1, 100, "second").header(), 0);
        restart();
        table.inheritBefore(2);

        assertThat(judge(batch(0, 100, "first"))).isEmpty();
        assertThatThrownBy(() -> judge(batch(1, 100, "second")))
                .as("it has overtaken the first")
                .hasMessageContaining("sequence 0 for the first batch");
    }

    @Test
    void anInheritedBatchAnswersNoRetryAfterTheProducersFirstBatchEither() {
        table.appended(batch(2, 100, "third").header(), 0);
        table.inheritBefore(3);
        table.appended(StampedBatch.byLeaderAt(batch(0, 100, "first"), 3, 3, 777).header(), 0);

        assertThatThrownBy(() -> judge(batch(2, 100, "third"))).hasMessageContaining("expected 1");
    }

    /** The restore may have aborted the inherited one. */
    @Test
    void aTransactionalBatchIsNoRetryOfAnInheritedOne() {
        BatchBytes batch = batch(TRANSACTIONAL, 0, 100, "mine");
        table.appended(batch.header(), 0);
        table.inheritBefore(1);

        assertThatThrownBy(() -> judge(batch))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS));
    }

    private void restart() {
        byte[] bytes = ProducerSnapshotCodec.encode(table.snapshot(2));
        table = ProducerTable.from(ProducerSnapshotCodec.decode(bytes).orElseThrow());
    }

    private Optional<Long> judge(BatchBytes batch) {
        return table.judge(batch.header()).map(SequencedBatch::baseOffset);
    }

    private static BatchBytes batch(int sequence, long timestamp, String records) {
        return batch(PLAIN, sequence, timestamp, records);
    }

    /** At the offset of its sequence. The table never parses the records. */
    private static BatchBytes batch(short attributes, int sequence, long time, String records) {
        byte[] body = records.getBytes(UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES + body.length);
        bytes.putLong(sequence).putInt(bytes.capacity() - 12).putInt(0).put((byte) 2).putInt(0);
        bytes.putShort(attributes).putInt(0).putLong(time).putLong(time);
        bytes.putLong(PRODUCER).putShort((short) 0).putInt(sequence).putInt(1).put(body);
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate().position(RecordBatchHeader.ATTRIBUTES_POSITION));
        bytes.putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue());
        return BatchBytes.of(bytes.flip());
    }
}
