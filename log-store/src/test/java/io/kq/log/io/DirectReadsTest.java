package io.kq.log.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectReadsTest {

    private static final int MIB = 1 << 20;

    @TempDir private Path directory;

    private final ManualClock clock = new ManualClock();
    private final DirectReads reads =
            new DirectReads(
                    clock,
                    (file, position, size) -> {
                        assertThat(PageCache.has(file, position, size)).as("just written").isTrue();
                        return false;
                    });

    private final Disk disk = new Disk();
    private final AlignedBuffer memory = AlignedBuffer.make(1).get(0);
    private final byte[] content = new byte[3 * MIB + 777];
    private SegmentFile file;
    private LogFile open;

    /** Counts what is read past the page cache. */
    private static final class Disk implements LogFiles {

        private final DiskLogFiles files = new DiskLogFiles();
        private int directReads;

        @Override
        public FileChannel openDirect(Path path) throws IOException {
            directReads++;
            return files.openDirect(path);
        }

        @Override
        public LogFile create(Path path) throws IOException {
            return files.create(path);
        }

        @Override
        public LogFile open(Path path) throws IOException {
            return files.open(path);
        }

        @Override
        public LogFile openReadOnly(Path path) throws IOException {
            return files.openReadOnly(path);
        }

        @Override
        public void delete(Path path) throws IOException {
            files.delete(path);
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            files.rename(from, to);
        }

        @Override
        public void createDirectory(Path path) throws IOException {
            files.createDirectory(path);
        }

        @Override
        public void syncDirectory(Path path) throws IOException {
            files.syncDirectory(path);
        }
    }

    @BeforeEach
    void writeFile() throws IOException {
        RandomSource random = RandomSource.seeded(3);
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) random.nextInt(256);
        }
        Path path = directory.resolve("segment");
        Files.write(path, content);
        reopen();
        assumeTrue(isPossible(path), "the file system knows no direct reads");
    }

    private void reopen() throws IOException {
        file = new OpenFiles(disk, 10).existing(directory.resolve("segment"));
        open = file.pin();
    }

    private static boolean isPossible(Path path) {
        try (FileChannel direct = new DiskLogFiles().openDirect(path)) {
            return direct.isOpen();
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private int directReadsOf(int position, int size) throws IOException {
        int before = disk.directReads;
        assertThat(reads.read(file, open, memory, position, size))
                .as("%s bytes at %s", size, position)
                .isEqualTo(ByteBuffer.wrap(content, position, size));
        return disk.directReads - before;
    }

    @Test
    void readsTheSameBytesAtAnyAlignment() throws IOException {
        RandomSource random = RandomSource.seeded(4);
        for (int i = 0; i < 100; i++) {
            int size = MIB / 8 + random.nextInt(7 * MIB / 8 + 1);
            int position = random.nextInt(content.length - size + 1);
            reopen();
            assertThat(directReadsOf(position, size)).isEqualTo(1);
        }
        reopen();
        assertThat(directReadsOf(content.length - MIB, MIB)).as("up to the end").isEqualTo(1);
    }

    @Test
    void disabledDirectReadsNeverOpenTheFileForDirectIo() throws IOException {
        int before = disk.directReads;

        assertThat(DirectReads.disabled().read(file, open, memory, 0, MIB))
                .isEqualTo(ByteBuffer.wrap(content, 0, MIB));
        assertThat(disk.directReads).isEqualTo(before);
    }

    @Test
    void smallReadsUseThePageCache() throws IOException {
        assertThat(directReadsOf(0, 1000)).isZero();
    }

    /** The disk is read for the first and the second reader, and not for a third. */
    @Test
    void repeatedReadsUseThePageCache() throws IOException {
        assertThat(directReadsOf(0, MIB)).isEqualTo(1);
        assertThat(directReadsOf(MIB, MIB)).as("the same goes on").isEqualTo(1);
        assertThat(directReadsOf(0, MIB)).isZero();
        assertThat(directReadsOf(2 * MIB, MIB)).isEqualTo(1);
    }

    @Test
    void readAfterAMinuteWithoutDirectReadsIsAFirstReadToTheEnd() throws IOException {
        for (int pass = 0; pass < 2; pass++) {
            for (int position = 0; position < 3 * MIB; position += MIB) {
                assertThat(directReadsOf(position, MIB)).isEqualTo(1);
            }
            assertThat(directReadsOf(0, MIB)).as("the next reader").isZero();
            clock.advance(Duration.ofMinutes(1));
        }
    }

    @Test
    void readerBehindASlowDirectReaderUsesThePageCache() throws IOException {
        for (int position = 0; position < 3 * MIB; position += MIB) {
            assertThat(directReadsOf(position, MIB)).isEqualTo(1);
            clock.advance(Duration.ofSeconds(59));
        }
        assertThat(directReadsOf(0, MIB)).isZero();
    }

    /** Whoever goes on from what was in the cache asks the kernel once for several pieces. */
    @Test
    void rangeBetweenCachedProbesIsAssumedCached() throws IOException {
        open.write(new ByteBuffer[] {ByteBuffer.allocate(1)}, 10 * MIB);
        DirectReads asking = new DirectReads(clock, (direct, position, size) -> true);
        int before = disk.directReads;
        for (int position = 0; position < 3 * MIB; position += MIB) {
            assertThat(asking.read(file, open, memory, position, MIB))
                    .isEqualTo(ByteBuffer.wrap(content, position, MIB));
        }
        assertThat(disk.directReads - before).isEqualTo(1);
    }

    /** The kernel had read it ahead of somebody who wanted a few bytes. */
    @Test
    void oneCachedRangeImpliesNothingAboutTheNext() throws IOException {
        DirectReads first = new DirectReads(clock, (direct, position, size) -> position == 0);
        int before = disk.directReads;
        for (int position = 0; position < 3 * MIB; position += MIB) {
            assertThat(first.read(file, open, memory, position, MIB))
                    .isEqualTo(ByteBuffer.wrap(content, position, MIB));
        }
        assertThat(disk.directReads - before).isEqualTo(3);
        assertThat(file.isReadAgain(2 * MIB, clock.nanoTime())).as("was read directly").isTrue();
    }

    @Test
    void deletedFileIsReadThroughItsOpenHandle() throws IOException {
        file.discard();
        Files.delete(directory.resolve("segment"));
        Files.write(directory.resolve("segment"), new byte[content.length]);
        assertThat(directReadsOf(5, MIB)).isZero();
        file.unpin();
    }

    /** Nothing is wrong with the disk then: the next read is direct again, also after a first. */
    @Test
    void concurrentTruncationDoesNotDisableDirectReads() throws IOException {
        DirectReads racing =
                new DirectReads(
                        clock,
                        (direct, position, size) -> {
                            if (position == 0) {
                                return false;
                            }
                            open.truncate(MIB);
                            throw new IOException("no page of it is there");
                        });
        assertThat(racing.read(file, open, memory, MIB / 2, MIB).remaining())
                .as("cut")
                .isEqualTo(MIB / 2);
        int before = disk.directReads;
        assertThat(racing.read(file, open, memory, 0, MIB).remaining()).isEqualTo(MIB);
        assertThat(disk.directReads - before).isEqualTo(1);
    }

    /** A follower cuts its log while somebody reads from it: nobody may make the file longer. */
    @Test
    void readDoesNotExtendATruncatedFile() throws IOException {
        open.truncate(MIB);
        for (DirectReads each : new DirectReads[] {reads, new DirectReads(clock)}) {
            assertThat(each.read(file, open, memory, MIB / 2, MIB).remaining()).isEqualTo(MIB / 2);
            assertThat(open.sizeBytes()).isEqualTo(MIB);
        }
        try (FileChannel direct = disk.openDirect(directory.resolve("segment"))) {
            assertThatThrownBy(() -> PageCache.has(direct, MIB / 2, MIB))
                    .isInstanceOf(IOException.class);
        }
        assertThat(open.sizeBytes()).isEqualTo(MIB);
    }
}
