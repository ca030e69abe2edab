package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.segment.BatchRange;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.RecentBytes;
import io.kq.log.segment.StampedBatch;
import io.kq.log.segment.TailBuffer;
import io.kq.log.segment.TailMemory;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.TailBufferSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who reads along is given what was appended from memory. */
class RecentBytesTest {

    @TempDir private Path directory;

    private TestStore test;
    private PartitionLog log;

    @BeforeEach
    void open() {
        test = new TestStore(directory);
        log = test.open(LogConfig.defaults());
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void append(String value) {
        log.append(Batches.of(value), 3, NOW);
    }

    private LogSlice readNewest() {
        return log.read(log.logEndOffset() - 1, Long.MAX_VALUE, 1 << 20);
    }

    private boolean isNewestInMemory() {
        try (LogSlice slice = readNewest()) {
            return slice instanceof TailBufferSlice;
        }
    }

    /** What the file has is the truth. */
    private void isAsInTheFile(long fromOffset) throws IOException {
        List<ByteBuffer> kept = Batches.batches(log.read(fromOffset, Long.MAX_VALUE, 1 << 20));
        close();
        test = new TestStore(directory);
        log = test.open(LogConfig.defaults());
        assertThat(kept)
                .isNotEmpty()
                .isEqualTo(Batches.batches(log.read(fromOffset, Long.MAX_VALUE, 1 << 20)));
    }

    @Test
    void cachingStartsWithATailingReader() throws IOException {
        append("a");
        assertThat(isNewestInMemory()).as("nobody has read before").isFalse();
        append("b");
        assertThat(isNewestInMemory()).isTrue();
        append("c");
        isAsInTheFile(1);
    }

    @Test
    void cachingStopsWithoutTailingReaders() {
        append("a");
        assertThat(isNewestInMemory()).isFalse();
        for (int i = 0; i < 5; i++) {
            append("x".repeat(600_000));
        }
        assertThat(isNewestInMemory()).isFalse();
    }

    /** The memory is one piece, and other logs want it. */
    @Test
    void openSliceIsUnaffectedByLaterAppends() {
        TailMemory memory = new TailMemory(1 << 20);
        BatchBytes batch = Batches.of("a");
        int size = batch.sizeBytes();
        BatchRange range = new BatchRange(0, size, 0, 1);
        LogTail begin = LogTail.empty(0).rolled();
        LogTail end = begin.plus(batch.header());
        RecentBytes one = new RecentBytes(memory);
        RecentBytes other = new RecentBytes(memory);
        assertThat(one.find(end, 0, range)).isNull();
        assertThat(other.find(end, 0, range)).isNull();
        one.add(begin, StampedBatch.asSent(batch));
        TailBuffer held = Objects.requireNonNull(one.find(end, 0, range));
        other.add(begin, StampedBatch.asSent(batch));
        assertThat(other.find(end, 0, range)).as("no memory is left").isNull();
        assertThat(held.at(0, size)).isEqualTo(batch.toContiguous());
        held.release();
        other.add(begin, StampedBatch.asSent(batch));
        assertThat(one.find(end, 0, range)).as("taken back").isNull();
        assertThat(other.find(end, 0, range)).isNotNull();
    }

    @Test
    void oversizedBatchEvictsNothingFromOtherLogs() {
        TailMemory memory = new TailMemory(1 << 20);
        BatchBytes batch = Batches.of("a");
        BatchRange range = new BatchRange(0, batch.sizeBytes(), 0, 1);
        LogTail begin = LogTail.empty(0).rolled();
        LogTail end = begin.plus(batch.header());
        RecentBytes one = new RecentBytes(memory);
        RecentBytes other = new RecentBytes(memory);
        assertThat(one.find(end, 0, range)).isNull();
        assertThat(other.find(end, 0, range)).isNull();
        one.add(begin, StampedBatch.asSent(batch));
        other.add(begin, StampedBatch.asSent(Batches.of("x".repeat(1 << 20))));
        assertThat(one.find(end, 0, range)).isNotNull();
    }

    @Test
    void truncationClearsTheCache() throws IOException {
        append("a");
        assertThat(isNewestInMemory()).isFalse();
        append("b");
        append("c");
        log.truncateTo(2);
        append("d");
        assertThat(isNewestInMemory()).isTrue();
        isAsInTheFile(2);
    }

    /** Else a follower is given a record that was refused, in place of one that was taken. */
    @Test
    void failedWriteIsNeverServed() throws IOException {
        close();
        FailingLogFiles files = new FailingLogFiles();
        test = new TestStore(directory, files);
        log = test.open(LogConfig.defaults());
        append("a");
        assertThat(isNewestInMemory()).isFalse();
        append("b");
        assertThat(isNewestInMemory()).isTrue();
        files.bytesLeft = 10;
        assertThatThrownBy(() -> append("refused")).isInstanceOf(RejectedException.class);
        files.bytesLeft = Long.MAX_VALUE;
        test.runBackground();
        append("written");
        assertThat(isNewestInMemory()).isTrue();
        assertThat(Batches.values(log, 1)).containsExactly("b", "written");
        isAsInTheFile(1);
    }

    @Test
    void manyReadersSeeTheSameFromMemoryAndFile() throws IOException {
        for (int i = 0; i < 200; i++) {
            append("x".repeat(i * 200));
            readNewest().close();
        }
        isAsInTheFile(150);
    }

    @Test
    void busyLogReusesItsOwnBuffers() {
        TailMemory memory = new TailMemory(3 << 20);
        BatchBytes batch = Batches.of("x".repeat(600_000));
        BatchRange first = new BatchRange(0, batch.sizeBytes(), 0, 1);
        LogTail begin = LogTail.empty(0).rolled();
        RecentBytes quiet = new RecentBytes(memory);
        RecentBytes busy = new RecentBytes(memory);
        assertThat(quiet.find(begin, 0, first)).isNull();
        assertThat(busy.find(begin, 0, first)).isNull();
        quiet.add(begin, StampedBatch.asSent(batch));

        LogTail tail = begin;
        for (int i = 0; i < 10; i++) {
            BatchRange newest = new BatchRange(tail.positionBytes(), batch.sizeBytes(), i, i + 1);
            busy.add(tail, StampedBatch.asSent(batch));
            tail = tail.plus(batch.header());
            Objects.requireNonNull(busy.find(tail, 0, newest)).release();
        }

        assertThat(quiet.find(begin.plus(batch.header()), 0, first)).isNotNull();
    }
}
