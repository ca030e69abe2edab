package io.kq.system.faults.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.embedded.EmbeddedKq;
import io.kq.system.check.HistoryCheck;
import io.kq.system.check.Verdict;
import io.kq.system.driver.transaction.TransactionWorkload;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The transactional workload on one node, through the rows that need no other. */
@Tag("slow")
@Timeout(400)
class TransactionWorkloadIT {

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"kafka-consumer", "grpc"})
    void theHistoryIsValid(String client) throws Exception {
        EmbeddedKq.Builder builder = EmbeddedKq.builder().setting("coordination.shards", "2");
        Scenario.NODE_SETTINGS.forEach(builder::setting);
        Path history = directory.resolve("history.jsonl");
        try (EmbeddedKq node = builder.start();
                TransactionWorkload workload =
                        new TransactionWorkload(
                                List.of(node.address(0)),
                                TransactionClient.named(client),
                                history,
                                1)) {
            Scenario.run(workload, Row.OF_ONE_NODE, Scenario.onOneNode(workload));
        }
        Verdict verdict = HistoryCheck.check(history, Map.of(), 100);
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        verdict.print(new PrintStream(report, true, UTF_8));
        System.out.print(report.toString(UTF_8));
        assertThat(verdict.exitCode()).as(report.toString(UTF_8)).isZero();
    }
}
