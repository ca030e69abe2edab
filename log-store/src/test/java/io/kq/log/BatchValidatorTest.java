package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.SentBatches.at;
import static io.kq.protocol.record.RecordBatchHeader.ATTRIBUTES_POSITION;
import static io.kq.protocol.record.RecordBatchHeader.BASE_SEQUENCE_POSITION;
import static io.kq.protocol.record.RecordBatchHeader.MAX_TIMESTAMP_POSITION;
import static io.kq.protocol.record.RecordBatchHeader.PRODUCER_EPOCH_POSITION;
import static io.kq.protocol.record.RecordBatchHeader.PRODUCER_ID_POSITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.log.SentBatches.Sent;
import io.kq.log.compaction.BatchLook;
import io.kq.log.compaction.DecompressionLimiter;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.Compression;
import io.kq.protocol.record.CompressionCodec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BatchValidatorTest {

    private static final LogConfig DEFAULTS = LogConfig.defaults();

    private static LogConfig config(
            boolean compacted, Optional<Compression> compression, TimestampBounds bounds) {
        return config(compacted, compression, bounds, Integer.MAX_VALUE);
    }

    private static LogConfig config(
            boolean compacted,
            Optional<Compression> compression,
            TimestampBounds bounds,
            int recordBytesMax) {
        return new LogConfig(
                1 << 30,
                Duration.ofDays(1),
                DEFAULTS.messageBytesMax(),
                LogConfig.Flush.OS,
                LogConfig.TimestampType.CREATE_TIME,
                compacted,
                compression,
                bounds,
                FlushInterval.NEVER,
                recordBytesMax,
                Optional.empty(),
                /* agesByTimestamp= */ false);
    }

    private static LogConfig storing(Compression compression) {
        return config(false, Optional.of(compression), TimestampBounds.DEFAULT);
    }

    /** The batch as a log stores it. */
    private static BatchBytes stored(LogConfig config, BatchBytes sent) {
        BatchBytes stored =
                new BatchValidator(config, new DecompressionLimiter()).validate(sent, NOW);
        AppendChecks.fromClient(stored, config, new DecompressionLimiter(), NOW);
        return stored;
    }

    /** The same for a batch that a gRPC producer's must also be turned into. */
    private static BatchBytes storedByBoth(LogConfig config, BatchBytes sent) {
        BatchBytes stored = stored(config, sent);
        assertThat(
                        new BatchValidator(config, new DecompressionLimiter())
                                .validateIfNeeded(sent, NOW)
                                .toContiguous())
                .isEqualTo(stored.toContiguous());
        return stored;
    }

    private static RejectedException rejection(LogConfig config, BatchBytes sent) {
        RejectedException rejection =
                catchThrowableOfType(RejectedException.class, () -> stored(config, sent));
        assertThat(rejection).isNotNull();
        return rejection;
    }

    @ParameterizedTest
    @EnumSource(value = CompressionCodec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void onlyCompressedRecordsAreSubjectToTheDecompressedLimit(CompressionCodec codec) {
        BatchBytes plain = SentBatches.of(CompressionCodec.NONE, at(NOW));
        BatchBytes sent = SentBatches.of(codec, at(NOW));
        int bytes = plain.records().remaining() - 1; // without the length prefix
        LogConfig exact = config(false, Optional.empty(), TimestampBounds.DEFAULT, bytes);
        LogConfig tight = config(false, Optional.empty(), TimestampBounds.DEFAULT, bytes - 1);
        BatchValidator overGrpc = new BatchValidator(tight, new DecompressionLimiter());

        assertThat(SentBatches.read(storedByBoth(exact, sent))).hasSize(1);
        assertThat(SentBatches.read(storedByBoth(tight, plain))).hasSize(1);
        assertThat(rejection(tight, sent)).hasMessageContaining("max.decompressed.message.bytes");
        assertThat(
                        catchThrowableOfType(
                                RejectedException.class,
                                () -> overGrpc.validateIfNeeded(sent, NOW)))
                .hasMessageContaining("max.decompressed.message.bytes");
    }

    @ParameterizedTest
    @EnumSource(CompressionCodec.class)
    void regularBatchIsStoredByteForByte(CompressionCodec codec) {
        BatchBytes sent = SentBatches.of(codec, at(NOW, NOW - 5, -1));

        assertThat(stored(DEFAULTS, sent).toContiguous()).isEqualTo(sent.toContiguous());
        assertThat(
                        new BatchValidator(DEFAULTS, new DecompressionLimiter())
                                .validateIfNeeded(sent, NOW))
                .isSameAs(sent);
    }

    @ParameterizedTest
    @EnumSource(CompressionCodec.class)
    void maxTimestampIsComputedFromTheRecords(CompressionCodec codec) {
        List<Sent> records = at(NOW, NOW + 7, NOW - 3);
        for (long claimed : new long[] {-1, 0, Long.MIN_VALUE, NOW - 1}) {
            BatchBytes stored =
                    storedByBoth(
                            DEFAULTS,
                            SentBatches.of(
                                    codec,
                                    records,
                                    b -> b.putLong(MAX_TIMESTAMP_POSITION, claimed)));

            assertThat(stored.header().maxTimestamp()).isEqualTo(NOW + 7);
            assertThat(SentBatches.read(stored)).isEqualTo(records);
        }
        for (long plausible : new long[] {NOW, NOW + 8, Long.MAX_VALUE}) {
            BatchBytes sent =
                    SentBatches.of(
                            codec, records, b -> b.putLong(MAX_TIMESTAMP_POSITION, plausible));
            assertThat(stored(DEFAULTS, sent).header().maxTimestamp()).isEqualTo(NOW + 7);
        }
    }

    @Test
    void timestampsBeforeTheEpochAreKept() {
        List<Sent> records = at(-5, -1, -1_000_000);
        BatchBytes stored =
                storedByBoth(
                        DEFAULTS,
                        SentBatches.of(
                                CompressionCodec.NONE,
                                records,
                                b -> b.putLong(MAX_TIMESTAMP_POSITION, -1)));

        assertThat(stored.header().maxTimestamp()).isEqualTo(-1);
        assertThat(SentBatches.read(stored)).isEqualTo(records);
    }

    @Test
    void headerFieldsThatKafkaIgnoresAreCleared() {
        List<Consumer<ByteBuffer>> oddities =
                List.of(
                        b ->
                                b.putShort(PRODUCER_EPOCH_POSITION, (short) 0)
                                        .putInt(BASE_SEQUENCE_POSITION, 0),
                        b -> b.putInt(BASE_SEQUENCE_POSITION, 0),
                        b -> b.putLong(PRODUCER_ID_POSITION, -2),
                        b -> b.putLong(PRODUCER_ID_POSITION, 0).putInt(BASE_SEQUENCE_POSITION, 0),
                        b -> b.putShort(ATTRIBUTES_POSITION, (short) 0x08),
                        b -> b.putShort(ATTRIBUTES_POSITION, (short) 0x40),
                        b -> b.putShort(ATTRIBUTES_POSITION, (short) 0xff80));
        List<Sent> records = at(NOW, NOW - 1);
        ByteBuffer regular = SentBatches.of(CompressionCodec.NONE, records).toContiguous();

        for (Consumer<ByteBuffer> oddity : oddities) {
            assertThat(
                            storedByBoth(
                                            DEFAULTS,
                                            SentBatches.of(CompressionCodec.NONE, records, oddity))
                                    .toContiguous())
                    .isEqualTo(regular);
        }
    }

    @Test
    void whatKafkaRejectsInAHeaderIsNotCorrected() {
        List<Consumer<ByteBuffer>> faults =
                List.of(
                        b -> b.putLong(PRODUCER_ID_POSITION, 4),
                        b -> b.putShort(ATTRIBUTES_POSITION, (short) 0x20),
                        b -> b.putShort(ATTRIBUTES_POSITION, (short) 0x10));

        for (Consumer<ByteBuffer> fault : faults) {
            assertThat(
                            rejection(
                                            DEFAULTS,
                                            SentBatches.of(CompressionCodec.NONE, at(NOW), fault))
                                    .code())
                    .isEqualTo(ErrorCode.INVALID_ARGUMENT);
        }
    }

    @ParameterizedTest
    @EnumSource(CompressionCodec.class)
    void offsetDeltasAreRenumbered(CompressionCodec codec) {
        List<Sent> zeros =
                IntStream.range(0, 200).mapToObj(i -> new Sent(0, NOW, "r" + i)).toList();

        BatchBytes stored = stored(DEFAULTS, SentBatches.of(codec, zeros));

        assertThat(stored.header().codecId()).isEqualTo(codec.id());
        assertThat(SentBatches.read(stored))
                .isEqualTo(
                        IntStream.range(0, 200).mapToObj(i -> new Sent(i, NOW, "r" + i)).toList());
    }

    @Test
    void damagedBatchGetsNoNewChecksum() {
        ByteBuffer bytes =
                SentBatches.of(
                                CompressionCodec.NONE,
                                at(NOW),
                                b -> b.putLong(MAX_TIMESTAMP_POSITION, -1))
                        .toContiguous();
        bytes.put(bytes.limit() - 9, (byte) 'X');

        assertThat(rejection(DEFAULTS, BatchBytes.of(bytes)))
                .matches(BatchViolation.CHECKSUM::caused);
    }

    @ParameterizedTest
    @EnumSource(CompressionCodec.class)
    void everyCodecIsRecompressedToTheTopics(CompressionCodec target) {
        List<Sent> records = at(NOW - 1, NOW, NOW - 2);
        for (CompressionCodec source : CompressionCodec.values()) {
            BatchBytes sent =
                    SentBatches.of(
                            source,
                            records,
                            b ->
                                    b.putLong(PRODUCER_ID_POSITION, 9)
                                            .putShort(PRODUCER_EPOCH_POSITION, (short) 1)
                                            .putInt(BASE_SEQUENCE_POSITION, 5));

            BatchBytes stored = storedByBoth(storing(Compression.of(target)), sent);

            assertThat(stored.header().codecId()).isEqualTo(target.id());
            assertThat(stored.header().producerId()).isEqualTo(9);
            assertThat(stored.header().lastSequence()).isEqualTo(7);
            assertThat(SentBatches.read(stored)).isEqualTo(records);
        }
    }

    @ParameterizedTest
    @CsvSource({"GZIP, 1, 9", "LZ4, 9, 17", "ZSTD, -50, 15"})
    void levelDecidesTheSize(CompressionCodec codec, int fast, int thorough) {
        List<Sent> records =
                IntStream.range(0, 2000)
                        .mapToObj(i -> new Sent(i, NOW, "truck " + i * i % 977 + " at " + i % 31))
                        .toList();
        BatchBytes sent = SentBatches.of(CompressionCodec.NONE, records);

        BatchBytes small = stored(storing(new Compression(codec, thorough)), sent);

        assertThat(small.sizeBytes())
                .isLessThan(stored(storing(new Compression(codec, fast)), sent).sizeBytes());
        assertThat(SentBatches.read(small)).isEqualTo(records);
    }

    @Test
    void sizeLimitAlsoAppliesAfterRecompression() {
        BatchBytes sent =
                SentBatches.of(
                        CompressionCodec.ZSTD, List.of(new Sent(0, NOW, "x".repeat(1 << 20))));

        assertThat(rejection(storing(Compression.of(CompressionCodec.NONE)), sent).code())
                .isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
    }

    @Test
    void everyRecordOutsideTheTimestampBoundsIsListed() {
        LogConfig bounded = config(false, Optional.empty(), new TimestampBounds(100, 10));
        storedByBoth(bounded, SentBatches.of(CompressionCodec.LZ4, at(NOW - 100, -1, NOW + 10)));
        BatchBytes sent = SentBatches.of(CompressionCodec.LZ4, at(NOW, NOW - 101, NOW, NOW + 11));

        RejectedException rejection = rejection(bounded, sent);

        assertThat(rejection)
                .matches(BatchViolation.TIMESTAMP::caused)
                .hasMessageContaining("message.timestamp.before.max.ms");
        assertThat(rejection.metadata()).containsEntry(BatchViolation.RECORD_INDEXES, "1,3");
        assertThatThrownBy(() ->
                        new BatchValidator(bounded, new DecompressionLimiter())
                                .validateIfNeeded(sent, NOW))
                .hasMessage(rejection.getMessage());
    }

    @Test
    void unlimitedTimestampBoundsDoNotOverflow() {
        LogConfig unbounded =
                config(
                        false,
                        Optional.empty(),
                        new TimestampBounds(Long.MAX_VALUE, Long.MAX_VALUE));

        assertThat(
                        stored(
                                        unbounded,
                                        SentBatches.of(
                                                CompressionCodec.NONE, at(0, Long.MAX_VALUE)))
                                .header()
                                .maxTimestamp())
                .isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void compactedTopicListsTheRecordsWithoutAKey() {
        RejectedException rejection =
                rejection(
                        config(true, Optional.empty(), TimestampBounds.DEFAULT),
                        KeyedBatches.of("=a", "k=b", "=c"));

        assertThat(rejection.metadata()).containsEntry(BatchViolation.RECORD_INDEXES, "0,2");
    }

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "SNAPPY", "LZ4", "ZSTD"})
    void decompressionStopsAtTheLimit(CompressionCodec codec) {
        LogConfig roomy =
                new LogConfig(
                        1 << 30,
                        Duration.ofDays(1),
                        8 << 20,
                        LogConfig.Flush.OS,
                        LogConfig.TimestampType.CREATE_TIME,
                        false);
        BatchBytes bomb =
                SentBatches.of(
                        codec, 1, codec.compress(ByteBuffer.allocate((64 << 20) + 1)), b -> {});

        assertThat(new BatchValidator(roomy, new DecompressionLimiter()).validateIfSmall(bomb, NOW))
                .isEmpty();
        assertThat(rejection(roomy, bomb)).matches(BatchViolation.DECOMPRESSED_SIZE::caused);
    }

    @Test
    void aZstdBatchThatSeemsLargeIsLeftToAWorker() {
        BatchBytes sent = SentBatches.of(CompressionCodec.ZSTD, noise(140 << 10));
        BatchValidator validator = new BatchValidator(DEFAULTS, new DecompressionLimiter());

        assertThat(validator.validateIfSmall(sent, NOW)).isEmpty();
        assertThat(stored(DEFAULTS, sent).toContiguous()).isEqualTo(sent.toContiguous());
        assertThat(
                        validator.validateIfSmall(
                                SentBatches.of(CompressionCodec.ZSTD, noise(50 << 10)), NOW))
                .isPresent();
    }

    @Test
    void aZstdBatchThatSeemsLargeHasItsCrcAndSizeChecked() {
        BatchValidator validator = new BatchValidator(DEFAULTS, new DecompressionLimiter());
        ByteBuffer sent = SentBatches.of(CompressionCodec.ZSTD, noise(140 << 10)).toContiguous();
        ByteBuffer damaged = ByteBuffer.allocate(sent.remaining()).put(sent).flip();
        damaged.putLong(MAX_TIMESTAMP_POSITION, NOW + 1);
        BatchBytes oversized =
                SentBatches.of(CompressionCodec.ZSTD, noise(DEFAULTS.messageBytesMax() + 1));

        assertThatThrownBy(() -> validator.validate(BatchBytes.of(damaged), NOW))
                .hasMessageContaining("CRC");
        assertThat(
                        catchThrowableOfType(
                                        RejectedException.class,
                                        () -> validator.validate(oversized, NOW))
                                .code())
                .isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
    }

    @Test
    void onlyAZstdBatchThatIsLargeNeedsReservedMemory() {
        BatchBytes small = SentBatches.of(CompressionCodec.ZSTD, noise(140 << 10));
        BatchBytes large = SentBatches.of(CompressionCodec.ZSTD, noise(300 << 10));

        withoutFreeMemory(() -> {
            assertThat(SentBatches.read(stored(DEFAULTS, small))).hasSize(1);
            assertThat(rejection(DEFAULTS, large).code()).isEqualTo(ErrorCode.OVERLOADED);
        });
    }

    /** A record that compresses to at least this size, and has six times as much before. */
    private static List<Sent> noise(int bytes) {
        byte[] noise = new byte[bytes];
        new SplittableRandom(1).nextBytes(noise);
        return List.of(new Sent(0, NOW, HexFormat.of().formatHex(noise)));
    }

    /** Nests reservations until the budget for decompression rejects one. */
    private static void withoutFreeMemory(Runnable action) {
        try {
            BatchLook.withRecords(
                    SentBatches.of(CompressionCodec.NONE, at(NOW)),
                    records -> {
                        withoutFreeMemory(action);
                        return records;
                    });
        } catch (RejectedException exhausted) {
            action.run();
        }
    }

    @Test
    void oddHeaderBuysNoUnpacedDecompression() {
        BatchBytes sent =
                SentBatches.of(
                        CompressionCodec.ZSTD,
                        List.of(new Sent(0, NOW, "x".repeat(200_000))),
                        b -> b.putLong(MAX_TIMESTAMP_POSITION, -1));
        BatchValidator validator = new BatchValidator(DEFAULTS, new DecompressionLimiter());

        assertThat(validator.validateIfNeeded(sent, NOW).header().maxTimestamp()).isEqualTo(NOW);
        assertThatThrownBy(() -> validator.validateIfNeeded(sent, NOW))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.OVERLOADED));
    }

    @Test
    void mutatedRecordsAreRejectedOrReadableByBothConsumers() {
        byte[] valid = SentBatches.encode(at(NOW, NOW + 300, NOW - 70_000, -1));
        int acceptedCount = 0;
        for (int seed = 0; seed < 3000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] bytes =
                    Arrays.copyOf(
                            valid, valid.length + (seed % 10 == 0 ? random.nextInt(-9, 9) : 0));
            for (int changes = random.nextInt(3); changes >= 0; changes--) {
                bytes[random.nextInt(bytes.length)] =
                        (byte) random.nextInt(seed % 2 == 0 ? 8 : 256);
            }
            CompressionCodec codec = seed % 3 == 0 ? CompressionCodec.GZIP : CompressionCodec.NONE;
            BatchBytes stored;
            try {
                stored =
                        stored(
                                DEFAULTS,
                                SentBatches.of(
                                        codec, 4, codec.compress(ByteBuffer.wrap(bytes)), b -> {}));
            } catch (RejectedException rejection) {
                assertThat(rejection.code())
                        .as("seed " + seed)
                        .isIn(ErrorCode.CORRUPT_BATCH, ErrorCode.INVALID_ARGUMENT);
                continue;
            }
            acceptedCount++;
            List<Sent> records = SentBatches.read(stored);
            assertThat(records)
                    .as("seed " + seed)
                    .map(Sent::offsetDelta)
                    .containsExactly(0, 1, 2, 3);
            assertThat(stored.header().maxTimestamp())
                    .as("seed " + seed)
                    .isEqualTo(
                            records.stream()
                                    .mapToLong(Sent::timestampMillis)
                                    .reduce(-1, Math::max));
        }
        assertThat(acceptedCount).isBetween(300, 2700);
    }

    @ParameterizedTest
    @CsvSource({"GZIP, 9", "LZ4, 17", "ZSTD, 22"})
    void recompressionAtASlowLevelIsNotForAnEventLoop(CompressionCodec codec, int level) {
        BatchValidator slow =
                new BatchValidator(
                        storing(new Compression(codec, level)), new DecompressionLimiter());
        BatchValidator usual =
                new BatchValidator(storing(Compression.of(codec)), new DecompressionLimiter());
        BatchBytes plain = SentBatches.of(CompressionCodec.NONE, at(NOW));

        assertThat(slow.validateIfSmall(plain, NOW)).isEmpty();
        assertThat(slow.validate(plain, NOW).header().codecId()).isEqualTo(codec.id());
        assertThat(slow.validateIfSmall(SentBatches.of(codec, at(NOW)), NOW)).isPresent();
        assertThat(usual.validateIfSmall(plain, NOW)).isPresent();
    }
}
