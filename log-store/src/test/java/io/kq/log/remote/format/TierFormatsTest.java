package io.kq.log.remote.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.io.LogBytes;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Seeded properties of manifests, pages and footers. */
class TierFormatsTest {

    private static final TierKeys KEYS = new TierKeys(new TopicIdPartition(new UUID(1, 2), 3), -4);

    private final RandomSource random = RandomSource.seeded(Long.getLong("kq.seed", 70));
    private final Map<String, byte[]> stored = new HashMap<>();
    private final Pages<RuntimeException> pages =
            page -> ManifestCodec.decodePage(Objects.requireNonNull(stored.get(page.name())), page);
    private final List<TierEntry> objects = new ArrayList<>();
    private Manifest manifest = Manifest.none(KEYS, "t");

    private void commit(long startOffset) {
        TierKeys.Attempt attempt =
                new TierKeys.Attempt(manifest.sequence() + 1, 0, random.nextLong());
        ManifestDraft draft = new ManifestDraft(manifest);
        draft.startAt(startOffset, pages);
        long base = manifest.endOffset();
        TierEntry object =
                new TierEntry(
                        0,
                        attempt.objectName(base),
                        base,
                        base + 1 + random.nextInt(9),
                        100,
                        9,
                        random.nextInt(1000),
                        1);
        draft.append(object, List.of(new EpochStart((int) base / 50, base)));
        objects.add(object);
        objects.removeIf(one -> one.endOffset() <= startOffset);
        ManifestDraft.Result result = draft.finish(attempt, 3, 5);
        result.newPages()
                .forEach((page, entries) ->
                        stored.put(page.name(), ManifestCodec.encodePage(entries)));
        manifest = ManifestCodec.decode(ManifestCodec.encode(result.manifest()));
        assertThat(manifest).isEqualTo(result.manifest());
    }

    @Test
    void aPagedManifestStaysSmallAndFindsWhatAListWould() {
        long start = 0;
        for (int i = 0; i < 1500; i++) {
            start =
                    Math.min(
                            manifest.endOffset(),
                            start + (random.nextInt(20) == 0 ? random.nextInt(60) : 0));
            commit(start);
            long offset = start + random.nextInt((int) (manifest.endOffset() - start));
            long time = random.nextInt(1010);
            TierEntry expected =
                    objects.stream()
                            .filter(one -> one.endOffset() > offset)
                            .findFirst()
                            .orElseThrow();
            assertThat(manifest.objectAt(offset, pages)).contains(expected);
            assertThat(manifest.references(expected.name(), pages)).isTrue();
            assertThat(manifest.objectFrom(time, offset, pages))
                    .isEqualTo(
                            objects.stream()
                                    .filter(one ->
                                            one.endOffset() > offset
                                                    && one.maxTimestampMillis() >= time)
                                    .findFirst());
            assertThat(manifest.sizeBytes()).isEqualTo(100L * objects.size());
            assertThat(manifest.entries()).hasSizeLessThan(70);
        }
        assertThat(objects).hasSizeGreaterThan(500);
    }

    @Test
    void damagedManifestsAndPagesAreRejected() {
        IntStream.range(0, 20).forEach(i -> commit(0));
        TierEntry page = manifest.entries().get(0);
        checkDamage(ManifestCodec.encode(manifest), ManifestCodec::decode);
        checkDamage(
                Objects.requireNonNull(stored.get(page.name())),
                bytes -> ManifestCodec.decodePage(bytes, page));
    }

    @Test
    void aFooterIndexesItsBatchesAndDamageIsRejected() throws IOException {
        ByteBuffer batches = ByteBuffer.allocate(5000 * RecordBatchHeader.SIZE_BYTES);
        IntStream.range(0, 5000)
                .forEach(i ->
                        batches.put(BatchFilter.placeholder(10 + 2L * i, 11 + 2L * i, i / 3000)));
        LogBytes source =
                (target, position) -> {
                    int count = target.remaining();
                    target.put(batches.array(), (int) position, count);
                    return count;
                };
        ObjectFooter footer =
                BatchIndex.of(source, batches.limit(), 10)
                        .with(
                                List.of(new AbortedTransaction(7, 4, 20, 21)),
                                ProducerSnapshot.unknownAt(10_010));
        byte[] bytes = FooterCodec.encode(footer);
        TierEntry object =
                footer.entry(new TierKeys.Attempt(1, 0, 0).objectName(10), bytes.length, 1);

        assertThat(FooterCodec.decode(bytes, object)).isEqualTo(footer);
        assertThat(footer.blockIndexOf(10_009)).isEqualTo(1);
        assertThat(footer.epochs()).containsExactly(new EpochStart(0, 10), new EpochStart(1, 6010));
        assertThat(footer.aborted(20, 30)).hasSize(1);
        assertThat(footer.aborted(21, 30)).isEmpty();
        checkDamage(bytes, damaged -> FooterCodec.decode(damaged, object));
        batches.array()[RecordBatchHeader.MAX_TIMESTAMP_POSITION] ^= 1;
        assertThatThrownBy(() -> BatchIndex.of(source, batches.limit(), 10))
                .hasMessageContaining("offset 10 is damaged");
    }

    /** With a repaired checksum any result is allowed, but no other exception. */
    private void checkDamage(byte[] whole, Consumer<byte[]> decode) {
        for (int i = 0; i < whole.length; i++) {
            byte[] cut = Arrays.copyOf(whole, i);
            assertThatThrownBy(() -> decode.accept(cut)).isInstanceOf(DamagedObjectException.class);
            byte[] changed = whole.clone();
            changed[i] = (byte) (changed[i] ^ (1 + random.nextInt(255)));
            assertThatThrownBy(() -> decode.accept(changed))
                    .isInstanceOf(DamagedObjectException.class);
            CRC32C crc = new CRC32C();
            crc.update(changed, 0, changed.length - 4);
            ByteBuffer.wrap(changed).putInt(changed.length - 4, (int) crc.getValue());
            try {
                decode.accept(changed);
            } catch (DamagedObjectException e) {
                assertThat(e.getMessage()).containsAnyOf("is damaged", "format version");
            }
        }
    }
}
