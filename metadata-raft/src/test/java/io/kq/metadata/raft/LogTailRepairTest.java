package io.kq.metadata.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailRepairTest {

    private static final int PREALLOCATED = 4096;

    @TempDir Path directory;

    /** A segment with entries of these sizes, then zeros. */
    static byte[] segment(int... sizes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes("RaftLog1".getBytes(US_ASCII));
        for (int size : sizes) {
            out.writeBytes(entry(size));
        }
        return Arrays.copyOf(out.toByteArray(), PREALLOCATED);
    }

    static byte[] entry(int size) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int rest = size; ; rest >>>= 7) {
            if (rest < 0x80) {
                out.write(rest);
                break;
            }
            out.write((rest & 0x7f) | 0x80);
        }
        for (int i = 0; i < size; i++) {
            out.write(1 + i % 100);
        }
        CRC32C crc = new CRC32C();
        crc.update(out.toByteArray());
        out.writeBytes(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
        return out.toByteArray();
    }

    private GroupDirectory group() {
        return new GroupDirectory(directory.resolve("group"));
    }

    private void syncedUpTo(long index) throws IOException {
        Files.createDirectories(group().root());
        Files.write(SyncPoint.file(group()), new SyncPoint(0, index).toBytes());
    }

    private Path write(byte[] content) throws Exception {
        Path file = directory.resolve("group/current/log_inprogress_0");
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        return file;
    }

    private void assertLeftAlone(byte[] content) throws Exception {
        Path file = write(content);
        LogTailRepair.repair(group());
        assertThat(Files.readAllBytes(file)).isEqualTo(content);
    }

    @Test
    void intactSegmentIsLeftAlone() throws Exception {
        assertLeftAlone(segment(10, 300, 20));
        assertLeftAlone(segment());
        assertLeftAlone(Arrays.copyOf(segment(10), 8 + entry(10).length));
    }

    @Test
    void lastEntryWithAZeroedTailIsTruncated() throws Exception {
        int begin = 8 + entry(10).length;
        for (int kept = 2; kept < 302; kept++) {
            byte[] content = segment(10, 300);
            Arrays.fill(content, begin + kept, content.length, (byte) 0);
            Path file = write(content);
            LogTailRepair.repair(group());
            assertThat(Files.readAllBytes(file))
                    .as("kept " + kept)
                    .isEqualTo(Arrays.copyOf(content, begin));
        }
    }

    @Test
    void flippedBitIsLeftAlone() throws Exception {
        int begin = 8 + entry(10).length;
        for (int at = begin + 2; at < begin + entry(300).length; at++) {
            byte[] content = segment(10, 300);
            content[at] ^= 4;
            assertLeftAlone(content);
        }
    }

    @Test
    void zerosBeforeAnotherEntryAreLeftAlone() throws Exception {
        int begin = 8 + entry(10).length;
        byte[] content = segment(10, 300, 20);
        Arrays.fill(content, begin + 50, begin + entry(300).length, (byte) 0);
        assertLeftAlone(content);
    }

    @Test
    void unsyncedSectorsMayBeMissingInAnyCombination() throws Exception {
        int[] sizes = {100, 496, 700, 5, 190, 900, 30};
        int syncedEnd = 8 + entry(100).length + entry(496).length;
        byte[] whole = segment(sizes);
        syncedUpTo(1);
        for (int missing = 1; missing < 1 << 4; missing++) {
            byte[] content = whole.clone();
            for (int sector = 1; sector <= 4; sector++) {
                if ((missing >> (sector - 1) & 1) != 0) {
                    Arrays.fill(
                            content,
                            Math.max(syncedEnd, sector * 512),
                            (sector + 1) * 512,
                            (byte) 0);
                }
            }
            int firstLost = Arrays.mismatch(whole, content);
            int intactEnd = 8;
            for (int i = 0; intactEnd + entry(sizes[i]).length <= firstLost; i++) {
                intactEnd += entry(sizes[i]).length;
            }
            Path file = write(content);
            LogTailRepair.repair(group());
            assertThat(Arrays.copyOf(Files.readAllBytes(file), PREALLOCATED))
                    .as("missing sectors " + Integer.toBinaryString(missing))
                    .isEqualTo(Arrays.copyOf(Arrays.copyOf(whole, intactEnd), PREALLOCATED));
        }
    }

    @Test
    void missingSectorsInSyncedEntriesAreDamageAlsoAtTheEnd() throws Exception {
        syncedUpTo(2);
        for (int[] zeroed : new int[][] {{512, 1024}, {1024, PREALLOCATED}, {0, PREALLOCATED}}) {
            byte[] content = segment(100, 700, 700, 100);
            Arrays.fill(content, zeroed[0], zeroed[1], (byte) 0);
            Path file = write(content);
            assertThatThrownBy(() -> LogTailRepair.repair(group()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("entries up to 2 were synced");
            assertThat(Files.readAllBytes(file)).isEqualTo(content);
        }
    }

    /** The sync point may be stale, so being after it is not enough. */
    @Test
    void flippedBitAfterTheSyncPointIsLeftAlone() throws Exception {
        syncedUpTo(0);
        byte[] content = segment(10, 900, 20);
        content[600] ^= 4;
        assertLeftAlone(content);
    }

    @Test
    void missingSectorIsLeftAloneWithoutASyncPointOfThisSegment() throws Exception {
        byte[] content = segment(10, 1500, 20);
        Arrays.fill(content, 512, 1024, (byte) 0);
        assertLeftAlone(content);
        Files.write(SyncPoint.file(group()), new SyncPoint(7, 6).toBytes());
        assertLeftAlone(content);
    }

    @Test
    void closedSegmentIsNotChecked() throws Exception {
        byte[] content = segment(10, 300);
        Arrays.fill(content, 100, content.length, (byte) 0);
        Path closed = directory.resolve("group/current/log_0-5");
        Files.createDirectories(closed.getParent());
        Files.write(closed, content);
        LogTailRepair.repair(group());
        assertThat(Files.readAllBytes(closed)).isEqualTo(content);
    }

    @Test
    void missingDirectoryNeedsNoRepair() throws Exception {
        LogTailRepair.repair(new GroupDirectory(directory.resolve("none")));
        assertThat(directory.resolve("none")).doesNotExist();
    }
}
