package io.kq.broker.logging;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.rolling.RollingPolicy;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.helper.CompressionMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Renames {@code kq.log} to {@code kq.1.log}, that to {@code kq.2.log}, and so on. Logback's own
 * policy parses the whole path as a pattern, in which a directory's {@code %} cannot be escaped.
 *
 * @param olderMax the highest number; that file is overwritten
 */
record NumberedFiles(Path directory, String name, int olderMax) implements RollingPolicy {

    @Override
    public void rollover() {
        try {
            // Fills the first gap, so that repeating a rename that fails discards no more files.
            int free = 1;
            while (free < olderMax && Files.exists(file(free))) {
                free++;
            }
            for (int number = free; number > 0; number--) {
                Files.move(file(number - 1), file(number), REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new RolloverFailure("Failed to rename the log files in " + directory, e);
        }
    }

    private Path file(int number) {
        return directory.resolve(number == 0 ? name + ".log" : name + "." + number + ".log");
    }

    @Override
    public String getActiveFileName() {
        return file(0).toString();
    }

    @Override
    public CompressionMode getCompressionMode() {
        return CompressionMode.NONE;
    }

    @Override
    public void setParent(FileAppender<?> appender) {}

    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public boolean isStarted() {
        return true;
    }
}
