package io.kq.log.io;

import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;

/**
 * The file system operations through which a store changes its files, so that tests can inject
 * faults. Some reads bypass it. Thread-safe.
 */
public interface LogFiles {

    /** Creates a file for reading and writing. Fails if it exists. */
    LogFile create(Path file) throws IOException;

    /** Opens an existing file for reading and writing. */
    LogFile open(Path file) throws IOException;

    /** Opens an existing file for reading only. */
    LogFile openReadOnly(Path file) throws IOException;

    /**
     * Opens an existing file for block-aligned reads that bypass the page cache.
     *
     * @throws UnsupportedOperationException if direct I/O is not supported
     */
    default FileChannel openDirect(Path file) throws IOException {
        throw new UnsupportedOperationException("no direct reads of " + file);
    }

    /**
     * Returns an allocator for {@code directory} if preallocation helps on its file system.
     * Blocking.
     */
    default Optional<BlockAllocator> blockAllocator(Path directory) {
        return Optional.empty();
    }

    /** Returns a way to write dirty pages early, if {@code directory} has one. Blocking. */
    default Optional<Writeback> writeback(Path directory) {
        return Optional.empty();
    }

    /** Deletes a file if it exists. */
    void delete(Path file) throws IOException;

    /** Renames a file within its file system, replacing any file with the new name. */
    void rename(Path from, Path to) throws IOException;

    /**
     * Renames a directory atomically.
     *
     * @throws java.nio.file.AccessDeniedException on Windows, also if a file in it is open
     */
    default void renameDirectory(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Creates a directory unless it exists. Its parent must exist. */
    void createDirectory(Path directory) throws IOException;

    /** Makes creations, renames and deletions in {@code directory} durable. */
    void syncDirectory(Path directory) throws IOException;

    /**
     * Replaces a small file atomically and durably: writes a temporary file, syncs it, renames it,
     * and syncs the directory.
     */
    default void replace(Path file, byte[] content) throws IOException {
        Path unfinished = file.resolveSibling(DurableFile.unfinished(nameOf(file)));
        writeNew(unfinished, content, true);
        rename(unfinished, file);
        syncDirectory(parentOf(file));
    }

    /** As {@link #replace} without the syncs, so a crash may leave an incomplete file, or none. */
    default void replaceUnsynced(Path file, byte[] content) throws IOException {
        Path unfinished = file.resolveSibling(DurableFile.unfinished(nameOf(file)));
        writeNew(unfinished, content, false);
        rename(unfinished, file);
    }

    /** Deletes a file if it exists, and makes that durable. */
    default void deleteDurably(Path file) throws IOException {
        if (Files.exists(file)) {
            delete(file);
            syncDirectory(parentOf(file));
        }
    }

    private void writeNew(Path file, byte[] content, boolean synced) throws IOException {
        delete(file);
        try (LogFile created = create(file)) {
            created.write(new ByteBuffer[] {ByteBuffer.wrap(content)}, 0);
            if (synced) {
                created.force();
            }
        }
    }

    private static String nameOf(Path file) {
        return Objects.requireNonNull(file.getFileName(), "a file has a name").toString();
    }

    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.getParent(), "a file has a directory");
    }

    /** Returns the implementation for the real file system. */
    static LogFiles onDisk() {
        return new DiskLogFiles();
    }
}
