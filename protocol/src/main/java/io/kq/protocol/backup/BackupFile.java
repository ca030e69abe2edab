package io.kq.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.io.DurableFile;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and writes a backup file, in the format of {@link BackupText}. The methods block. */
public final class BackupFile {

    /** Larger than any backup. A larger file is rejected without being read into memory. */
    private static final long BYTES_MAX = 1L << 30;

    /** Decoding takes several times a file's size in memory. */
    private static final int CONVERTED_BYTES_MAX = 16 << 20;

    private BackupFile() {}

    /**
     * Writes the file atomically, so that a crash leaves either the old file or the complete new
     * one.
     */
    public static void write(Path file, ClusterBackup backup) throws IOException {
        DurableFile.replace(file, BackupText.of(backup).getBytes(UTF_8));
    }

    /**
     * Reads a file that {@link #write} wrote. A damaged file is rejected as a whole.
     *
     * @throws IOException if the file is unreadable, truncated, damaged, from a newer version, or
     *     not a backup; the human-readable message says which
     */
    public static ClusterBackup read(Path file) throws IOException {
        try {
            if (Files.size(file) > BYTES_MAX) {
                throw new IllegalArgumentException("it is not a cluster backup");
            }
            return BackupText.parse(text(file));
        } catch (CharacterCodingException e) {
            throw new IOException("it is not a cluster backup", e);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Accepts a copy that an editor or a checkout has converted, provided that its checksum then
     * matches.
     */
    private static String text(Path file) throws IOException {
        String text =
                Files.size(file) > CONVERTED_BYTES_MAX
                        ? Files.readString(file, UTF_8)
                        : TextFile.read(file, CONVERTED_BYTES_MAX).lenientText();
        return withOneFinalNewline(text.replace("\r\n", "\n").replace('\r', '\n'));
    }

    /** Shells and secret stores drop the last line end, and editors add blank lines. */
    private static String withOneFinalNewline(String text) {
        int end = text.length();
        while (end > 0 && " \t\n".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return end == text.length() - 1 && text.endsWith("\n")
                ? text
                : text.substring(0, end) + "\n";
    }
}
