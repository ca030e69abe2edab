package io.kq.runtime.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A small ASCII file of a header line, content lines and a CRC32C line, replaced as a whole and
 * durably. Blocking; one writer at a time.
 *
 * @param header names the format and its version
 */
public record ChecksummedFile(Path path, String header) {

    /** The file is intact, but of another format or owner. */
    public static final class OtherHeaderException extends IOException {
        private static final long serialVersionUID = 1;

        OtherHeaderException(String message) {
            super(message);
        }
    }

    /**
     * The content lines; none if there is no file.
     *
     * @throws IOException it cannot be read, is damaged, or has another header
     */
    public List<String> read() throws IOException {
        String text;
        try {
            text = Files.readString(path, ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return List.of();
        }
        String body = text.substring(0, Math.max(0, text.lastIndexOf("crc ")));
        if (!text.equals(sealed(body))) {
            throw new IOException(path + " is damaged: its checksum does not match");
        }
        if (!body.startsWith(header + "\n")) {
            throw new OtherHeaderException(path + " does not start with '" + header + "'");
        }
        return body.lines().skip(1).toList();
    }

    /** Replaces the file. */
    public void write(List<String> lines) throws IOException {
        DurableFile.replace(path, encode(lines));
    }

    /** The bytes of the file with these content lines, for a caller that writes them itself. */
    public byte[] encode(List<String> lines) {
        StringBuilder body = new StringBuilder(header).append('\n');
        lines.forEach(line -> body.append(line).append('\n'));
        return sealed(body.toString()).getBytes(ISO_8859_1);
    }

    private static String sealed(String body) {
        CRC32C crc = new CRC32C();
        crc.update(body.getBytes(ISO_8859_1));
        return body + "crc " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
    }
}
