package io.kq.system.faults.transaction;

import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.harness.Cluster;
import io.kq.system.history.Event.Mark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Runs rows one after the other under one workload, and completes its history. */
public final class Scenario {

    /** What the nodes need for the rows and the clients to be quick. */
    public static final Map<String, String> NODE_SETTINGS =
            Map.of(
                    "auto.create.topics.enable", "false",
                    "group.consumer.session.timeout.ms", "6000",
                    "log.cleaner.backoff.ms", "1s",
                    "log.retention.check.interval.ms", "1s");

    /** Carries out a row, and returns the evidence that it had its effect. */
    @FunctionalInterface
    public interface Rows {
        String perform(Row row) throws IOException, InterruptedException;
    }

    private Scenario() {}

    /** All rows, on three nodes behind proxies. */
    public static Rows onCluster(TransactionWorkload workload, Cluster cluster, Path directory) {
        NodeRows nodes = new NodeRows(workload, cluster);
        return row ->
                switch (row) {
                    case KILL_COORDINATOR -> nodes.killCoordinator();
                    case KILL_GROUP_COORDINATOR -> nodes.killGroupCoordinator();
                    case PAUSE_COORDINATOR -> nodes.pauseCoordinator();
                    case TRUNCATION -> nodes.truncation();
                    case REASSIGNMENT -> nodes.reassignment();
                    case RESTORE -> new RestoreRow(workload, cluster, directory).run();
                    case COMPACTION, RETENTION, DELETE_RECORDS, DELETE_TOPIC ->
                            onOneNode(workload).perform(row);
                };
    }

    /** The rows in {@link Row#OF_ONE_NODE}. */
    static Rows onOneNode(TransactionWorkload workload) {
        LogRows logs = new LogRows(workload);
        return row ->
                switch (row) {
                    case COMPACTION -> logs.compaction();
                    case RETENTION -> logs.retention();
                    case DELETE_RECORDS -> logs.deleteRecords();
                    case DELETE_TOPIC -> logs.deleteTopic();
                    default -> throw new IllegalArgumentException(row + " needs three nodes");
                };
    }

    /** Throws if a row fails or the cluster does not recover from it. */
    static void run(TransactionWorkload workload, List<Row> chosen, Rows rows) throws Exception {
        begin(workload);
        for (Row row : chosen) {
            perform(workload, row.toString(), row.description(), () -> rows.perform(row));
            workload.scan();
        }
        end(workload);
    }

    /** Returns when the workload makes progress. */
    public static void begin(TransactionWorkload workload) {
        workload.createTopics();
        new Placement(workload).spreadLeaders();
        workload.start();
        workload.awaitProgress();
    }

    /** Carries out a row, which returns the evidence of its effect, and waits for the recovery. */
    public static void perform(
            TransactionWorkload workload, String name, String description, Callable<String> row)
            throws Exception {
        System.out.println("row     " + name + ": " + description);
        workload.mark(Mark.FAULT, name);
        String evidence = row.call();
        workload.mark(Mark.BIT, evidence);
        workload.mark(Mark.HEALED, "");
        new Placement(workload).spreadLeaders();
        workload.awaitProgress();
        System.out.println("        " + evidence);
    }

    /** Stops the workload, and reads all partitions with each node as their leader. */
    public static void end(TransactionWorkload workload) {
        Placement placement = new Placement(workload);
        workload.awaitEveryMilestone();
        workload.finish();
        // Each replica has its own last stable offset, aborted index and compacted segments.
        for (int broker : workload.topics().replicasLedBy(0)) {
            placement.leadAllFrom(broker);
            workload.scan();
        }
    }
}
