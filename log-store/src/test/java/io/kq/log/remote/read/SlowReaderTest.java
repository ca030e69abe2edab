package io.kq.log.remote.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.io.LogBytes;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One consumer that handles 5 MB/s reads more partitions than the cache of the default heap holds.
 */
@Tag("heavy")
class SlowReaderTest {

    private static final int BATCHES = 256;
    private static final int VALUE_BYTES = 16_000;
    private static final long CACHE_BYTES = 76 << 20;
    private static final int BYTES_PER_TICK = 500_000;
    private static final Duration TICK = Duration.ofMillis(100);
    private static final TierKeys.Attempt ATTEMPT = new TierKeys.Attempt(1, 0, 0);

    private final ManualClock clock = new ManualClock();
    private final List<Runnable> running = new ArrayList<>();
    private final Map<String, byte[]> objects = new HashMap<>();
    private final RemoteLogs logs =
            new RemoteLogs(
                    new CountingStore(),
                    new RemoteLogs.Limits(CACHE_BYTES, 16, Duration.ofSeconds(20)),
                    running::add,
                    new RequestHeap(512 << 20),
                    clock);
    private long downloadedBytes;

    private static final class Position {
        final RemoteLog log;
        long offset;

        Position(RemoteLog log) {
            this.log = log;
        }
    }

    @ParameterizedTest
    @CsvSource({"200, 50, 1024", "200, 8, 1024", "60, 50, 256", "24, 50, 1024"})
    void downloadsLittleMoreThanItConsumes(int partitions, int fetchMiB, int partitionKiB)
            throws IOException {
        List<Position> positions = upload(partitions);
        long consumedBytes = 0;
        for (int fetches = 0; !positions.isEmpty(); fetches++) {
            assertThat(fetches).isLessThan(5_000);
            int fetched = fetch(positions, fetchMiB << 20, partitionKiB << 10);
            consumedBytes += fetched;
            for (int tick = 0; tick <= fetched / BYTES_PER_TICK; tick++) {
                List<Runnable> started = List.copyOf(running);
                running.clear();
                started.forEach(Runnable::run);
                clock.advance(TICK);
                logs.maintain();
            }
        }

        assertThat((double) downloadedBytes / consumedBytes).isBetween(1.0, 1.3);
    }

    /** As in Kafka's consumer, the partitions that returned records go last in the next fetch. */
    private static int fetch(List<Position> positions, int bytesMax, int partitionBytesMax) {
        int fetched = 0;
        for (Position position : List.copyOf(positions)) {
            int bytes = fetched < bytesMax ? read(position, partitionBytesMax) : 0;
            if (bytes > 0) {
                positions.remove(position);
                positions.add(position);
            }
            fetched += bytes;
        }
        positions.removeIf(position -> position.offset == BATCHES);
        return fetched;
    }

    private static int read(Position position, int bytesMax) {
        try (LogSlice slice = position.log.read(position.offset, BATCHES, bytesMax, false)) {
            position.offset = slice.nextOffset();
            return slice.sizeBytes();
        } catch (RemoteMissException miss) {
            return 0;
        }
    }

    /** All partitions share the bytes of one object. */
    private List<Position> upload(int partitions) throws IOException {
        ByteBuffer object = ByteBuffer.allocate(BATCHES * (VALUE_BYTES + 200));
        for (int offset = 0; offset < BATCHES; offset++) {
            RecordBatchBuilder builder = new RecordBatchBuilder(2 * VALUE_BYTES);
            builder.append(0, null, new byte[VALUE_BYTES]);
            int at = object.position();
            object.put(builder.build(CompressionCodec.NONE))
                    .putLong(at, offset)
                    .putInt(at + RecordBatchHeader.LEADER_EPOCH_POSITION, 0);
        }
        int size = object.position();
        LogBytes batches =
                (target, position) -> {
                    int count = (int) Math.min(target.remaining(), size - position);
                    target.put(object.array(), (int) position, count);
                    return count;
                };
        ObjectFooter footer =
                BatchIndex.of(batches, size, 0)
                        .with(List.of(), ProducerSnapshot.unknownAt(BATCHES));
        object.put(FooterCodec.encode(footer));
        TierEntry entry = footer.entry(ATTEMPT.objectName(0), object.position() - size, 0);
        TierPointer pointer = new TierPointer(1, 1, ATTEMPT.manifestName(), 0, BATCHES, 0, size);
        List<Position> positions = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            TierKeys keys = new TierKeys(new TopicIdPartition(new UUID(1, 2), i), 1);
            objects.put(keys.of(entry), object.array());
            objects.put(
                    keys.manifest(pointer.manifest()),
                    ManifestCodec.encode(
                            new Manifest(keys, "t", 1, 0, 0, footer.epochs(), List.of(entry))));
            positions.add(
                    new Position(
                            logs.log(
                                    keys.partition(),
                                    new TopicPartition("t", i),
                                    pointer,
                                    BATCHES)));
        }
        return positions;
    }

    private final class CountingStore implements ObjectStore {
        @Override
        public byte[] get(String key) {
            return Objects.requireNonNull(objects.get(key));
        }

        @Override
        public byte[] get(String key, long position, int sizeBytes) {
            downloadedBytes += sizeBytes;
            return Arrays.copyOfRange(get(key), (int) position, (int) position + sizeBytes);
        }

        @Override
        public void put(String key, ObjectContent content) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<StoredObject> list(String prefix, String afterKey, int countMax) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(String key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String location() {
            return "memory://counted";
        }
    }
}
