package io.kq.mirror.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.record.BatchBytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaGateTest {
    private static final long NOW = Long.MAX_VALUE - 5;
    private static final byte[] TEXT = "plain text".getBytes(UTF_8);

    private final SchemaGate gate = new SchemaGate(1_000);

    private static byte[] framed(int id) {
        return ByteBuffer.allocate(6).put((byte) 0).putInt(id).array();
    }

    private static byte[] number(long value) {
        try (LongSerializer serializer = new LongSerializer()) {
            return serializer.serialize("", value);
        }
    }

    private static BatchBytes batch(long offset, String codec, SimpleRecord... records) {
        return BatchBytes.of(
                MemoryRecords.withRecords(offset, Compression.of(codec).build(), records).buffer());
    }

    private static BatchBytes batch(long offset, byte[] value) {
        return batch(offset, "none", new SimpleRecord(1, value));
    }

    private static CopiedSchemas having(Integer... ids) {
        return new CopiedSchemas(true, Set.of(ids)::contains, OptionalLong.empty());
    }

    private static CopiedSchemas polledAt(long nanos) {
        return new CopiedSchemas(true, id -> false, OptionalLong.of(nanos));
    }

    private List<BatchBytes> admit(CopiedSchemas schemas, long sourceEnd, BatchBytes... batches) {
        assertThat(gate.tryOpen(schemas, NOW)).isTrue();
        return gate.admit(
                List.of(batches), batches[0].header().baseOffset(), sourceEnd, schemas, NOW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void aBatchWaitsForEachIdOfItsKeysAndValues(String codec) {
        BatchBytes known = batch(0, framed(1));
        BatchBytes mixed =
                batch(
                        1,
                        codec,
                        new SimpleRecord(1, framed(2), (byte[]) null),
                        new SimpleRecord(1, framed(2), framed(3)));
        BatchBytes later = batch(3, framed(2));

        assertThat(admit(having(1), 4, known, mixed, later)).containsExactly(known);
        assertThat(gate.tryOpen(having(1, 3), NOW)).isFalse();
        assertThat(admit(having(1, 2), 4, mixed, later)).isEmpty();
        assertThat(admit(having(2, 3), 4, mixed, later)).containsExactly(mixed, later);
    }

    @Test
    void aMarkerNeverWaits() {
        BatchBytes marker =
                BatchBytes.of(
                        MemoryRecords.withEndTransactionMarker(
                                        3,
                                        1,
                                        0,
                                        7,
                                        (short) 0,
                                        new EndTransactionMarker(ControlRecordType.COMMIT, 70_000))
                                .buffer());

        assertThat(admit(having(), 4, marker)).hasSize(1);
    }

    @Test
    void bytesThatLookLikeAnIdWaitForAPollThatBeganAfterThem() {
        byte[] timestamp = number(1_800_000_000_000L);
        assertThat(admit(having(), 2, batch(0, timestamp))).isEmpty();
        assertThat(gate.tryOpen(polledAt(NOW - 1), NOW)).isFalse();

        BatchBytes[] three = {batch(0, timestamp), batch(1, timestamp), batch(2, timestamp)};

        assertThat(admit(polledAt(NOW + 1), 3, three)).containsExactly(three[0], three[1]);
    }

    @Test
    void aPollClearsTheWholeBacklogThatPrecededIt() {
        assertThat(admit(having(1), 100, batch(0, framed(1)))).hasSize(1);

        assertThat(admit(polledAt(NOW + 1), 101, batch(99, framed(9)), batch(100, framed(9))))
                .hasSize(1);
    }

    @Test
    void offsetsThatTheSourceMayHaveReplacedAreReadAgain() {
        admit(having(), 100, batch(0, TEXT));
        assertThat(gate.tryOpen(polledAt(NOW + 1), NOW)).isTrue();

        gate.reset();

        assertThat(admit(polledAt(NOW + 1), 100, batch(1, framed(9)))).isEmpty();
    }

    @Test
    void aBatchThatIsTooLargeToReadWaitsForAPoll() {
        BatchBytes large = batch(0, "zstd", new SimpleRecord(1, new byte[2_000]));

        assertThat(admit(having(), 1, large)).isEmpty();
        assertThat(admit(polledAt(NOW + 1), 1, large)).containsExactly(large);
    }

    @Test
    void batchesThatWillNotBeAppendedDoNotBlock() {
        List<BatchBytes> copiedAndUncommitted = List.of(batch(0, framed(9)), batch(1, framed(9)));

        assertThat(gate.admit(copiedAndUncommitted, 1, 1, having(), NOW)).hasSize(2);
        assertThat(gate.awaitedId()).isEmpty();
    }

    @Test
    void aLongWaitIsExplainedAndEndsWhenSchemasAreSkipped() {
        BatchBytes waiting = batch(5, framed(9));
        admit(having(), 6, waiting);

        assertThat(gate.obstacle(NOW + Duration.ofSeconds(2).toNanos())).isEmpty();
        assertThat(gate.obstacle(NOW + Duration.ofSeconds(30).toNanos()).orElseThrow())
                .contains("offset 5", "schema id 9", "--skip schemas");
        assertThat(admit(CopiedSchemas.NOT_REQUIRED, 6, waiting)).containsExactly(waiting);
    }

    private static BatchBytes withHeader(long offset, String name, byte[] value) {
        Header[] headers = {new RecordHeader(name, value)};
        return batch(offset, "none", new SimpleRecord(1, null, TEXT, headers));
    }

    private static byte[] guid() {
        return ByteBuffer.allocate(17).put((byte) 1).putLong(7).putLong(7).array();
    }

    @Test
    void aKnownIdInConfluentsHeaderPassesAtOnce() {
        assertThat(admit(having(9), 1, withHeader(0, "__value_schema_id", framed(9)))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "header, true",
        "long id, true",
        "guid prefix, true",
        "other prefix, true",
        "text, true",
        "number, true",
        "guid header, false"
    })
    void otherFormatsWaitForAPollUnlessThatIsOverdue(String format, boolean passesInOutage) {
        BatchBytes batch =
                switch (format) {
                    case "header" -> withHeader(0, "apicurio.value.globalId", number(9));
                    case "long id" -> batch(0, ByteBuffer.allocate(12).putLong(1, 9).array());
                    case "guid prefix" -> batch(0, guid());
                    case "other prefix" -> batch(0, new byte[] {3, 0, 0, 0, 8, 1});
                    case "text" -> batch(0, "{\"schemaId\":8}".getBytes(UTF_8));
                    case "number" -> batch(0, number(42));
                    default -> withHeader(0, "__key_schema_id", guid());
                };
        long later = NOW + Duration.ofSeconds(6).toNanos();

        assertThat(admit(having(9), 1, batch)).isEmpty();
        assertThat(gate.tryOpen(having(9), NOW + Duration.ofSeconds(2).toNanos())).isFalse();
        assertThat(gate.tryOpen(having(9), later)).isEqualTo(passesInOutage);
        assertThat(gate.admit(List.of(batch), 0, 1, having(9), later).isEmpty())
                .isEqualTo(!passesInOutage);
        assertThat(gate.tryOpen(polledAt(later + 1), later + 2)).isTrue();
    }

    @Test
    void theEndOfAnOutageMakesHeadersWaitAgain() {
        long later = NOW + Duration.ofSeconds(6).toNanos();
        admit(having(), 1, withHeader(0, "trace", TEXT));
        assertThat(gate.tryOpen(polledAt(later), later)).isTrue();

        assertThat(gate.admit(List.of(withHeader(1, "trace", TEXT)), 1, 2, having(), later))
                .isEmpty();
    }

    @Test
    void anOutageOfTheSourcesLeaderIsNoneOfItsRegistry() {
        BatchBytes batch = withHeader(0, "trace", TEXT);
        admit(having(), 1, batch);

        gate.reset();

        assertThat(
                        gate.admit(
                                List.of(batch),
                                0,
                                1,
                                having(),
                                NOW + Duration.ofMinutes(1).toNanos()))
                .isEmpty();
    }

    @Test
    void aFetchAsksForLittleMoreThanWhatMayPass() {
        BatchBytes first = withHeader(0, "trace", TEXT);
        admit(having(), 100, first, withHeader(1, "trace", TEXT));
        assertThat(gate.tryOpen(polledAt(NOW + 1), NOW)).isTrue();

        assertThat(gate.fetchBytesMax(0)).isEqualTo(101 * first.sizeBytes());

        admit(having(1), 101, batch(100, framed(1)));
        assertThat(gate.fetchBytesMax(101)).isEqualTo(Integer.MAX_VALUE);
    }
}
