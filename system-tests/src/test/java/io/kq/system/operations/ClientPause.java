package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.Window;
import io.kq.system.operations.load.ProgressWatch;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Stops this process, with all its clients, and a {@code kq produce}. */
record ClientPause(ClusterUnderLoad load, Testbed testbed, ProgressWatch watch) {
    private static final String TOPIC = "paused";
    private static final int RECORDS = 4_000;

    /** Longer than the short delivery timeout, and as long as a default session. */
    private static final int SECONDS = 45;

    void perform() {
        testbed.kq("topics --create --partitions 1 --replication-factor 3 --topic " + TOPIC);
        try (Window producer =
                testbed.shell()
                        .open(
                                "exec kq produce --producer-property delivery.timeout.ms=10000"
                                        + " --producer-property request.timeout.ms=4000 --topic "
                                        + TOPIC)) {
            producer.type(lines(0, 1));
            eventually("the first record", TIMEOUT, () -> !read().isEmpty());
            load.begin("SIGSTOP of the clients");
            producer.type(lines(1, RECORDS));
            String pids = producer.pid() + " " + ProcessHandle.current().pid();
            watch.whileClientsArePaused(() ->
                    Host.output(
                            testbed.shell(),
                            "kill -STOP "
                                    + pids
                                    + " && sleep "
                                    + SECONDS
                                    + "; kill -CONT "
                                    + pids));
            producer.endInput();
            int exitCode = producer.awaitEnd();
            List<Integer> stored = read();
            assertThat(stored).isSorted().doesNotHaveDuplicates();
            if (exitCode == 0) {
                assertThat(stored).hasSize(RECORDS);
            }
            load.tookEffect(
                    "kq produce exited with " + exitCode + " after " + stored.size() + " records");
        }
        load.admin().deleteTopic(TOPIC).join();
    }

    private static String lines(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> number + "\n")
                .collect(Collectors.joining());
    }

    private List<Integer> read() {
        return testbed.kq("consume --from-beginning --until-end --topic " + TOPIC)
                .lines()
                .map(Integer::valueOf)
                .toList();
    }
}
