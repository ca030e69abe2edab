package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running node tells whoever started it. */
class RunningFileTest {

    @TempDir Path directory;

    @Test
    void factsAddUpAndGoWithTheProcess() throws IOException {
        RunningFile running = new RunningFile(directory);
        running.put(Map.of("a", "1"));
        running.put(Map.of("b", "2"));
        Path file = directory.resolve(RunningFile.NAME);
        assertThat(file)
                .content()
                .contains("a=1\n", "b=2\n", "pid=" + ProcessHandle.current().pid());
        running.delete();
        assertThat(file).doesNotExist();
    }
}
