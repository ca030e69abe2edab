package io.kq.protocol.rpc.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The passwords that a client needs to open its {@link TlsFiles}. An empty password means that
 * there is none.
 *
 * @param trustStorePassword the password of a PKCS #12 or JKS file of CA certificates
 * @param keyStorePassword the password of such a file with the client's key
 * @param keyPassword the password of the key in that file if it differs, or of an encrypted PKCS #8
 *     key
 * @param inline PEM text to use instead of a file; the path then only names it in messages
 */
public record TlsSecrets(
        String trustStorePassword,
        String keyStorePassword,
        String keyPassword,
        Map<Path, String> inline) {

    /** For files that are not protected. */
    public static final TlsSecrets NONE = new TlsSecrets("", "", "", Map.of());

    public TlsSecrets {
        inline = Map.copyOf(inline);
    }

    byte[] contentOf(Path file) throws IOException {
        String text = inline.get(file);
        return text == null ? TextFile.readBytes(file, TextFile.BYTES_MAX) : text.getBytes(UTF_8);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return equals(NONE) ? "none" : "[hidden]";
    }
}
