package io.kq.broker.request.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.UnpackBudget;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AcquiredRecordsTest {

    private static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 1), 0);
    private static final UnpackBudget BUDGET = UnpackBudget.forReading(64 << 20, 8 << 20);

    @Test
    void everyAcquiredOffsetIsDeliveredSkippedOrGivenBack() {
        for (long seed = 0; seed < 300; seed++) {
            check(seed, RandomSource.seeded(seed));
        }
    }

    private static void check(long seed, RandomSource random) {
        ByteBuffer log = ByteBuffer.allocate(64 << 10);
        Set<Long> stored = new HashSet<>();
        long end = 0;
        for (int batches = 1 + random.nextInt(4); batches > 0; batches--) {
            end += random.nextInt(3);
            long base = end;
            RecordBatchBuilder batch = new RecordBatchBuilder(1024);
            for (int count = 1 + random.nextInt(8); count > 0; count--) {
                batch.append(0, new byte[0], new byte[random.nextInt(500)], List.of());
                stored.add(end++);
            }
            ByteBuffer built = batch.build(CompressionCodec.NONE);
            log.put(built.putLong(built.position(), base));
        }
        List<AcquiredRange> acquired = new ArrayList<>();
        for (long first = random.nextInt(3); first <= end; first += random.nextInt(3)) {
            long last = first + random.nextInt(5);
            acquired.add(new AcquiredRange(first, last, 1 + random.nextInt(2)));
            first = last + 1;
        }
        int bytesMax = random.nextInt(10_000);

        AcquiredRecords result =
                AcquiredRecords.of(PARTITION, log.flip(), acquired, bytesMax, true, BUDGET);

        String name = "seed " + seed;
        List<AcquiredRange> all = new ArrayList<>(result.taken());
        all.addAll(result.gaps());
        all.addAll(result.left());
        assertThat(counts(all)).as(name).isEqualTo(counts(acquired));
        Map<Long, Integer> delivered = new TreeMap<>();
        result.records().forEach(one -> delivered.put(one.record().offset(), one.deliveryCount()));
        assertThat(delivered).as(name).isEqualTo(counts(result.taken()));
        assertThat(counts(result.gaps()).keySet()).as(name).noneMatch(stored::contains);
        assertThat(result.sizeBytes() <= bytesMax || delivered.size() == 1).as(name).isTrue();
        assertThat(result.left().isEmpty() || !delivered.isEmpty()).as(name).isTrue();
    }

    /** The delivery count by offset. No offset may be in two ranges. */
    private static Map<Long, Integer> counts(List<AcquiredRange> ranges) {
        Map<Long, Integer> counts = new TreeMap<>();
        for (AcquiredRange range : ranges) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                assertThat(counts.put(offset, range.deliveryCount())).isNull();
            }
        }
        return counts;
    }
}
