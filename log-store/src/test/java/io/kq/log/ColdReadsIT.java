package io.kq.log;

import static io.kq.log.Batches.NOW;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.log.disk.DiskTuning;
import io.kq.log.io.DirectIo;
import io.kq.log.io.LogFiles;
import io.kq.log.io.OpenFiles;
import io.kq.log.layout.SegmentName;
import io.kq.log.layout.StoreLayout;
import io.kq.log.segment.BatchRules;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A backlog that is read for sendfile, with the kernel's page cache. A page that is cached now and
 * was intact earlier may have been reloaded from the disk in between, so no check can be reused.
 */
class ColdReadsIT {

    private static final int MIB = 1 << 20;
    private static final int BACKLOG_BYTES = 4 * MIB;
    private static final int DAMAGED_POSITION = 5 * MIB / 2;
    private static final int ALIGNMENT_BYTES = 64 << 10;

    private static final LogConfig ONE_SEGMENT =
            new LogConfig(
                    2 * BACKLOG_BYTES,
                    Duration.ofDays(7),
                    100_000,
                    LogConfig.Flush.OS,
                    LogConfig.TimestampType.CREATE_TIME,
                    false);

    @TempDir private Path directory;

    private TestStore test;
    private PartitionLog log;
    private Path segment;

    @BeforeEach
    void writeBacklog() throws IOException {
        open(DiskTuning.STANDARD);
        segment =
                new StoreLayout(directory)
                        .directoryOf(TestStore.PARTITION)
                        .resolve(SegmentName.appended(0).fileName());
        fill(1);
        assumeTrue(isCached(), "the kernel tells what is cached");
    }

    @AfterEach
    void close() {
        test.close();
    }

    /** No batch is hot. */
    private void open(DiskTuning tuning) {
        LogStoreConfig usual = LogStoreConfig.defaults();
        LogStoreConfig config =
                new LogStoreConfig(
                        -1,
                        usual.openFilesMax(),
                        usual.syncInterval(),
                        usual.unsyncedBytesMax(),
                        usual.producerExpiry(),
                        usual.diskProbeInterval(),
                        usual.indexMemoryBytes(),
                        usual.reserve(),
                        tuning);
        test = new TestStore(directory, config);
        log = test.open(ONE_SEGMENT);
    }

    private void fill(int leaderEpoch) throws IOException {
        do {
            BatchBytes batch = Batches.of("x".repeat(3000));
            log.append(batch, leaderEpoch, NOW);
        } while (Files.size(segment) < BACKLOG_BYTES);
    }

    private void readAll(int fetchBytes) throws IOException {
        for (long offset = 0; offset < log.logEndOffset(); ) {
            try (LogSlice slice = log.read(offset, log.logEndOffset(), fetchBytes)) {
                slice.verifyInFile();
                offset = slice.nextOffset();
            }
        }
    }

    private boolean isCached() {
        return new OpenFiles(LogFiles.onDisk(), 1)
                .existing(segment)
                .isInPageCache(0, BACKLOG_BYTES);
    }

    /** A direct write goes to the disk, and drops the range from the page cache. */
    private void writeAndEvict(byte[] content) {
        ByteBuffer aligned =
                ByteBuffer.allocateDirect(BACKLOG_BYTES + ALIGNMENT_BYTES)
                        .alignedSlice(ALIGNMENT_BYTES);
        aligned.put(content, 0, BACKLOG_BYTES).flip();
        try (FileChannel direct = FileChannel.open(segment, WRITE, DirectIo.OPTION)) {
            assertThat(direct.write(aligned, 0)).isEqualTo(BACKLOG_BYTES);
        } catch (IOException | UnsupportedOperationException e) {
            abort("the file system has no direct I/O: " + e);
        }
        assumeFalse(isCached(), "the file system evicts what is written directly");
    }

    private void evict() throws IOException {
        writeAndEvict(Files.readAllBytes(segment));
    }

    private void damageOnDisk() throws IOException {
        byte[] content = Files.readAllBytes(segment);
        assertThat(content[DAMAGED_POSITION]).as("a byte of a value").isEqualTo((byte) 'x');
        content[DAMAGED_POSITION] ^= 1;
        writeAndEvict(content);
    }

    private void assertDamageIsFound(int fetchBytes) {
        assertThatThrownBy(() -> readAll(fetchBytes))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining(BatchRules.CRC_PROBLEM);
    }

    /** For a small fetch, the search for its last batch already loads all its pages. */
    @ParameterizedTest
    @ValueSource(ints = {64 << 10, MIB})
    void damageIsFoundAfterAnEviction(int fetchBytes) throws IOException {
        readAll(fetchBytes);
        damageOnDisk();

        assertDamageIsFound(fetchBytes);
    }

    @Test
    void damageIsFoundAfterAnotherReaderHasReloadedIt() throws IOException {
        readAll(MIB);
        damageOnDisk();
        Files.readAllBytes(segment);

        assertDamageIsFound(MIB);
    }

    @Test
    void damageIsFoundInThePageCacheAfterARestart() throws IOException {
        readAll(MIB);
        test.close();
        damageOnDisk();
        Files.readAllBytes(segment);
        open(DiskTuning.STANDARD);

        assertDamageIsFound(MIB);
    }

    @Test
    void damageIsFoundInBatchesThatReplacedTruncatedOnes() throws IOException {
        readAll(MIB);
        log.truncateTo(1);
        fill(2);
        damageOnDisk();
        Files.readAllBytes(segment);

        assertDamageIsFound(MIB);
    }

    @Test
    void evictedBytesAreCheckedEvenIfCachedOnesAreNot() throws IOException {
        test.close();
        open(new DiskTuning(true, true, false));
        try (LogSlice slice = log.read(0, log.logEndOffset(), 3 * MIB)) {
            damageOnDisk();

            assertThatThrownBy(slice::verifyInFile).hasMessageContaining(BatchRules.CRC_PROBLEM);
        }
    }

    @Test
    void cachedBytesAreCheckedIfTheKernelCannotBeAsked() throws IOException {
        test.close();
        open(new DiskTuning(true, true, false));
        damageOnDisk();
        Files.readAllBytes(segment);
        try (LogSlice slice = log.read(0, log.logEndOffset(), 3 * MIB)) {
            Files.delete(segment); // The probe opens the file by its name.

            assertThatThrownBy(slice::verifyInFile).hasMessageContaining(BatchRules.CRC_PROBLEM);
        }
    }

    /** Bytes that were read directly are in the slice's memory, and not sent from the file. */
    private boolean isReadDirectly() throws IOException {
        try (LogSlice slice = log.read(0, log.logEndOffset(), MIB)) {
            evict();
            slice.verifyInFile();
            return slice.inFile(0, slice.sizeBytes()) == null;
        }
    }

    @Test
    void onlyASecondReadWithinAMinuteUsesThePageCache() throws IOException {
        assertThat(isReadDirectly()).as("the first read").isTrue();
        test.clock.advance(Duration.ofSeconds(59));
        assertThat(isReadDirectly()).as("the second read").isFalse();
        test.clock.advance(Duration.ofSeconds(1));
        assertThat(isReadDirectly()).as("a minute after the first").isTrue();
    }
}
