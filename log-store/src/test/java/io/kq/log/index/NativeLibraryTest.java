package io.kq.log.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {

    /** A directory that is not empty stands in for a loaded library on Windows. */
    @Test
    void fileThatCannotBeDeletedIsLeftToALaterProcess(@TempDir Path temporary) throws IOException {
        Path stale = Files.createDirectory(temporary.resolve("kq-rocksdb1"));
        Path recent = Files.createDirectory(temporary.resolve("kq-rocksdb2"));
        Files.createFile(stale.resolve("library"));
        Files.setLastModifiedTime(stale, FileTime.fromMillis(0));
        Path directory = Files.createDirectory(temporary.resolve("kq-rocksdb3"));
        Path library = Files.createDirectory(directory.resolve("library"));
        Files.createFile(library.resolve("in-use"));

        NativeLibrary.deleteWhenPossible(directory, library);

        assertThat(library).exists();
        assertThat(recent).exists();
        assertThat(stale).doesNotExist();
    }

    /** A process that is killed could not delete it any more. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void libraryFileIsUnlinkedOnceLoaded() throws IOException {
        NativeLibrary.load();
        List<String> mapped =
                Files.readAllLines(Path.of("/proc/self/maps")).stream()
                        .filter(line -> line.contains("librocksdbjni"))
                        .toList();
        assertThat(mapped).isNotEmpty().allMatch(line -> line.endsWith("(deleted)"));
    }
}
