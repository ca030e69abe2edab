package io.kq.broker.access;

import com.nimbusds.jose.jwk.JWKSet;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.text.ParseException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code auth.jwks.file}: read again whenever it has changed. */
final class KeySetFile implements KeySetSource {

    private final Path file;

    /** When the content of {@link #keys} was written; null: not read yet. */
    private @Nullable FileTime modified;

    private JWKSet keys = new JWKSet();

    KeySetFile(Path file) {
        this.file = file;
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofSeconds(10);
    }

    @Override
    public Optional<JWKSet> poll() throws IOException {
        FileTime current = Files.getLastModifiedTime(file);
        if (!current.equals(modified)) {
            try {
                keys = JWKSet.parse(TextFile.read(file).text());
            } catch (ParseException | RuntimeException e) {
                // Nimbus reports some malformed members with unchecked exceptions.
                throw new IOException(file + " is not a JSON Web Key Set: " + e.getMessage(), e);
            }
            modified = current;
        }
        return Optional.of(keys);
    }

    @Override
    public boolean request(String keyId) {
        return false;
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
