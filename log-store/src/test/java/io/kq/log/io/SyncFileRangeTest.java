package io.kq.log.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(
        value = OS.LINUX,
        architectures = {"amd64", "aarch64"})
class SyncFileRangeTest {

    @TempDir Path directory;

    @Test
    void changesNoFileAndCreatesNone() throws IOException {
        Path file = Files.writeString(directory.resolve("segment"), "records");
        Writeback writeback = SyncFileRange.link();

        writeback.write(file);
        writeback.write(directory.resolve("deleted"));

        assertThat(file).hasContent("records");
        assertThat(directory.resolve("deleted")).doesNotExist();
    }

    /** The manual page specifies ESPIPE, which is 29, for a character device. */
    @Test
    void reportsTheKernelsError() throws IOException {
        Writeback writeback = SyncFileRange.link();

        assertThatIOException()
                .isThrownBy(() -> writeback.write(Path.of("/dev/null")))
                .withMessageContaining("[29]");
    }
}
