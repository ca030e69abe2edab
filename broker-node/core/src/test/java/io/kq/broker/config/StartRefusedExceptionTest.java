package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class StartRefusedExceptionTest {

    private static String refusal(IOException why) {
        return StartRefusedException.unusable(
                        "DATA_DIRECTORY_UNUSABLE", "data directory /data/kq", "data.dirs", why)
                .forPeople();
    }

    /**
     * Under the unit of docs/deploy/install.md, no permission of the directory makes it writable.
     */
    @Test
    void readOnlyFileSystemMayBeTheUnitsDoing() {
        assertThat(
                        refusal(
                                new FileSystemException(
                                        "/data/kq/.lock", null, "Read-only file system")))
                .isEqualTo(
                        "error: the data directory /data/kq cannot be used: Read-only file system:"
                                + " /data/kq/.lock. [DATA_DIRECTORY_UNUSABLE]\n"
                                + "  next: check data.dirs, and that this user may write there;"
                                + " under systemd, name it in ReadWritePaths= of the unit");
    }

    @Test
    void whatTheUserMayNotWriteHasNothingToDoWithIt() {
        assertThat(refusal(new AccessDeniedException("/data/kq/.lock")))
                .endsWith("  next: check data.dirs, and that this user may write there");
    }
}
