package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;

import io.kq.runtime.Threads;
import io.kq.system.check.Verdict;
import io.kq.system.driver.transaction.Milestone;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.faults.queue.QueueRow;
import io.kq.system.faults.queue.QueueRows;
import io.kq.system.faults.transaction.Placement;
import io.kq.system.faults.transaction.Row;
import io.kq.system.faults.transaction.Scenario;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.Concurrently;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Carries out one schedule on a new cluster, and has all checkers judge it. */
final class ScheduleRun {
    /**
     * With small heaps on shared cores, G1 and the optimizing compiler cost more than they save.
     */
    static final String JVM_OPTIONS =
            "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=256m -Xms256m -Xmx256m";

    private final Schedule schedule;
    private final Testbed testbed;
    private final Workloads workloads;
    private final RecordDeletions deletions;
    private final SplittableRandom random;
    private final Deviations deviations = new Deviations();

    private ScheduleRun(Schedule schedule, Testbed testbed) {
        this.schedule = schedule;
        this.testbed = testbed;
        random = new SplittableRandom(schedule.seed());
        workloads = new Workloads(schedule, testbed);
        deletions = new RecordDeletions(workloads.load());
    }

    /**
     * Prints the verdicts, and returns 0, 1 for a failure, or 3 if the run is inconclusive. After a
     * failure the clients may be stuck for minutes, so they are left to the end of the process.
     */
    static int run(RunOptions options, Path directory) {
        Path distribution = options.distribution().orElseGet(Distribution::home);
        try (Testbed testbed =
                new Testbed(directory, options.schedule().features(), distribution)) {
            // A paused node does not notice that this process has ended.
            Threads.onShutdown("end-cluster", testbed::close);
            announce("the nodes start");
            for (NodeProcess node : testbed.cluster().nodes()) {
                node.addJvmOption(JVM_OPTIONS);
                // Each shard is a Raft group, whose heartbeats cost CPU even when it is idle.
                node.set("coordination.shards", "2");
            }
            testbed.start();
            return new ScheduleRun(options.schedule(), testbed).runAndCheck();
        } catch (Exception | AssertionError failure) {
            report(failure);
            return 1;
        }
    }

    /** The histories of a failed run are checked too: a violation may be the cause. */
    private int runAndCheck() throws IOException {
        try {
            perform();
        } catch (Exception | AssertionError failure) {
            report(failure);
            testbed.cluster().nodes().stream()
                    .filter(NodeProcess::isAlive)
                    .forEach(this::dumpThreadsAndKill);
            printVerdicts();
            return 1;
        }
        int exitCode = printVerdicts();
        DoctoredHistory.requireRejected(testbed.directory());
        if (exitCode == 0 && schedule.has(Feature.TOTAL_LOSS)) {
            announce("the loss of all disks");
            try (Bucket bucket = new Bucket()) {
                new TotalLoss(testbed, load().plan(), bucket).run();
            }
        }
        return exitCode;
    }

    private int printVerdicts() throws IOException {
        System.out.println("-- deviations from the defaults");
        deviations.print();
        return print(workloads.check());
    }

    private void perform() throws Exception {
        deviations.addConditions(schedule);
        for (NodeProcess node : testbed.cluster().nodes()) {
            deviations.addNode(node);
        }
        announce("the workloads start");
        workloads.start();
        workloads.describeTo(deviations);
        if (schedule.has(Feature.QUOTAS)) {
            eventually("a quota throttles a client", TIMEOUT, testbed::hasThrottled);
        }
        for (Schedule.Step step : schedule.steps()) {
            announce(step.operation().name());
            // Leadership gathers on the nodes that stayed up; the next victim should lead too.
            load().place(Schedule::replicasLedBy);
            load().awaitWrites();
            step.operation().perform(this, Roles.of(step, testbed.cluster()));
            if (!step.operation().equals(Operations.RESTORE_METADATA)) {
                announce("the recovery");
                load().awaitHealed();
                deletions.check();
            }
        }
        announce("the final reads");
        workloads.finish();
        workloads.close();
        announce("the checks");
        Concurrently.forEach(testbed.cluster().nodes(), NodeProcess::stop);
    }

