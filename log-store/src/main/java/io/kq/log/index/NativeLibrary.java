package io.kq.log.index;

import io.kq.runtime.io.NativeDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library, which has to be extracted from its jar into a file. RocksDB's own
 * loader deletes that file only at a clean exit, so each kill of a node would leave 17 MB in the
 * temporary directory. This class unlinks the file as soon as it is loaded.
 */
final class NativeLibrary {

    /** If the operator sets this variable, RocksDB's own loader extracts the library there. */
    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private static final String DIRECTORY_PREFIX = "kq-rocksdb";

    /**
     * The age from which an extracted copy is deleted. A younger copy may belong to a process that
     * is about to load it.
     */
    private static final Duration STALE_AFTER = Duration.ofMinutes(10);

    /** Static, because a native library is loaded once per process. */
    private static final AtomicBoolean LOADED = new AtomicBoolean();

    private NativeLibrary() {}

    /**
     * Loads the library unless it is already loaded. Any thread.
     *
     * @throws IOException if there is no space to extract it, or its file system forbids execution
     */
    static synchronized void load() throws IOException {
        if (LOADED.get()) {
            return;
        }
        String inJar = "/" + Environment.getJniLibraryFileName("rocksdb");
        try (InputStream library = RocksDB.class.getResourceAsStream(inJar)) {
            if (library == null || System.getenv(DIRECTORY_VARIABLE) != null) {
                RocksDB.loadLibrary();
            } else {
                load(library);
            }
        } catch (UnsatisfiedLinkError e) {
            throw new IOException("RocksDB's library cannot be loaded: " + e.getMessage(), e);
        }
        LOADED.set(true);
    }

    private static void load(InputStream library) throws IOException {
        Path directory = Files.createTempDirectory(NativeDirectory.choose(), DIRECTORY_PREFIX);
        // RocksDB loads it by a name that differs from the one in the jar.
        Path file = directory.resolve(Environment.getJniLibraryFileName("rocksdbjni"));
        try {
            Files.copy(library, file);
            RocksDB.loadLibrary(List.of(directory.toString()));
        } finally {
            deleteWhenPossible(directory, file);
        }
    }

    /**
     * Deletes the extracted library. Windows cannot delete a loaded library, even at exit, so there
     * each process deletes the copies of processes that have exited.
     */
    static void deleteWhenPossible(Path directory, Path file) {
        try {
            Files.deleteIfExists(file);
            Files.delete(directory);
        } catch (IOException inUse) {
            deleteStaleCopies(directory, directory.relativize(file));
        }
    }

    private static void deleteStaleCopies(Path own, Path fileName) {
        try (DirectoryStream<Path> copies =
                Files.newDirectoryStream(own.resolveSibling(""), DIRECTORY_PREFIX + "*")) {
            Instant stale = Files.getLastModifiedTime(own).toInstant().minus(STALE_AFTER);
            copies.forEach(copy -> deleteIfOlder(copy, fileName, stale));
        } catch (IOException e) {
            // The next process tries again.
        }
    }

    private static void deleteIfOlder(Path copy, Path fileName, Instant stale) {
        try {
            if (Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)
                    && Files.getLastModifiedTime(copy).toInstant().isBefore(stale)) {
                Files.deleteIfExists(copy.resolve(fileName));
                Files.delete(copy);
            }
        } catch (IOException stillLoaded) {
            // The process that loaded it is still running.
        }
    }
}
