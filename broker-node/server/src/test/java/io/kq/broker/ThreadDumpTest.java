package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Threads;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThreadDumpTest {

    @Test
    void threadsWithEqualStacksShareALine() {
        List<String> lines =
                ThreadDump.lines(
                        Map.of(
                                thread("b"), stack("take"),
                                thread("a"), stack("take"),
                                thread("stop"), stack("join")));

        assertThat(lines)
                .containsExactly(
                        "threads=[stop-0] stack=Pool.join(Pool.java:1)",
                        "threads=[a-0, b-0] stack=Pool.take(Pool.java:1)");
    }

    private static Thread thread(String name) {
        return Threads.named(name).newThread(() -> {});
    }

    private static StackTraceElement[] stack(String method) {
        return new StackTraceElement[] {new StackTraceElement("Pool", method, "Pool.java", 1)};
    }
}
