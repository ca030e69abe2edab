package io.kq.client.rpc.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.scram.PasswordFile;
import io.kq.runtime.Clock;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A token or password in a file that may be replaced. On the client's loop, once it is open. */
public final class TokenFile {

    private static final Logger LOG = LoggerFactory.getLogger(TokenFile.class);

    /** Characters of a bearer token (RFC 6750, 2.1). */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    /** With the other headers, a longer one exceeds what a node reads, and gets no response. */
    private static final int TOKEN_LENGTH_MAX = 30 << 10;

    /** A replaced file is noticed after this. */
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

    /** Reads the file into what follows the scheme in an {@code authorization} header. */
    private interface HeaderReader {
        String read(Path path) throws IOException;
    }

    private final String secret;
    private final HeaderReader reader;
    private final Path path;
    private final Clock clock;
    private String value;
    private FileTime written;
    private long lookedNanos;

    private TokenFile(String secret, HeaderReader reader, Path path, Clock clock)
            throws IOException {
        this.secret = secret;
        this.reader = reader;
        this.path = path;
        this.clock = clock;
        this.written = Files.getLastModifiedTime(path);
        this.value = reader.read(path);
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
        return open("token", TokenFile::read, path, clock);
    }

    /**
     * Reads a password.
     *
     * @throws RejectedException INVALID_ARGUMENT if there is none in the file
     */
    static TokenFile open(PasswordFile password) {
        return open(
                "password", path -> basic(password.user(), path), password.file(), Clock.system());
    }

    private static TokenFile open(String secret, HeaderReader reader, Path path, Clock clock) {
        try {
            return new TokenFile(secret, reader, path, clock);
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The " + secret + " cannot be read: " + FileProblem.of(e));
        }
    }

    private static String basic(String user, Path path) throws IOException {
        return basic(user, TextFile.read(path).onlyLine("the password"));
    }

    /** What follows the scheme {@code Basic} (RFC 7617). */
    static String basic(String user, String password) {
        return Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private static String read(Path path) throws IOException {
        String text = TextFile.trim(TextFile.read(path).onlyLine("the token"));
        if (!TOKEN.matcher(text).matches()) {
            throw new IOException(
                    path
                            + " must contain exactly one token, without quotes, JSON or the word"
                            + " Bearer");
        }
        Optional<String> problem = whyTooLong(text);
        if (problem.isPresent()) {
            throw new IOException(path + " " + problem.get());
        }
        return text;
    }

    static Optional<String> whyTooLong(String token) {
        return token.length() <= TOKEN_LENGTH_MAX
                ? Optional.empty()
                : Optional.of(
                        "has "
                                + token.length()
                                + " characters, but the limit is "
                                + TOKEN_LENGTH_MAX
                                + "; have the identity provider leave out claims such as groups");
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
                value = reader.read(path);
                written = now;
            }
        } catch (IOException e) {
            LOG.warn(
                    "Could not reload the {}; using the previous one: {}",
                    secret,
                    FileProblem.of(e));
        }
    }
}
