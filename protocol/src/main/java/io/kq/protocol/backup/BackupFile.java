package io.kq.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.io.DurableFile;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file with the text of a backup, {@link BackupText}. Blocking. */
public final class BackupFile {

    /** Larger than any backup: what is more is something else, and is not read into memory. */
    private static final long BYTES_MAX = 1L << 30;

    /** Decoding takes several times a file's size in memory. */
    private static final int CONVERTED_BYTES_MAX = 16 << 20;

    private BackupFile() {}

    /** Writes the file so that a crash leaves the former one or the whole. */
    public static void write(Path file, ClusterBackup backup) throws IOException {
        DurableFile.replace(file, BackupText.of(backup).getBytes(UTF_8));
    }

    /**
     * Reads a file that {@link #write} made. Nothing of a damaged one is taken.
     *
     * @throws IOException it cannot be read, is cut short or damaged, is of a newer version, or no
     *     backup at all; the message says so to a person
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

    /** A copy that went through an editor or a checkout is as good, if its checksum matches. */
    private static String text(Path file) throws IOException {
        if (Files.size(file) > CONVERTED_BYTES_MAX) {
            return Files.readString(file, UTF_8);
        }
        return TextFile.read(file, CONVERTED_BYTES_MAX).lenientText().replace("\r\n", "\n");
    }
}
