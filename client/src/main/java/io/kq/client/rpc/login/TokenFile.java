package io.kq.client.rpc.login;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A token in a file that somebody replaces before the token ends. On the client's loop, once it is
 * open.
 */
public final class TokenFile {

    private static final Logger LOG = LoggerFactory.getLogger(TokenFile.class);

    /** Characters of a bearer token (RFC 6750, 2.1). */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    /** A replaced file is noticed after this. */
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

    private final Path path;
    private final Clock clock;
    private String value;
    private FileTime written;
    private long lookedNanos;

    private TokenFile(Path path, Clock clock) throws IOException {
        this.path = path;
        this.clock = clock;
        this.written = Files.getLastModifiedTime(path);
        this.value = read(path);
        this.lookedNanos = clock.nanoTime();
    }

    /**
     * Reads it.
     *
     * @throws RejectedException INVALID_ARGUMENT if there is no token in it
     */
    static TokenFile open(Path path) {
        return open(path, Clock.system());
    }

    static TokenFile open(Path path, Clock clock) {
        try {
            return new TokenFile(path, clock);
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "The token cannot be read: " + FileProblem.of(e));
        }
    }

    private static String read(Path path) throws IOException {
        String text = Files.readString(path, US_ASCII).strip();
        if (!TOKEN.matcher(text).matches()) {
            throw new IOException(path + " must contain exactly one token");
        }
        return text;
    }

    /** The newest one. */
    String value() {
        long nowNanos = clock.nanoTime();
        if (nowNanos - lookedNanos >= LOOK_INTERVAL.toNanos()) {
            lookedNanos = nowNanos;
            refresh();
        }
        return value;
    }

    private void refresh() {
        try {
            FileTime now = Files.getLastModifiedTime(path);
            if (!now.equals(written)) {
                value = read(path);
                written = now;
            }
        } catch (IOException e) {
            LOG.warn("Could not reload the token; using the previous one: {}", FileProblem.of(e));
        }
    }
}
