package io.kq.log.remote.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectStore.Request;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualClock;
import io.kq.runtime.heap.RequestHeap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Downloads run when the test says, all that wait at once: a round is one request's latency. */
class RemoteLogTest {

    private static final int OBJECTS = 6;
    private static final int OBJECT_RECORDS = 200;
    private static final int END = OBJECTS * OBJECT_RECORDS;
    private static final int BATCH_BYTES_MAX = 21_000;
    private static final long CACHE_BYTES = 8 << 20;
    private static final AbortedTransaction ABORTED = new AbortedTransaction(7, 190, 210, 0);
    private static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 2), 0);

    private final TierKeys keys = new TierKeys(ID, 1);
    private final TierKeys.Attempt attempt = new TierKeys.Attempt(1, 5, 0);
    private final SplittableRandom random = new SplittableRandom(1);
    private final long[] timestamps = random.longs(END, 0, 500).toArray();
    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ManualClock clock = new ManualClock();
    private final RequestHeap heap = new RequestHeap(256 << 20);
    private final List<Runnable> running = new ArrayList<>();
    private final RemoteLogs logs =
            new RemoteLogs(
                    store,
                    new RemoteLogs.Limits(CACHE_BYTES, 16, Duration.ofSeconds(20)),
                    running::add,
                    heap,
                    clock);
    private final ByteBuffer written = ByteBuffer.allocate(END / 2 * BATCH_BYTES_MAX);
    private final List<String> objects = new ArrayList<>();
    private RemoteLog log;
    private int roundCount;

    @BeforeEach
    void upload() throws IOException {
        ManifestDraft draft = new ManifestDraft(Manifest.none(keys, "t"));
        for (int i = 0; i < OBJECTS; i++) {
            upload(draft, i);
        }
        publish(draft);
    }

    private void publish(ManifestDraft draft) {
        ManifestDraft.Result result = draft.finish(attempt, 2, 0);
        result.newPages()
                .forEach((page, entries) ->
                        store.overwrite(keys.of(page), ManifestCodec.encodePage(entries)));
        store.overwrite(
                keys.manifest(attempt.manifestName()), ManifestCodec.encode(result.manifest()));
        TierPointer pointer =
                new TierPointer(1, 1, attempt.manifestName(), 0, END, 5, written.position());
        log = logs.log(ID, new TopicPartition("t", 0), pointer, END);
    }

    private void upload(ManifestDraft draft, int epoch) throws IOException {
        int start = written.position();
        int base = epoch * OBJECT_RECORDS;
        for (int offset = base; offset < base + OBJECT_RECORDS; offset += 2) {
            RecordBatchBuilder builder = new RecordBatchBuilder(BATCH_BYTES_MAX);
            builder.append(timestamps[offset], null, new byte[10_000]);
            builder.append(timestamps[offset + 1], null, new byte[random.nextInt(10_000)]);
            int at = written.position();
            written.put(builder.build(CompressionCodec.NONE));
            written.putLong(at, offset).putInt(at + RecordBatchHeader.LEADER_EPOCH_POSITION, epoch);
        }
        upload(draft, epoch, written.slice(start, written.position() - start));
    }

    private void upload(ManifestDraft draft, int epoch, ByteBuffer batches) throws IOException {
        int base = epoch * OBJECT_RECORDS;
        ObjectFooter footer =
                BatchIndex.of(
                                (target, position) -> {
                                    int left = batches.limit() - (int) position;
                                    int count = Math.min(target.remaining(), left);
                                    target.put(batches.slice((int) position, count));
                                    return count;
                                },
                                batches.limit(),
                                base)
                        .with(
                                epoch < 2 ? List.of(ABORTED) : List.of(),
                                ProducerSnapshot.unknownAt(base + OBJECT_RECORDS));
        byte[] encoded = FooterCodec.encode(footer);
        TierEntry entry = footer.entry(attempt.objectName(base), encoded.length, 0);
        objects.add(keys.of(entry));
        store.overwrite(
                keys.of(entry),
                ByteBuffer.allocate(batches.limit() + encoded.length)
                        .put(batches)
                        .put(encoded)
                        .array());
        draft.append(entry, footer.epochs());
    }

    @AfterEach
    void givesAllMemoryBack() {
        logs.close();
        round();
        assertThat(heap.usedBytes()).isZero();
    }

    private void round() {
        assertThat(++roundCount).as("rounds").isLessThan(5000);
        List<Runnable> started = List.copyOf(running);
        running.clear();
        started.forEach(Runnable::run);
        clock.advance(Duration.ofMillis(50));
        logs.maintain();
        assertThat(logs.use().usedBytes()).isLessThanOrEqualTo(CACHE_BYTES);
    }

    private <T> T await(Supplier<T> read) {
        while (true) {
            try {
                return read.get();
            } catch (RemoteMissException miss) {
                var ready = miss.ready();
                while (!ready.isDone()) {
                    round();
                }
            }
        }
    }

    private long next(long offset) {
        try (LogSlice slice = await(() -> log.read(offset, END, 100_000, false))) {
            return slice.nextOffset();
        }
    }

    private RejectedException readUntilFailure(List<Long> reached) {
        return catchThrowableOfType(
                RejectedException.class,
                () -> {
                    for (long offset = 0; offset < END; offset = next(offset)) {
                        reached.add(offset);
                    }
                });
    }

    @Test
    void aScanReturnsEveryByteDownloadsItOnceAndReadsAhead() throws IOException {
        ByteBuffer read = ByteBuffer.allocate(written.position());
        while (read.hasRemaining()) {
            long offset = written.getLong(read.position());
            try (LogSlice slice = await(() -> log.read(offset, END, 100_000, false))) {
                slice.read(0, read.slice(read.position(), slice.sizeBytes()));
                read.position(read.position() + slice.sizeBytes());
            }
        }

        assertThat(read.flip().mismatch(written.flip())).isNegative();
        int blocksMax = written.limit() / BatchIndex.BLOCK_BYTES + OBJECTS;
        assertThat(store.count(Request.GET)).isLessThanOrEqualTo(blocksMax + OBJECTS + 3);
        assertThat(roundCount).isLessThan(blocksMax / 2);
    }

    @Test
    void readersOfOneChunkShareItsDownload() {
        for (int i = 0; i < 10; i++) {
            assertThatThrownBy(() -> log.read(0, END, 1, false))
                    .isInstanceOf(RemoteMissException.class);
        }

        assertThat(running).hasSize(1);
        assertThat(store.count(Request.GET)).as("on the reader's thread").isZero();
    }

    @Test
    void aReadKeepsToItsBoundsAndListsAbortedTransactions() {
        try (LogSlice one = await(() -> log.read(201, END, 1, true));
                LogSlice bounded = await(() -> log.read(212, 216, 1 << 20, true))) {
            assertThat(List.of(one.baseOffset(), one.nextOffset())).containsExactly(200L, 202L);
            assertThat(one.abortedTransactions()).containsExactly(ABORTED);
            assertThat(bounded.nextOffset()).isEqualTo(216);
            assertThat(bounded.abortedTransactions()).isEmpty();
        }
    }

    @Test
    void timestampLookupsAgreeWithAScan() {
        for (int i = 0; i < 100; i++) {
            long from = random.nextInt(END);
            long bound = random.nextLong(from + 1, END + 1);
            long wanted = random.nextInt(450, 505);

            assertThat(await(() -> log.findByTimestamp(wanted, from, bound)))
                    .isEqualTo(atLeast(wanted, from, bound).findFirst());
            assertThat(await(() -> log.findMaxTimestamp(wanted, from, bound)))
                    .isEqualTo(
                            atLeast(wanted, from, bound)
                                    .min(Comparator.comparingLong(one -> -one.timestampMillis())));
        }
    }

    private Stream<TimestampAndOffset> atLeast(long timestamp, long from, long bound) {
        return LongStream.range(from, bound)
                .mapToObj(offset -> new TimestampAndOffset(timestamps[(int) offset], offset))
                .filter(record -> record.timestampMillis() >= timestamp);
    }

    @Test
    void damageInAnyPartOfABatchStopsTheReaderUntilItIsRepaired() {
        byte[] intact = store.bytes(objects.get(1));
        for (int position : new int[] {7, 11, 15, 16, 20, 40, 5000, intact.length - 10}) {
            byte[] damaged = intact.clone();
            damaged[position] ^= 1;
            store.overwrite(objects.get(1), damaged);
            forgetCache();
            List<Long> reached = new ArrayList<>();

            assertThat(readUntilFailure(reached).code()).isEqualTo(ErrorCode.STORAGE_FAULT);
            assertThat(reached).as("byte " + position).endsWith((long) OBJECT_RECORDS);
            assertThat(logs.damaged(any -> true)).hasSize(1);

            store.overwrite(objects.get(1), intact);
            clock.advance(DownloadCache.FAILED_FOR);
            assertThat(next(OBJECT_RECORDS)).isGreaterThan(OBJECT_RECORDS);
            assertThat(logs.damaged(any -> true)).isEmpty();
        }
    }

    @Test
    void recordsLostBeforeTheirUploadAreDamageAndNotSkipped() throws IOException {
        ManifestDraft draft = new ManifestDraft(Manifest.none(keys, "t"));
        for (int epoch = 0; epoch < OBJECTS; epoch++) {
            long base = (long) epoch * OBJECT_RECORDS;
            long last = base + OBJECT_RECORDS - 1;
            upload(
                    draft,
                    epoch,
                    epoch == 1
                            ? BatchFilter.lostRecords(base, last, epoch)
                            : BatchFilter.placeholder(base, last, epoch));
        }
        publish(draft);
        List<Long> reached = new ArrayList<>();

        RejectedException failure = readUntilFailure(reached);

        assertThat(failure).hasMessageContaining("the log continues at offset 400");
        assertThat(failure.code()).isEqualTo(ErrorCode.STORAGE_FAULT);
        assertThat(reached).containsExactly(0L, 200L);
        assertThat(logs.damaged(any -> true)).hasSize(1);
        assertThat(next(400)).isEqualTo(600);
    }

    @Test
    void theOffsetAfterDamageSkipsNoLocalRecord() {
        TierPointer pointer =
                new TierPointer(1, 1, attempt.manifestName(), 0, END, 5, written.position());
        log = logs.log(ID, new TopicPartition("t", 0), pointer, 250);

        store.remove(objects.get(1));
        assertThat(readUntilFailure(new ArrayList<>()).metadata())
                .containsEntry("remote_end_offset", "250");

        store.remove(objects.get(0));
        forgetCache();
        assertThat(readUntilFailure(new ArrayList<>()).metadata())
                .containsEntry("remote_end_offset", "200");

        store.remove(keys.manifest(attempt.manifestName()));
        forgetCache();
        assertThat(readUntilFailure(new ArrayList<>()).metadata())
                .containsEntry("remote_end_offset", "250");
    }

    private void forgetCache() {
        round();
        clock.advance(DownloadCache.IDLE_MAX);
        logs.maintain();
        assertThat(heap.usedBytes()).isZero();
    }

    @Test
    void aMissingObjectIsDamageAndAnOutageIsNot() {
        store.faults((request, key) -> Fault.FAIL);
        assertThat(readUntilFailure(new ArrayList<>()).code())
                .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);
        assertThat(logs.damaged(any -> true)).isEmpty();

        store.faults(MemoryObjectStore.Faults.NONE);
        clock.advance(DownloadCache.FAILED_FOR);
        store.remove(objects.get(2));
        assertThat(readUntilFailure(new ArrayList<>()))
                .hasMessageContaining(objects.get(2) + " does not exist");
        assertThat(logs.damaged(any -> true))
                .extracting(DamagedObject::endOffset)
                .containsExactly(3L * OBJECT_RECORDS);
    }

    @Test
    void aDownloadThatHangsBecomesAnError() {
        var ready =
                catchThrowableOfType(RemoteMissException.class, () -> log.read(0, END, 1, false))
                        .ready();
        clock.advance(Duration.ofMinutes(1));
        logs.maintain();

        assertThat(ready).isDone();
        assertThatThrownBy(() -> log.read(0, END, 1, false))
                .hasMessage("remote storage does not respond");
    }

    @Test
    void slicesThatAreNeverSentDoNotStopOtherReaders() {
        List<LogSlice> held = new ArrayList<>();
        for (long offset = 0; offset < END; offset += 20) {
            long at = offset;
            held.add(await(() -> log.read(at, END, 1, false)));
        }

        assertThat(heap.usedBytes()).isGreaterThan(CACHE_BYTES);
        held.forEach(LogSlice::close);
    }
}
