package io.kq.runtime.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {

    @Test
    void replacesContentAndLeavesNoTemporaryFile(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("meta.properties");
        DurableFile.replace(file, "old".getBytes(UTF_8));
        DurableFile.replace(file, "new".getBytes(UTF_8));
        assertThat(file).hasContent("new");
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }

    /** Also where a write that was cut off has left a file that others may read. */
    @Test
    void whatIsWrittenIsTheUsersOwnToRead(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("cluster.backup");
        Path unfinished = directory.resolve(DurableFile.unfinished("cluster.backup"));
        Files.writeString(unfinished, "half");
        assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("posix"));
        Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("rw-r--r--"));
        DurableFile.replace(file, "secret".getBytes(UTF_8));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void whatCannotBeWrittenWholeLeavesTheOldContentAndNothingElse(@TempDir Path directory)
            throws Exception {
        Path file = directory.resolve("meta.properties");
        DurableFile.replace(file, "old".getBytes(UTF_8));
        assertThatThrownBy(() ->
                        DurableFile.replace(
                                file,
                                out -> {
                                    out.write(new byte[1 << 20]);
                                    throw new IOException("No space left on device");
                                }))
                .hasMessage("No space left on device");
        assertThat(file).hasContent("old");
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void secondTakerOfADirectoryIsTurnedAwayUntilTheFirstIsDone(@TempDir Path directory)
            throws Exception {
        DirectoryLock first = DirectoryLock.tryTake(directory).orElseThrow();
        assertThat(DirectoryLock.tryTake(directory)).isEmpty();
        first.close();
        try (DirectoryLock second = DirectoryLock.tryTake(directory).orElseThrow()) {
            assertThat(second).isNotNull();
        }
    }
}
