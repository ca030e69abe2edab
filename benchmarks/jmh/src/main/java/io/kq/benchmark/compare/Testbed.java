package io.kq.benchmark.compare;

import io.kq.benchmark.compare.cluster.Certificates;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.KafkaProduct;
import io.kq.benchmark.compare.cluster.KqProduct;
import io.kq.benchmark.compare.cluster.Machine;
import io.kq.benchmark.compare.cluster.Proc;
import io.kq.benchmark.compare.cluster.Product;
import io.kq.benchmark.compare.cluster.Volume;
import io.kq.benchmark.compare.report.Contender;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The clusters of a run, in a temporary directory. Those that it starts end with this process. */
public final class Testbed {

    private final Path directory;
    private final Path logs;
    private final Machine machine;
    private final List<Volume> volumes = new CopyOnWriteArrayList<>();

    /** kq's is the last. The shutdown hook reads it too. */
    private final List<Cluster> clusters = new CopyOnWriteArrayList<>();

    private Testbed(Path directory, Path logs, Machine machine) {
        this.directory = directory;
        this.logs = logs;
        this.machine = machine;
    }

    /** Starts the nodes, and does not wait until they are ready. */
    static Testbed start(Path root, Path distribution, Options options)
            throws IOException, InterruptedException {
        Testbed testbed = empty(root, options.keepsMemoryFull());
        Optional<ExistingClusters> existing = options.existing();
        if (existing.isPresent()) {
            testbed.connect(existing.get(), options.kqOnly());
            return testbed;
        }
        KqProduct kq = new KqProduct(distribution, options.nodes());
        Certificates certificates = testbed.createCertificates(kq);
        if (!options.kqOnly()) {
            Product kafka =
                    new KafkaProduct(
                            root.resolve("benchmarks/kafka/target/lib"),
                            options.nodes().count(),
                            options.kafkaSettings());
            Product reference =
                    options.baseline()
                            .<Product>map(home -> new KqProduct(home, kq.setup()))
                            .orElse(kafka);
            testbed.add(
                    "reference",
                    reference,
                    certificates,
                    testbed.mountVolumes(root, "reference", options));
        }
        testbed.add("kq", kq, certificates, testbed.mountVolumes(root, "kq", options));
        return testbed;
    }

    /**
     * Starts only kq's nodes, and does not wait until they are ready.
     *
     * @param name of their log files
     */
    public static Testbed startAlone(Path root, String name, KqProduct kq, boolean keepMemoryFull)
            throws IOException, InterruptedException {
        Testbed testbed = empty(root, keepMemoryFull);
        testbed.add(name, kq, testbed.createCertificates(kq), List.of());
        return testbed;
    }

    private static Testbed empty(Path root, boolean keepMemoryFull) throws IOException {
        Path directory = Files.createTempDirectory("kq-compare.");
        Path logs = Files.createDirectories(root.resolve("benchmarks/jmh/target/compare-logs"));
        Testbed testbed = new Testbed(directory, logs, new Machine(directory, keepMemoryFull));
        Runtime.getRuntime().addShutdownHook(new Thread(testbed::close));
        return testbed;
    }

    private void connect(ExistingClusters existing, boolean kqOnly) throws InterruptedException {
        if (!kqOnly) {
            clusters.add(new Cluster(existing.kafka().orElseThrow(), false, directory));
        }
        clusters.add(new Cluster(existing.kq(), true, directory));
    }

    private Certificates createCertificates(KqProduct kq) throws IOException, InterruptedException {
        return Certificates.create(kq, directory.resolve("certificates"));
    }

    private List<Volume> mountVolumes(Path root, String name, Options options) throws IOException {
        int first = volumes.size();
        Optional<Volume.Limits> limits = options.volumes();
        for (int node = 0; limits.isPresent() && node < options.nodes().count(); node++) {
            volumes.add(Volume.mount(root, directory.resolve(name + "/" + node), limits.get()));
        }
        return volumes.subList(first, volumes.size());
    }

    private void add(String name, Product product, Certificates certificates, List<Volume> own)
            throws IOException, InterruptedException {
        Cluster cluster = new Cluster(product, directory.resolve(name), logs, certificates, own);
        clusters.add(cluster);
        cluster.startNodes();
    }

    public Cluster cluster(Contender contender) {
        return clusters.get(contender == Contender.REFERENCE ? 0 : clusters.size() - 1);
    }

    List<Cluster> clusters() {
        return clusters;
    }

    /** Asks kq's running nodes, because a JVM silently ignores the archive of another Java. */
    boolean usesClassArchive() throws IOException {
        for (long pid : cluster(Contender.KQ).pids()) {
            if (ProcessHandle.of(pid).isPresent() && Proc.maps(pid, "server.jsa")) {
                return true;
            }
        }
        return false;
    }

    public Machine machine() {
        return machine;
    }

    private void close() {
        for (Volume volume : volumes) {
            try {
                // A process that waits for a frozen volume cannot end.
                volume.heal();
            } catch (IOException endedBySignal) {
                // Its script has healed it.
            }
        }
        clusters.forEach(Cluster::stop);
        machine.release();
        try {
            for (Path file : filesDeepestFirst()) {
                if (file.endsWith("kq.log")) {
                    String name = directory.relativize(file).toString().replace('/', '-');
                    Files.copy(file, logs.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            for (Volume volume : volumes) {
                volume.unmount();
            }
            for (Path file : filesDeepestFirst()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> filesDeepestFirst() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }
}
