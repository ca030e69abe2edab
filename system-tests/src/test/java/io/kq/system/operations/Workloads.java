package io.kq.system.operations;

import io.kq.client.admin.ConfigResource;
import io.kq.system.check.Verdict;
import io.kq.system.driver.Plan;
import io.kq.system.driver.queue.ShareGroup;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.faults.KafkaClients;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.Companion;
import io.kq.system.harness.Concurrently;
import io.kq.system.operations.load.BackupLoad;
import io.kq.system.operations.load.DeniedLoad;
import io.kq.system.operations.load.KerberosLoad;
import io.kq.system.operations.load.LogLoad;
import io.kq.system.operations.load.ProgressWatch;
import io.kq.system.operations.load.SchemaLoad;
import io.kq.system.operations.load.StreamsLoad;
import io.kq.system.operations.load.TierLoad;
import io.kq.system.operations.load.TransactionLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The workloads that a schedule's features ask for, all on one cluster. */
final class Workloads implements AutoCloseable {
    private static final Map<Feature, KafkaClients> KAFKA =
            Map.of(
                    Feature.KAFKA_EAGER,
                    KafkaClients.EAGER,
                    Feature.KAFKA_COOPERATIVE,
                    KafkaClients.COOPERATIVE,
                    Feature.KAFKA_CONSUMER,
                    KafkaClients.CONSUMER);

    /**
     * Shorter than a failover, so that one producer gives up writes that are still on their way.
     */
    static final Duration SHORT_DELIVERY_TIMEOUT = Duration.ofSeconds(2);

    private final Schedule schedule;
    private final Testbed testbed;
    private final ClusterUnderLoad load;
    private final ProgressWatch watch;
    private final List<Companion> companions = new ArrayList<>();
    private final List<Companion> unfinished = new ArrayList<>();
    private Optional<TransactionLoad> transactions = Optional.empty();
    private Optional<KerberosLoad> kerberos = Optional.empty();

    Workloads(Schedule schedule, Testbed testbed) {
        this.schedule = schedule;
        this.testbed = testbed;
        Plan plan =
                ClusterUnderLoad.planFor(testbed.cluster())
                        .withPause(writePause())
                        .withMinIsr(schedule.has(Feature.MIN_ISR_1) ? 1 : 2)
                        .withProfile(testbed.application().withSlowdown(3 + weight()));
        load = new ClusterUnderLoad(testbed.directory(), testbed.cluster(), plan);
        load.workload().addProducerWithTimeout(SHORT_DELIVERY_TIMEOUT);
        watch = new ProgressWatch(plan.bootstrap(), plan.profile());
    }

    private Duration writePause() {
        if (schedule.has(Feature.SATURATION)) {
            return Duration.ZERO;
        }
        return Duration.ofMillis(
                schedule.has(Feature.FAST_WRITES) ? 15 : Math.min(1200, 400 * (1 + weight())));
    }

    private int transactionSlowdown() {
        return schedule.has(Feature.FAST_WRITES) ? 1 : 5 + weight();
    }

    /**
     * The number of costly features. Clients slow down by it, so that they leave the nodes CPU to
     * recover.
     */
    private int weight() {
        return (int)
                Stream.concat(
                                KAFKA.keySet().stream(),
                                Stream.of(Feature.TRANSACTIONS, Feature.QUEUES, Feature.TLS))
                        .filter(schedule::has)
                        .count();
    }

    /** Returns when all of them progress. */
    void start() throws IOException {
        load.add(watch);
        watch.watch("grpc", load.workload()::counters);
        Map<String, Companion> independent = new LinkedHashMap<>();
        List<String> topics = new ArrayList<>(List.of(load.plan().topic()));
        for (Feature feature : schedule.features()) {
            KafkaClients clients = KAFKA.get(feature);
            if (clients != null) {
                String name = feature.toString();
                Path directory = Files.createDirectory(testbed.directory().resolve(name));
                independent.put(
                        name,
                        new LogLoad(
                                new ClusterUnderLoad(
                                        directory,
                                        load.cluster(),
                                        load.plan().withTopic(name),
                                        clients)));
                topics.add(name);
            }
        }
        addSmallLoads(independent);
        if (schedule.has(Feature.TRANSACTIONS)) {
            transactions =
                    Optional.of(
                            new TransactionLoad(
                                    load.cluster(),
                                    testbed.directory(),
                                    schedule.client()
                                            .with(
                                                    testbed.application()
                                                            .withSlowdown(transactionSlowdown())),
                                    shareGroups(schedule),
                                    schedule.seed()));
            independent.put("transactions", transactions());
            topics.addAll(TransactionLoad.UNCOMPACTED);
        }
        Concurrently.run(
                () -> {
                    load.start();
                    watch.start();
                },
                () -> Concurrently.forEach(List.copyOf(independent.values()), Companion::start));
        independent.forEach(this::register);
        if (schedule.has(Feature.TIERS)) {
            TierLoad tiers = new TierLoad(load, topics);
            start("tiers", tiers);
            watch.pollOnRecovery(tiers::askUploads);
            if (schedule.has(Feature.S3)) {
                tiers.awaitRemoteOnlyRecords();
            }
        }
        if (schedule.has(Feature.BACKUP)) {
            startBackup();
        }
        watch.awaitFirstProgress();
    }

