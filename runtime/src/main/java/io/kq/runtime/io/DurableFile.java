package io.kq.runtime.io;

import io.kq.runtime.OperatingSystem;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/**
 * Replaces small files so that a crash leaves the old content or the new one, never a mixture or an
 * empty file. What it writes is for the user's own eyes.
 */
public final class DurableFile {

    private static final int BUFFER_BYTES = 1 << 16;

    private DurableFile() {}

    /** The name beside {@code fileName} under which a replacement that was cut off stays. */
    public static String unfinished(String fileName) {
        return fileName + ".tmp";
    }

    /** Writes a file's content. */
    @FunctionalInterface
    public interface Content {
        /** Called once; {@code out} is buffered and is not to be closed. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Writes {@code content} beside {@code file}, syncs it, renames it into place and syncs the
     * directory. Nothing is left behind if that fails. Blocking.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, out -> out.write(content));
    }

    /** The same for content that is not to be held in memory at once. */
    public static void replace(Path file, Content content) throws IOException {
        Path temporary = file.resolveSibling(unfinished(file.getFileName().toString()));
        try {
            write(temporary, content);
            rename(temporary, file);
        } catch (IOException | RuntimeException e) {
            // On a full disk these bytes are what others need.
            discard(temporary, e);
            throw e;
        }
        syncDirectory(directoryOf(file));
    }

    /** Renames a file atomically, over any file of the new name. Syncs nothing. */
    public static void rename(Path from, Path to) throws IOException {
        FileRetries.OF_PLATFORM.run(() ->
                Files.move(
                        from,
                        to,
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING));
    }

    private static void discard(Path temporary, Exception reason) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    private static void write(Path temporary, Content content) throws IOException {
        // What a broken-off write left may be readable by others, and rights are given to new
        // files.
        Files.deleteIfExists(temporary);
        Set<StandardOpenOption> options =
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel = FileChannel.open(temporary, options, ownersOnly(temporary))) {
            OutputStream out =
                    new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
            content.writeTo(out);
            out.flush();
            channel.force(true);
        }
    }

    private static FileAttribute<?>[] ownersOnly(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    /** Deletes {@code file} if it exists and makes that durable. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncDirectory(directoryOf(file));
        }
    }

    /** Makes the content of a file that others wrote durable. */
    public static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /**
     * Makes creations, renames and deletions in {@code directory} durable. A platform without that
     * (Windows) does nothing.
     */
    public static void syncDirectory(Path directory) throws IOException {
        if (OperatingSystem.isWindows()) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static Path directoryOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file has a directory");
    }
}
