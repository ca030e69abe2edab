package io.kq.system.faults.tiered;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.kq.client.admin.TierDescription;
import io.kq.system.driver.transaction.Milestone;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.faults.transaction.FaultRun;
import io.kq.system.faults.transaction.Scenario;
import io.kq.system.faults.transaction.TransactionClient;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * {@code TieredTransactionsMain CLIENT SEED}, under {@code remote-s3/with-seaweedfs.sh}: the
 * transactional workload on tiered topics. Exits with the code of {@link FaultRun#check}.
 */
public final class TieredTransactionsMain {

    private static final List<String> UNCOMPACTED =
            List.of(Topics.LEDGER, Topics.INPUT, Topics.OUTPUT, Topics.TRIMMED);

    private static final List<String> ROWS =
            List.of(
                    "kill-coordinator",
                    "truncation",
                    "reassignment",
                    "retention",
                    "delete-records");

    private TieredTransactionsMain() {}

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        // The client warns of every retry.
        ((Logger) LoggerFactory.getLogger("org.apache.kafka")).setLevel(Level.ERROR);
        FaultRun run =
                new FaultRun(
                        "tiered-transactions",
                        Bucket.nodeSettings(),
                        TransactionClient.named(arguments[0]),
                        Long.parseLong(arguments[1]));
        System.exit(run.check(TieredTransactionsMain::script));
    }

    private static void script(TransactionWorkload workload, Cluster cluster, Path directory)
            throws Exception {
        Scenario.begin(workload);
        Scenario.perform(
                workload,
                "tiering",
                "topics with open transactions become tiered",
                () -> enableTiering(workload, cluster));
        Scenario.perform(
                workload, "hanging-store", "SIGSTOP of the store", () -> pauseStore(workload));
        Scenario.performRows(workload, cluster, directory, ROWS);
        Scenario.end(workload);
    }

    private static String enableTiering(TransactionWorkload workload, Cluster cluster) {
        EmbeddedCli kq = EmbeddedCli.against(cluster);
        String configs = "remote.storage.enable=true,segment.bytes=4096,local.retention.bytes=4096";
        for (String topic : UNCOMPACTED) {
            kq.output("configs", "--alter", "--topic", topic, "--add-config", configs);
        }
        for (String topic : UNCOMPACTED) {
            eventually(
                    topic + " has records that are only in the store",
                    TIMEOUT,
                    () ->
                            workload.admin().describeTiers(topic).join().stream()
                                    .anyMatch(TieredTransactionsMain::isPartlyRemote));
        }
        return "each topic has records that are only in the store";
    }

    private static boolean isPartlyRemote(TierDescription tier) {
        return tier.remoteBytes() > 0 && tier.local().orElseThrow().startOffset() > 0;
    }

    private static String pauseStore(TransactionWorkload workload) throws IOException {
        Bucket.pause();
        try {
            eventually("health reports the store", TIMEOUT, () -> Bucket.fails(workload.admin()));
            workload.await(Set.of(Milestone.COMMIT, Milestone.ABORT));
        } finally {
            Bucket.resume();
        }
        return "transactions ended while the store hung";
    }
}
