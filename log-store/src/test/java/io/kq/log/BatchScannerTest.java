package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.segment.BatchScanner;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class BatchScannerTest {

    private static final int PAGE_BYTES = 4096;

    private final ByteBuffer file = ByteBuffer.allocate(8 * PAGE_BYTES);
    private final Set<Long> pagesRead = new TreeSet<>();

    @Test
    void headerReadTouchesOnlyItsOwnPage() throws IOException {
        int lastPlace = 2 * PAGE_BYTES - RecordBatchHeader.SIZE_BYTES;
        for (int position : new int[] {PAGE_BYTES, PAGE_BYTES + 1, lastPlace}) {
            assertThat(ofBatchAt(position).next()).isTrue();

            assertThat(pagesRead).as("at %d", position).containsExactly(1L);
        }
    }

    @Test
    void scansBatchWhoseHeaderSpansAPageBoundary() throws IOException {
        for (int before = 0; before <= RecordBatchHeader.SIZE_BYTES; before++) {
            BatchScanner scanner = ofBatchAt(PAGE_BYTES - before);

            assertThat(scanner.next()).as("%d bytes before the end", before).isTrue();
            assertThat(scanner.crcMatches()).isTrue();
            assertThat(scanner.next()).isFalse();
            assertThat(scanner.problem()).isNull();
        }
    }

    private BatchScanner ofBatchAt(int position) {
        ByteBuffer batch =
                Batches.stamped(7, 0, Batches.of("x".repeat(3 * PAGE_BYTES))).toContiguous();
        int end = file.position(position).put(batch).position();
        return new BatchScanner(this::read, position, end, 7, -1, BatchScanner.SHORT_READ_BYTES);
    }

    private int read(ByteBuffer target, long position) {
        int count = target.remaining();
        target.put(file.slice((int) position, count));
        pagesRead.add(position / PAGE_BYTES);
        pagesRead.add((position + count - 1) / PAGE_BYTES);
        return count;
    }
}
