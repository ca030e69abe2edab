import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Runs {@link TruckStreams} while instances and brokers are killed, and expects exact results. */
public final class StreamsExample {

    private static final int PARTITIONS = 3;
    private static final int TRUCKS = 100;
    private static final int FLEETS = 7;
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(20);
    private static final Instant START = Instant.now().minus(1, ChronoUnit.DAYS);

    private final Cluster kq;
    private final Topics topics;
    private final List<Child> instances = new ArrayList<>();

    private StreamsExample(Cluster kq) throws Exception {
        this.kq = kq;
        this.topics = new Topics(kq.bootstrap(), "example-trucks-.*");
    }

    public static void main(String[] args) {
        Example.run(StreamsExample::play);
    }

    static void play(Cluster kq) throws Exception {
        new StreamsExample(kq).play();
    }

    private void play() throws Exception {
        topics.create(TruckStreams.FLEETS, PARTITIONS, Map.of("cleanup.policy", "compact"));
        topics.create(TruckStreams.POSITIONS, PARTITIONS);
        topics.create(TruckStreams.JOINED, PARTITIONS);
        topics.create(TruckStreams.COUNTS, PARTITIONS);
        for (int truck = 0; truck < TRUCKS; truck++) {
            send(TruckStreams.FLEETS, START.toEpochMilli() - 1, truck, fleet(truck));
        }
        topics.flush();

        Child first = startInstance();
        if (!Example.IS_QUICK) {
            awaitRunning(startInstance());
        }
        awaitRunning(first);
        Output counts = topics.read(TruckStreams.COUNTS);
        Feed feed = new Feed(n -> send(TruckStreams.POSITIONS, timestamp(n), n, position(n)));
        counts.awaitMore(200);

        first.kill();
        Child replacement = startInstance();
        // It starts with an empty state directory.
        Example.await("state is restored", () -> replacement.output().contains("Restored counts"));
        Example.say("its replacement has restored the counts from their changelog");
        counts.awaitMore(200);
        if (!Example.IS_QUICK) {
            killEachBroker(counts);
        }

        int sent = feed.stop();
        topics.flush();
        counts.awaitCount(sent);
        instances.forEach(Child::stop);
        checkJoin(sent);
        checkCounts(sent, counts);
    }

    /** Each broker in turn, so that every leader and every coordinator fails once. */
    private void killEachBroker(Output counts) throws Exception {
        for (int id = 0; id < kq.size(); id++) {
            kq.kill(id);
            if (kq.size() > 1) {
                counts.awaitMore(200);
            }
            kq.restart(id);
            counts.awaitMore(200);
        }
    }

    private void checkJoin(int sent) throws Exception {
        List<String> expected = new ArrayList<>();
        for (int n = 0; n < sent; n++) {
            expected.add(fleet(n) + " " + position(n));
        }
        Example.checkEqual(
                "each position is joined with its fleet exactly once",
                expected.stream().sorted().toList(),
                topics.read(TruckStreams.JOINED).sortedValues());
    }

    private static void checkCounts(int sent, Output counts) throws Exception {
        Map<String, Integer> totals = new HashMap<>();
        List<String> expected = new ArrayList<>();
        for (int n = 0; n < sent; n++) {
            long windowStart = timestamp(n) - timestamp(n) % TruckStreams.WINDOW.toMillis();
            String window = fleet(n) + "@" + windowStart;
            expected.add(window + "=" + totals.merge(window, 1, Integer::sum));
        }
        Example.checkEqual(
                "each window counts from 1 to its exact total, without gap or repeat",
                expected.stream().sorted().toList(),
                counts.records().stream()
                        .map(one -> one.key() + "=" + one.value())
                        .sorted()
                        .toList());
    }

    private Child startInstance() throws Exception {
        String name = "streams-" + instances.size();
        Child instance = Child.java(name, TruckStreams.class.getName(), kq.bootstrap(), name);
        instances.add(instance);
        return instance;
    }

    private static void awaitRunning(Child instance) throws Exception {
        Example.await("the instance runs", () -> instance.output().contains("State RUNNING"));
    }

    private void send(String topic, long timestamp, int n, String value) {
        topics.send(new ProducerRecord<>(topic, null, timestamp, "truck-" + n % TRUCKS, value));
    }

    // Position n is a report of truck n % TRUCKS.

    private static String fleet(int n) {
        return "fleet-" + n % TRUCKS % FLEETS;
    }

    private static long timestamp(int n) {
        return START.plus(REPORT_INTERVAL.multipliedBy(n / TRUCKS)).toEpochMilli();
    }

    private static String position(int n) {
        return String.format(
                Locale.ROOT, "%.2f,%.4f", 48 + n % TRUCKS * 0.01, 11 + n / TRUCKS * 0.004);
    }
}
