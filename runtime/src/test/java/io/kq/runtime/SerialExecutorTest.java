package io.kq.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

    private final SerialExecutor executor = new SerialExecutor();
    private final List<Integer> ran = new ArrayList<>();

    @Test
    void aTaskThatATaskSubmitsRunsAfterIt() {
        executor.execute(() -> {
            executor.execute(() -> ran.add(2));
            executor.execute(() -> ran.add(3));
            ran.add(1);
        });

        assertThat(ran).containsExactly(1, 2, 3);
    }

    @Test
    void concurrentSubmittersLoseNoTask() {
        IntStream.range(0, 20_000).parallel().forEach(i -> executor.execute(() -> ran.add(i)));

        assertThat(ran).hasSize(20_000).doesNotHaveDuplicates();
    }
}