    /** Adds the workloads that no other one depends on. */
    private void addSmallLoads(Map<String, Companion> independent) {
        if (schedule.has(Feature.SCHEMAS)) {
            independent.put("schemas", new SchemaLoad(load.client()));
        }
        if (schedule.has(Feature.STREAMS)) {
            independent.put(
                    "streams",
                    new StreamsLoad(
                            testbed.directory(), load.plan().bootstrap(), testbed.application()));
        }
        if (schedule.has(Feature.ACLS)) {
            independent.put("acls", new DeniedLoad(load.plan(), testbed.stranger()));
        }
        if (schedule.has(Feature.KERBEROS)) {
            kerberos =
                    Optional.of(
                            new KerberosLoad(
                                    load.plan().bootstrap(),
                                    testbed.application(),
                                    testbed.realm()));
            independent.put("kerberos", kerberos());
        }
    }

    private void startBackup() {
        String verify =
                "server verify --read-all --config " + testbed.cluster().node(0).configFile();
        start(
                "backup",
                new BackupLoad(testbed.directory().resolve("bucket"), () -> testbed.kq(verify)));
    }

    private void start(String name, Companion companion) {
        companion.start();
        register(name, companion);
    }

    private void register(String name, Companion companion) {
        companions.add(companion);
        unfinished.add(companion);
        load.add(companion);
        watch.watch(name, companion::counters);
    }

    /** The workload on gRPC, which passes each fault on to the others. */
    ClusterUnderLoad load() {
        return load;
    }

    TransactionLoad transactions() {
        return transactions.orElseThrow();
    }

    KerberosLoad kerberos() {
        return kerberos.orElseThrow();
    }

    ProgressWatch watch() {
        return watch;
    }

    void finishAllButTransactions() {
        transactions.ifPresent(unfinished::remove);
        finishTheRest();
        transactions.ifPresent(unfinished::add);
    }

    /** The writers of the histories go first: the others examine what those have written. */
    private void finishTheRest() {
        load.awaitEnoughWrites();
        List<Companion> writers =
                unfinished.stream()
                        .filter(one -> one instanceof LogLoad || one instanceof TransactionLoad)
                        .toList();
        Concurrently.run(load::finish, () -> Concurrently.forEach(writers, Companion::finish));
        unfinished.removeAll(writers);
        unfinished.forEach(Companion::finish);
        unfinished.clear();
    }

    void finish() {
        finishTheRest();
        watch.finish();
    }

    /** Adds how the started workloads are paced and configured. */
    void describeTo(Deviations deviations) {
        deviations.add(
                "load",
                "producers pause %s ms; observers and group changes are %s times slower"
                        .formatted(
                                load.plan().pause().toMillis(), load.plan().profile().slowdown()));
        List<String> topics = new ArrayList<>(List.of(load.plan().topic()));
        schedule.features().stream()
                .filter(KAFKA::containsKey)
                .forEach(feature -> topics.add(feature.toString()));
        if (transactions.isPresent()) {
            deviations.add("load", "transactions are " + transactionSlowdown() + " times slower");
            topics.addAll(TransactionLoad.UNCOMPACTED);
            topics.add(Topics.COMPACTED);
        }
        topics.forEach(topic -> deviations.addConfigs(load.admin(), ConfigResource.topic(topic)));
        shareGroups(schedule)
                .forEach(group ->
                        deviations.addConfigs(load.admin(), ConfigResource.group(group.id())));
    }

    /** The verdicts by name, once the nodes have stopped. */
    Map<String, Verdict> check() throws IOException {
        Map<String, Verdict> verdicts = new TreeMap<>();
        if (!schedule.has(Feature.SATURATION)) {
            verdicts.putAll(watch.check());
        }
        if (Host.favoursStarts()) {
            verdicts.replaceAll((name, progress) ->
                    progress.inconclusive(
                            "a run with FAVOUR_STARTS is no evidence of recovery (L1)"));
        }
        verdicts.put("grpc", load.verdict());
        for (Companion companion : companions) {
            verdicts.putAll(companion.check());
        }
        return verdicts;
    }

    @Override
    public void close() {
        watch.close();
        Concurrently.forEach(companions, Companion::close);
        load.close();
    }

    private static List<ShareGroup> shareGroups(Schedule schedule) {
        if (schedule.has(Feature.ORDERED_QUEUE) && !schedule.has(Feature.QUEUES)) {
            throw new IllegalArgumentException(
                    "The feature ordered-queue needs the feature queues.");
        }
        return Stream.of(ShareGroup.values())
                .filter(group ->
                        schedule.has(
                                group == ShareGroup.ORDERED
                                        ? Feature.ORDERED_QUEUE
                                        : Feature.QUEUES))
                .toList();
    }
}
