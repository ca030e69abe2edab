package io.kq.log.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.log.segment.BatchRange;
import io.kq.log.slice.FileSlice;
import io.kq.log.slice.SliceMemory;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cold slices for a connection that can use sendfile, with memory for one slice. */
class VerifyInFileTest {

    @TempDir private Path directory;

    private SliceMemory memory = new SliceMemory(AlignedBuffer.BYTES_MAX, DirectReads.disabled());
    private final byte[] batch = batch();

    /** Large enough to be checked in several reads. */
    private static byte[] batch() {
        RecordBatchBuilder builder = new RecordBatchBuilder(256);
        builder.append(1000, null, new byte[300_000]);
        ByteBuffer built = builder.build(CompressionCodec.NONE);
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return bytes;
    }

    private FileSlice slice(String name, boolean cached) throws IOException {
        Path path = Files.write(directory.resolve(name), batch);
        SegmentFile file = new OpenFiles(new DiskLogFiles(), 10).existing(path);
        if (cached) {
            file.wasCached(0, batch.length);
        }
        return new FileSlice(
                file,
                file.pin(),
                new BatchRange(0, batch.length, 0, 1),
                false,
                damage -> new RejectedException(ErrorCode.STORAGE_FAULT, "damaged"),
                memory);
    }

    @Test
    void cachedBytesStayInTheFileAndLeaveTheMemoryToOthers() throws IOException {
        try (FileSlice cached = slice("cached", true);
                FileSlice uncached = slice("uncached", false)) {
            cached.verifyInFile();
            uncached.verifyInFile();

            assertThat(cached.inFile(0, batch.length))
                    .extracting(FileRange::position)
                    .isEqualTo(0L);
            assertThat(uncached.inFile(0, batch.length)).isNull();
            assertThat(uncached.inPlace(0, batch.length)).isEqualTo(ByteBuffer.wrap(batch));
        }
    }

    @Test
    void bytesThatTheReadFindsCachedAreSentFromTheFile() throws IOException {
        AtomicBoolean asked = new AtomicBoolean();
        DirectReads.Cache hasEverything =
                (file, position, sizeBytes) -> {
                    asked.set(true);
                    return true;
                };
        DirectReads reads = new DirectReads(new ManualClock(), hasEverything);
        memory = new SliceMemory(AlignedBuffer.BYTES_MAX, reads);
        try (FileSlice slice = slice("segment", false)) {
            Files.write(directory.resolve("segment"), new byte[9 << 20], StandardOpenOption.APPEND);
            slice.verifyInFile();

            assumeTrue(asked.get(), "the file system has direct I/O");
            assertThat(slice.inFile(0, batch.length)).isNotNull();
        }
    }

    @Test
    void checkThatIsLeftToTheClientIsStillMadeForOtherReaders() throws IOException {
        assumeTrue(PageCache.isKnown());
        memory = new SliceMemory(AlignedBuffer.BYTES_MAX, DirectReads.disabled(), false);
        batch[batch.length - 10] ^= 1;

        try (FileSlice slice = slice("segment", false)) {
            slice.verifyInFile();

            assertThat(slice.inFile(0, batch.length)).isNotNull();
            assertThatThrownBy(slice::verify).hasMessage("damaged");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damageIsFound(boolean cached) throws IOException {
        batch[batch.length - 10] ^= 1;

        try (FileSlice slice = slice("segment", cached)) {
            assertThatThrownBy(slice::verifyInFile).hasMessage("damaged");
        }
    }

    @Test
    void aRepeatedCheckOfDamageLeavesTheMemoryToOthers() throws IOException {
        batch[batch.length - 10] ^= 1;
        try (FileSlice damaged = slice("damaged", false)) {
            assertThatThrownBy(damaged::verify).hasMessage("damaged");
            assertThatThrownBy(damaged::verify).hasMessage("damaged");
        }
        batch[batch.length - 10] ^= 1;

        try (FileSlice intact = slice("intact", false)) {
            intact.verify();
            assertThat(intact.inPlace(0, batch.length)).isEqualTo(ByteBuffer.wrap(batch));
        }
    }
}
