package io.kq.system.drill;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.RandomSource;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import io.kq.system.operations.load.Repeater;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** Destroys a cluster under load, restores it, and checks the results of its applications. */
public final class Drill {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Duration ORDER_INTERVAL = Duration.ofMillis(20);

    /** They take two upload intervals, so the loss can fall anywhere in one. */
    private static final int ORDERS_BEFORE_LOSS_MAX = 400;

    private final Path directory;
    private final Path journal;
    private final Cluster cluster;
    private final ObjectStore store;
    private final Commands kq;
    private final boolean tiersOnly;
    private final MetadataCheck metadata;
    private final List<String> failures = new ArrayList<>();
    private final long beganNanos = System.nanoTime();

    /**
     * What the cluster had before a restore point, and so must not lose.
     *
     * @param acceptedOrder one that the queue had finished
     */
    private record Baseline(ClusterBackup metadata, List<String> orders, String acceptedOrder) {}

    public Drill(
            Path directory, Cluster cluster, ObjectStore store, Commands kq, boolean tiersOnly) {
        this.store = store;
        this.directory = directory;
        this.journal = directory.resolve("journal.txt");
        this.cluster = cluster;
        this.kq = kq;
        this.tiersOnly = tiersOnly;
        this.metadata = new MetadataCheck(directory, kq);
    }

    /** Before they start. As by default, backups are more frequent than uploads. */
    public void configureNodes() {
        for (NodeProcess node : cluster.nodes()) {
            node.set("remote.upload.interval", "4s");
            node.set("remote.backup.interval", "2s");
            node.set("remote.delete.delay", "3s");
            if (!tiersOnly) {
                node.set("remote.backup.enable", "true");
            }
        }
    }

    /** Throws if a check fails. */
    public void run(RandomSource random) throws IOException {
        say("the cluster runs");
        createTopics();
        Baseline baseline = workUntilLoss(random.nextInt(ORDERS_BEFORE_LOSS_MAX));
        restore();
        resume(baseline);
        assertThat(failures).as("failed checks").isEmpty();
        metadata.compareWith(baseline.metadata());
        metadata.requireHiddenCredentials(cluster);
        awaitSuccess("cluster health");
        say("the metadata is equal, and the cluster is healthy");
    }

    private void createTopics() throws IOException {
        Files.createFile(journal);
        String tiered = tiersOnly ? " -c remote.storage.enable=true" : "";
        List.of(
                        "topics create orders -p 3" + tiered,
                        "topics create invoices -p 2 -c remote.storage.enable=true",
                        "topics create shipments -p 1" + tiered,
                        "topics create lines -p 1" + tiered,
                        "topics create counts -p 1 -c cleanup.policy=compact -c segment.ms=2000",
                        "configs alter --entity-type groups --entity-name shipping --add-config"
                                + " share.auto.offset.reset=earliest")
                .forEach(kq::run);
    }

    private Baseline workUntilLoss(int lastOrders) throws IOException {
        try (ShopProcess shop =
                        new ShopProcess(directory.resolve("shop-before"), cluster.bootstrap());
                Customers customers = new Customers(cluster.bootstrap(), journal, "before-");
                Repeater repeater = new Repeater()) {
            String first = customers.order();
            metadata.addSamples();
            shop.createConnector(journal);
            Baseline baseline;
            try (Books books = new Books(cluster.bootstrap())) {
                List.of("invoices", "shipments", "lines")
                        .forEach(topic -> books.await(topic, List.of(first)));
                // Only now: on few cores, the load would starve the start of the applications.
                repeater.every(ORDER_INTERVAL, "orders", customers::order);
                // The worker accepts what it has before it takes more.
                books.await("shipments", List.of(customers.upcoming(1)));
                baseline = new Baseline(metadata.export(), books.values("orders"), first);
                say("all applications work");
                long baselineMillis = System.currentTimeMillis();
                if (!tiersOnly) {
                    awaitCompactedCopy(baseline.metadata());
                }
                eventually(
                        "a new restore point", TIMEOUT, () -> newestPointMillis() > baselineMillis);
                books.await("orders", List.of(customers.upcoming(lastOrders)));
            }
            repeater.requireAlive();
            cluster.nodes().forEach(NodeProcess::kill);
            cluster.nodes().forEach(node -> FileTrees.delete(node.dataDirectory()));
            say("destroyed all disks at order " + customers.upcoming(0));
            return baseline;
        }
    }

