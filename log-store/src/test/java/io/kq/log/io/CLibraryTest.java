package io.kq.log.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class CLibraryTest {

    private static final int ENOENT = 2;
    private static final int EBADF = 9;

    @TempDir private Path directory;

    private CLibrary libc;

    @BeforeEach
    void link() throws IOException {
        libc = CLibrary.link();
    }

    @Test
    void reportsTheNumberOfAnError() {
        Path missing = directory.resolve("missing");

        assertThat(libc.truncate(missing, 0)).isEqualTo(ENOENT);
        assertThat(libc.openForWriting(missing)).isEmpty();
        assertThat(libc.syncFileRange(-1, 0, 0, 0)).isEqualTo(EBADF);
        assertThat(libc.fallocate(-1, 0, 0, 1)).isEqualTo(EBADF);
    }

    @Test
    void passesLengthsOfOver32Bits() throws IOException {
        Path file = Files.createFile(directory.resolve("sparse"));

        assertThat(libc.truncate(file, 5L << 30)).isZero();

        assertThat(Files.size(file)).isEqualTo(5L << 30);
    }

    @Test
    void findsAFileWhoseNameIsNotAscii() throws IOException {
        try {
            Path file = Files.writeString(directory.resolve("größe"), "12345");

            assertThat(libc.truncate(file, 2)).isZero();
            assertThat(libc.close(libc.openForWriting(file).orElseThrow())).isZero();

            assertThat(file).hasContent("12");
        } catch (InvalidPathException e) {
            abort("the locale has only ASCII");
        }
    }
}