    /** With the time as the nodes' logs have it. */
    static void announce(String step) {
        System.out.println("step    " + Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + step);
    }

    static void report(Throwable failure) {
        System.out.print("failed  ");
        failure.printStackTrace(System.out);
    }

    private void dumpThreadsAndKill(NodeProcess node) {
        try {
            if (!node.isPaused()) {
                testbed.jcmd(node, "Thread.print > threads-" + node.id());
            }
        } catch (IllegalStateException e) {
            System.out.println("Failed to dump the threads of node " + node.id() + ": " + e);
        }
        node.kill();
    }

    /** Returns the worst exit code. */
    static int print(Map<String, Verdict> verdicts) {
        verdicts.forEach((name, verdict) -> {
            System.out.println("-- " + name);
            verdict.print(System.out);
        });
        return verdicts.values().stream()
                .mapToInt(Verdict::exitCode)
                .filter(code -> code != 0)
                .min()
                .orElse(0);
    }

    void perform(Row row) throws IOException, InterruptedException {
        load().begin("transaction-" + row);
        load().tookEffect(transactionRows().perform(row));
        new Placement(transactions()).spreadLeaders();
        transactions().scan();
    }

    void perform(QueueRow row) throws Exception {
        load().begin("queue-" + row);
        load().tookEffect(
                        new QueueRows(
                                        transactions(),
                                        workloads.transactions().queues(),
                                        testbed.cluster())
                                .perform(row));
    }

    void restoreMetadata() throws Exception {
        workloads.finishAllButTransactions();
        Scenario.perform(
                transactions(),
                Row.RESTORE.toString(),
                Row.RESTORE.description(),
                () -> transactionRows().perform(Row.RESTORE));
    }

    /** Waits for a commit and an abort, if the schedule has transactions. */
    void awaitTransactions() {
        if (schedule.has(Feature.TRANSACTIONS)) {
            transactions().await(Set.of(Milestone.COMMIT, Milestone.ABORT));
        }
    }

    private Scenario.Rows transactionRows() {
        return Scenario.onCluster(transactions(), testbed.cluster(), testbed.directory());
    }

    private TransactionWorkload transactions() {
        return workloads.transactions().workload();
    }

    /** The coordinator of the group of {@link Feature#KAFKA_COOPERATIVE}. */
    NodeProcess kafkaGroupCoordinator() {
        String group = Feature.KAFKA_COOPERATIVE.toString();
        return testbed.cluster()
                .node(load().admin().describeGroup(group).join().listing().coordinatorId());
    }

    ClusterUnderLoad load() {
        return workloads.load();
    }

    Testbed testbed() {
        return testbed;
    }

    RecordDeletions deletions() {
        return deletions;
    }

    NodeOperations nodes() {
        return new NodeOperations(load());
    }

    DiskOperations disks() {
        return new DiskOperations(load());
    }

    VolumeOperations volumes() {
        return new VolumeOperations(load(), testbed.directory());
    }

    NetworkOperations network() {
        return new NetworkOperations(load(), testbed.shell());
    }

    Balancing balancing() {
        return new Balancing(load(), testbed);
    }

    FileDamage files() {
        return new FileDamage(load(), testbed, random);
    }

    InboundCuts inbound() {
        return new InboundCuts(load(), new Firewall(testbed.shell()));
    }

    BrokerOperations broker() {
        return new BrokerOperations(this);
    }

    StoreOperations store() {
        return new StoreOperations(load(), testbed);
    }

    KerberosOperations kerberos() {
        return new KerberosOperations(load(), testbed.realm(), workloads.kerberos());
    }

    ClientPause clients() {
        return new ClientPause(load(), testbed, workloads.watch());
    }

    /** For the details of a fault. */
    SplittableRandom random() {
        return random;
    }
}