    /** A compacted copy starts at the same offset as the one that older points still need. */
    private void awaitCompactedCopy(ClusterBackup known) {
        UUID changelog =
                known.topics().stream()
                        .filter(topic -> topic.name().endsWith("-changelog"))
                        .findAny()
                        .orElseThrow()
                        .id();
        eventually(
                "the store has a compacted copy of the changelog",
                TIMEOUT,
                () ->
                        store.listAll(TierKeys.TOPICS + changelog + "/").stream()
                                        .filter(object ->
                                                object.key().matches(".*/0/log/0+-.*batches"))
                                        .count()
                                > 1);
        say("the changelog was compacted, and copied again");
    }

    private long newestPointMillis() throws IOException {
        if (!tiersOnly) {
            List<StoredPoints.Name> newestFirst = new StoredPoints(store).list();
            return newestFirst.isEmpty() ? 0 : newestFirst.get(0).takenAtMillis();
        }
        return store.listAll(StoredBackups.PREFIX).stream()
                .mapToLong(object -> StoredBackups.takenAtMillis(object.key()))
                .max()
                .orElse(0);
    }

    /** The owner is known to be dead, so {@code --force} saves the wait for its heartbeat. */
    private void restore() throws IOException {
        String newest = "restore point " + Instant.ofEpochMilli(newestPointMillis());
        for (NodeProcess node : cluster.nodes()) {
            String report =
                    kq.run(
                            "server restore --from-bucket --force --execute --config "
                                    + node.configFile());
            if (node.id() == 0) {
                System.out.print(report);
                check("the newest point is restored", report.contains(newest), "no " + newest);
            }
            node.start();
        }
        cluster.nodes().forEach(NodeProcess::awaitReady);
        say("the restored cluster runs");
    }

    private void resume(Baseline baseline) throws IOException {
        try (ShopProcess shop =
                        new ShopProcess(directory.resolve("shop-after"), cluster.bootstrap());
                Customers customers = new Customers(cluster.bootstrap(), journal, "after-");
                Books books = new Books(cluster.bootstrap())) {
            awaitSuccess("cluster add-voter 1");
            awaitSuccess("cluster add-voter 2");
            // One for each customer, so that every count continues from the restored state.
            List<String> last = Stream.generate(customers::order).limit(Customers.COUNT).toList();
            List.of("orders", "invoices", "shipments").forEach(topic -> books.await(topic, last));
            boolean hasConnector = shop.hasConnector();
            check("Connect has its connector", hasConnector, "it has none");
            if (hasConnector) {
                books.await("lines", last);
            }
            // The counts are one transaction behind the invoices.
            books.readUntil(
                    TIMEOUT.dividedBy(3),
                    () -> books.latestCounts().equals(books.ordersByCustomer()));
            books.readToEnd();
            say(books.values("orders").size() - last.size() + " orders were restored");
            audit(books, baseline);
        }
    }

    private void audit(Books books, Baseline baseline) throws IOException {
        checkNone(
                "no order from before the restore point is lost",
                Books.difference(baseline.orders(), books.values("orders")));
        checkNone("no order is there twice", books.repeatedIn("orders"));
        checkNone("each order is invoiced", books.ordersNotIn("invoices"));
        checkNone("no order is invoiced twice", books.repeatedIn("invoices"));
        checkNone("each invoice has its order", books.withoutOrder("invoices"));
        check(
                "the counts are exact",
                books.latestCounts().equals(books.ordersByCustomer()),
                books.latestCounts().values() + " for " + books.ordersByCustomer().values());
        checkNone("the queue skips no order", books.ordersNotIn("shipments"));
        check(
                "the queue keeps its position",
                !books.repeatedIn("shipments").contains(baseline.acceptedOrder()),
                "it started over");
        List<String> lines = Files.readAllLines(journal);
        check(
                "the connector copies each line once",
                books.values("lines").equals(lines),
                books.values("lines").size() + " records for " + lines.size() + " lines");
    }

    private void checkNone(String fact, Collection<String> exceptions) {
        check(
                fact,
                exceptions.isEmpty(),
                exceptions.size()
                        + " exceptions, such as "
                        + exceptions.stream().limit(5).toList());
    }

    private void check(String fact, boolean holds, String otherwise) {
        say(holds ? "ok: " + fact : "FAILED: " + fact + ": " + otherwise);
        if (!holds) {
            failures.add(fact);
        }
    }

    private void awaitSuccess(String command) {
        eventually(command, TIMEOUT, () -> kq.run(command) != null);
    }

    private void say(String text) {
        System.out.printf(
                Locale.ROOT,
                "%4d s  %s%n",
                Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds(),
                text);
    }
}
