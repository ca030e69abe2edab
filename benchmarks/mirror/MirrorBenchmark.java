import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Lets MirrorMaker 2 and a mirror take turns between the same two brokers, and prints a table. */
public record MirrorBenchmark(Topics source, Topics target, KqMirror mirror) {

    /** Those of kafka-run-class.sh, with the heap of the kq node. */
    static final List<String> KAFKA_JVM_OPTIONS =
            List.of(
                    "-Xms1g",
                    "-Xmx1g",
                    "-XX:+UseG1GC",
                    "-XX:MaxGCPauseMillis=20",
                    "-XX:InitiatingHeapOccupancyPercent=35",
                    "-XX:+ExplicitGCInvokesConcurrent",
                    "-XX:MaxInlineLevel=15");

    static final Duration ROUND_TIMEOUT = Duration.ofMinutes(1);

    private static final int ROUNDS = Example.IS_QUICK ? 1 : 5;
    private static final String WIDE_TOPIC = "wide";
    private static final int WIDE_PARTITIONS = 1_000;
    private static final Map<String, Integer> COMPARED_TOPICS =
            Map.of(Backlog.TOPIC, Backlog.PARTITIONS, SteadyRate.TOPIC, 1);

    private record Round<T>(T mirrorMaker, T mirror) {}

    /** Takes the names of the rows. */
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        Example.run(kq -> run(kq, List.of(arguments)));
    }

    private static void run(Cluster kq, List<String> rows) throws Exception {
        String kafka = KafkaBroker.start(KAFKA_JVM_OPTIONS);
        Topics source = new Topics(kafka, ".*");
        Topics target = new Topics(kq.bootstrap(), ".*");
        for (var topic : COMPARED_TOPICS.entrySet()) {
            create(source, topic.getKey(), topic.getValue());
        }
        MirrorBenchmark benchmark = new MirrorBenchmark(source, target, KqMirror.create(kafka, kq));
        System.out.println("| Figure | MirrorMaker 2 | Mirror | Ratio |\n|---|--:|--:|--:|");
        if (rows.contains("backlog") || rows.contains("lag")) {
            String topics = String.join(",", COMPARED_TOPICS.keySet());
            benchmark.compare(MirrorMaker.start(kafka, kq, topics), rows);
        }
        if (rows.contains("promotion")) {
            benchmark.promote();
        }
    }

    private void compare(MirrorMaker mirrorMaker, List<String> rows) throws Exception {
        for (Copier copier : List.of(mirror, mirrorMaker)) {
            for (var topic : COMPARED_TOPICS.entrySet()) {
                target.read(copier.copyOf(topic.getKey())).awaitCount(topic.getValue());
            }
            copier.pause();
        }
        if (rows.contains("backlog")) {
            compareBacklog(mirrorMaker);
        }
        if (rows.contains("lag")) {
            compareLag(mirrorMaker);
        }
        mirrorMaker.worker().stop();
        mirror.resume();
    }

    private void compareBacklog(MirrorMaker mirrorMaker) throws Exception {
        Backlog backlog = new Backlog(source, target);
        List<Round<Backlog.Result>> rounds = new ArrayList<>();
        for (int i = 0; i <= ROUNDS; i++) {
            backlog.write();
            rounds.add(new Round<>(backlog.copy(mirrorMaker), backlog.copy(mirror)));
        }
        List<Round<Backlog.Result>> warm = rounds.subList(1, rounds.size());
        print("Backlog (million records/s)", warm, result -> result.recordsPerSecond() / 1e6);
        print("Backlog: CPU (s per million records)", warm, Backlog.Result::cpuMicrosPerRecord);
    }

    private void compareLag(MirrorMaker mirrorMaker) throws Exception {
        SteadyRate steady = new SteadyRate(source, target);
        steady.warmUp(mirror);
        steady.warmUp(mirrorMaker);
        List<Round<SteadyRate.Result>> rounds = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            rounds.add(new Round<>(steady.copy(mirrorMaker), steady.copy(mirror)));
        }
        print("Lag, p50 (ms)", rounds, SteadyRate.Result::p50Millis);
        print("Lag, p99 (ms)", rounds, SteadyRate.Result::p99Millis);
    }

    /** Times from Kafka's last acknowledgement until kq has sent one for each partition. */
    private void promote() throws Exception {
        create(source, WIDE_TOPIC, WIDE_PARTITIONS);
        target.read(WIDE_TOPIC).awaitCount(WIDE_PARTITIONS);
        mirror.run("verify");
        writeToEach(source, WIDE_TOPIC, WIDE_PARTITIONS);
        long stoppedNanos = System.nanoTime();
        mirror.run("promote");
        long promotedNanos = System.nanoTime();
        writeToEach(target, WIDE_TOPIC, WIDE_PARTITIONS);
        System.out.printf(
                "| Promotion: pause of writes; the command alone (s) | - | %.2f; %.2f | - |%n",
                (System.nanoTime() - stoppedNanos) / 1e9, (promotedNanos - stoppedNanos) / 1e9);
        Example.check(
                "each promoted partition has its three records",
                target.endOffsets(WIDE_TOPIC).values().stream().allMatch(end -> end == 3));
    }

    static void create(Topics cluster, String topic, int partitions) throws Exception {
        cluster.create(topic, partitions);
        cluster.read(topic); // Waits for the leaders.
        writeToEach(cluster, topic, partitions);
    }

    private static void writeToEach(Topics cluster, String topic, int partitions) throws Exception {
        for (int partition = 0; partition < partitions; partition++) {
            cluster.send(new ProducerRecord<>(topic, partition, null, "{}"));
        }
        cluster.flush();
    }

    private static <T> void print(String name, List<Round<T>> rounds, ToDoubleFunction<T> figure) {
        double[] theirs =
                rounds.stream().map(Round::mirrorMaker).mapToDouble(figure).sorted().toArray();
        double[] ours = rounds.stream().map(Round::mirror).mapToDouble(figure).sorted().toArray();
        System.out.printf(
                "| %s | %s | %s | %.2fx |%n",
                name, cell(theirs), cell(ours), ours[ROUNDS / 2] / theirs[ROUNDS / 2]);
    }

    static String cell(double[] sorted) {
        return "%.2f (%.2f to %.2f)".formatted(sorted[ROUNDS / 2], sorted[0], sorted[ROUNDS - 1]);
    }
}
