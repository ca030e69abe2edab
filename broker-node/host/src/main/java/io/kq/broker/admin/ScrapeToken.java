package io.kq.broker.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What whoever reads the metrics has to send, where that is asked for: they name topics and groups.
 * Blocking: the file is read each time, so that one that was replaced counts at once.
 */
record ScrapeToken(Path file) {

    private static final Logger log = LoggerFactory.getLogger(ScrapeToken.class);

    private static final String SCHEME = "Bearer ";

    /**
     * As the settings have it; empty: anybody may read.
     *
     * @throws StartRefusedException there is no token in the file
     */
    static Optional<ScrapeToken> of(Settings settings) {
        Optional<ScrapeToken> token =
                settings.find(NodeKeys.METRICS_TOKEN_FILE).map(Path::of).map(ScrapeToken::new);
        token.ifPresent(ScrapeToken::requireUsable);
        return token;
    }

    private void requireUsable() {
        String problem;
        try {
            String token = read();
            if (token.lines().count() > 1) {
                // No request can match it, but version 0.1.0 starts with such a file.
                log.warn("metrics.token.file={} has several lines; every scrape is denied", file);
            }
            problem = token.isEmpty() ? "it is empty" : "";
        } catch (IOException e) {
            problem = "it cannot be read (" + FileProblem.of(e) + ")";
        }
        if (!problem.isEmpty()) {
            throw StartRefusedException.config(
                    "TOKEN_UNUSABLE",
                    "metrics.token.file=" + file + " has no token: " + problem,
                    "write a token to the file, for example the output of: openssl rand -hex 32");
        }
    }

    private String read() throws IOException {
        return TextFile.trim(TextFile.read(file).text());
    }

    /** Whether it is what this header of a request says. */
    boolean isIn(String authorization) {
        try {
            String token = read();
            byte[] expected = (SCHEME + token).getBytes(UTF_8);
            return !token.isEmpty()
                    && MessageDigest.isEqual(expected, authorization.getBytes(UTF_8));
        } catch (IOException unreadable) {
            return false;
        }
    }
}
