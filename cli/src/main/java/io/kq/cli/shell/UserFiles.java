package io.kq.cli.shell;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.PropertiesFile;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the files that options name, and reports a problem with one as a usage error. */
public final class UserFiles {

    private UserFiles() {}

    /** Reads a properties file. */
    public static PropertiesFile properties(Path file) {
        try {
            return PropertiesFile.read(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Names the line if the content is wrong, and otherwise why the file cannot be read. */
    public static CommandFailure unreadable(Path file, IOException cause) {
        if (cause instanceof InputException content) {
            return CommandFailure.local("FILE_NOT_READABLE", content.message(), cause)
                    .withExitCode(ExitCode.USAGE)
                    .next("correct the file");
        }
        return CommandFailure.local("FILE_NOT_READABLE", "cannot read " + file, cause)
                .withDetail(FileProblem.of(cause))
                .withExitCode(ExitCode.USAGE)
                .next("check the path");
    }
}
