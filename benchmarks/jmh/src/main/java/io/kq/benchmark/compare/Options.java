package io.kq.benchmark.compare;

import io.kq.benchmark.compare.cluster.Endpoint;
import io.kq.benchmark.compare.cluster.NodeSetup;
import io.kq.benchmark.compare.cluster.Volume;
import io.kq.benchmark.compare.report.Contender;
import io.kq.benchmark.compare.report.SuiteTable;
import io.kq.benchmark.compare.report.Validity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The command line, which the top of {@code benchmarks/compare.sh} describes. */
final class Options {

    /** How much longer than its measured time a round may take. */
    private static final Duration GRACE = Duration.ofSeconds(90);

    /** The same in a suite, whose rounds may write many gigabytes. */
    private static final Duration SUITE_GRACE = Duration.ofMinutes(30);

    /** So that a suite whose rounds last minutes still gets enough of them to become warm. */
    private static final Duration SUITE_WARM_UP_ROUND_MAX = Duration.ofSeconds(8);

    private final Optional<Suite> suite;
    private final Optional<Publication> publication;
    private final Optional<ExistingClusters> existing;
    private final List<String> settings = new ArrayList<>();
    private OptionalInt size = OptionalInt.empty();
    private Pattern rows = Pattern.compile("");
    private OptionalInt minutes = OptionalInt.empty();
    private OptionalInt rounds = OptionalInt.empty();
    private OptionalInt seconds = OptionalInt.empty();
    private int warmUpSecondsMax = 180;
    private Optional<Duration> roundTrip = Optional.empty();
    private boolean reportOnly;
    private boolean resume;
    private boolean quick;
    private boolean kqOnly;
    private Optional<List<Workload>> otherWorkloads = Optional.empty();
    private Pattern kqClient = Pattern.compile("");
    private Optional<Path> baseline = Optional.empty();
    private Optional<Path> profiles = Optional.empty();

    /** Throws an {@link IllegalArgumentException} whose message is for the user. */
    Options(List<String> arguments) {
        Deque<String> rest = new ArrayDeque<>(arguments);
        Optional<String> suiteName = Optional.empty();
        Map<String, String> connection = new HashMap<>();
        while (!rest.isEmpty()) {
            String option = rest.remove();
            switch (option) {
                case "--rows" -> rows = Pattern.compile(value(option, rest));
                case "--minutes" -> minutes = OptionalInt.of(number(option, rest, 0));
                case "--rounds" -> rounds = OptionalInt.of(number(option, rest, 1));
                case "--seconds" -> seconds = OptionalInt.of(number(option, rest, 1));
                case "--warm-up-max" -> warmUpSecondsMax = number(option, rest, 0);
                case "--round-trip" ->
                        roundTrip = Optional.of(Duration.ofMillis(number(option, rest, 0)));
                case "--report" -> reportOnly = true;
                case "--resume" -> resume = true;
                case "--kq-only" -> kqOnly = true;
                case "--kq-client" -> kqClient = Pattern.compile(value(option, rest));
                case "--baseline" -> baseline = Optional.of(Path.of(value(option, rest)));
                case "--profile" -> profiles = Optional.of(Path.of(value(option, rest)));
                case "--jobs" -> {
                    otherWorkloads = Optional.of(Workloads.jobs());
                    kqOnly = true;
                }
                case "--starved" -> otherWorkloads = Optional.of(Workloads.starved());
                case "--suite" -> suiteName = Optional.of(value(option, rest));
                case "--size" -> size = OptionalInt.of(number(option, rest, 1, 999_999_999));
                case "--set" -> settings.add(value(option, rest));
                case "--kq-bootstrap", "--kq-config", "--kafka-bootstrap", "--kafka-config" ->
                        connection.put(option, value(option, rest));
                case "--quick" -> {
                    quick = true;
                    minutes = OptionalInt.of(0);
                    rounds = OptionalInt.of(1);
                    seconds = OptionalInt.of(1);
                }
                default -> throw new IllegalArgumentException("Unknown option " + option + ".");
            }
        }
        suite = suiteName.map(name -> Suite.named(name, this::size));
        if (suite.isPresent()) {
            otherWorkloads = suite.map(Suite::workloads);
            kqOnly |= baseline.isEmpty() && !suite.get().besideKafka();
        } else if (size.isPresent()) {
            throw new IllegalArgumentException("--size needs --suite.");
        }
        publication = otherWorkloads.flatMap(Publication::containing);
        existing = existingClusters(connection);
        if (existing.isPresent()) {
            requireOnlyClientOptions(suiteName);
            kqOnly |= existing.get().kafka().isEmpty();
        }
    }

    private static Optional<ExistingClusters> existingClusters(Map<String, String> connection) {
        Optional<Endpoint> kq = endpoint("--kq", connection);
        Optional<Endpoint> kafka = endpoint("--kafka", connection);
        if (kafka.isPresent() && kq.isEmpty()) {
            throw new IllegalArgumentException("--kafka-bootstrap needs --kq-bootstrap.");
        }
        return kq.map(endpoint -> new ExistingClusters(endpoint, kafka));
    }

    private static Optional<Endpoint> endpoint(String prefix, Map<String, String> connection) {
        Optional<String> bootstrap = Optional.ofNullable(connection.get(prefix + "-bootstrap"));
        Optional<Path> file = Optional.ofNullable(connection.get(prefix + "-config")).map(Path::of);
        if (file.isPresent() && bootstrap.isEmpty()) {
            throw new IllegalArgumentException(prefix + "-config needs " + prefix + "-bootstrap.");
        }
        return bootstrap.map(addresses -> Endpoint.of(addresses, file));
    }

    private void requireOnlyClientOptions(Optional<String> suiteName) {
        if (otherWorkloads.isPresent()
                && suiteName.filter(ExistingClusters.SUITES::contains).isEmpty()) {
            throw new IllegalArgumentException(
                    "Existing clusters run only the usual workloads, and the suites "
                            + String.join(" and ", new TreeSet<>(ExistingClusters.SUITES))
                            + ".");
        }
        if (changesNodes()) {
            throw new IllegalArgumentException(
                    "--baseline, --profile, --round-trip and --set do not apply to existing"
                            + " clusters.");
        }
    }

    private boolean changesNodes() {
        return !settings.isEmpty()
                || baseline.isPresent()
                || roundTrip.isPresent()
                || profiles.isPresent();
    }

    private int size(int full) {
        return size.orElse(quick ? full / 50 : full);
    }

    private static String value(String option, Deque<String> rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException(option + " needs a value.");
        }
        return rest.remove();
    }

    private static int number(String option, Deque<String> rest, int min) {
        return number(option, rest, min, 9999);
    }

    private static int number(String option, Deque<String> rest, int min, int max) {
        String text = value(option, rest);
        if (!text.matches("[0-9]{1,9}")
                || Integer.parseInt(text) < min
                || Integer.parseInt(text) > max) {
            throw new IllegalArgumentException(
                    "%s must be a number from %s to %s, but is %s."
                            .formatted(option, min, max, text));
        }
        return Integer.parseInt(text);
    }

    boolean selects(Workload workload) {
        return rows.matcher(workload.name()).find();
    }

    /** In the order in which they take turns. */
    List<Contender> contenders(Workload workload) {
        boolean ownClient =
                workload.kqClient()
                        && kqClient.matcher(workload.name()).find()
                        && existing.map(ExistingClusters::acceptsKqClient).orElse(true);
        return Arrays.stream(Contender.values())
                .filter(one -> one != Contender.REFERENCE || !kqOnly)
                .filter(one -> one != Contender.KQ_CLIENT || ownClient)
                .toList();
    }

    /** The table that the workloads belong to; empty for those of the usual comparison. */
    Optional<SuiteTable> table() {
        return publication.map(Publication::table);
    }

    /** Only a proper run is published. */
    boolean storesSamples() {
        boolean proper =
                publication
                        .map(one ->
                                kqOnly != one.table().besideKafka()
                                        && roundLength().toSeconds() >= one.seconds())
                        .orElse(!kqOnly && otherWorkloads.isEmpty());
        return !quick
                && proper
                && rounds() >= validity().roundsMin()
                && existing.isEmpty()
                && !changesNodes();
    }

    /** A stored table has one rule for all its runs, also for those with longer rounds. */
    Validity validity() {
        int published = publication.map(Publication::seconds).orElse(0);
        return Validity.forRoundsOf(
                Duration.ofSeconds(Math.min(published, roundLength().toSeconds())));
    }

    Optional<ExistingClusters> existing() {
        return existing;
    }

    /** The time that the run should take; zero: no warm-up. */
    Duration time() {
        return Duration.ofMinutes(minutes.orElse(publication.map(Publication::minutes).orElse(60)));
    }

    /** How long a product may warm up for a workload, whatever {@link #time} leaves. */
    Duration warmUpMax() {
        return Duration.ofSeconds(warmUpSecondsMax);
    }

    /** Between the nodes. */
    Duration roundTrip(Workload workload) {
        return roundTrip.orElse(workload.roundTrip());
    }

    int rounds() {
        return rounds.orElse(validity().roundsMin());
    }

    Duration roundLength() {
        return Duration.ofSeconds(seconds.orElse(publication.map(Publication::seconds).orElse(4)));
    }

    /** A backlog's size follows the length, so its rounds are all alike. */
    Duration warmUpRoundLength(Workload workload) {
        return suite.isPresent() && workload.load().backlog().isEmpty()
                ? Collections.min(List.of(roundLength(), SUITE_WARM_UP_ROUND_MAX))
                : roundLength();
    }

    /** A round that takes longer fails. */
    Duration roundMax() {
        return roundLength().plus(suite.isPresent() ? SUITE_GRACE : GRACE);
    }

    NodeSetup nodes() {
        return suite.map(Suite::nodes).orElse(NodeSetup.STANDARD).with(settings);
    }

    /**
     * A suite that runs beside Kafka gives it the same settings. It ignores those that it lacks.
     */
    List<String> kafkaSettings() {
        return suite.map(one -> one.nodes().settings()).orElse(List.of());
    }

    Optional<Volume.Limits> volumes() {
        return suite.flatMap(Suite::volumes);
    }

    boolean keepsMemoryFull() {
        return !quick && suite.isEmpty() && existing.isEmpty();
    }

    boolean reportOnly() {
        return reportOnly;
    }

    boolean resume() {
        return resume;
    }

    List<Workload> workloads() {
        return otherWorkloads.orElseGet(Workloads::all);
    }

    boolean quick() {
        return quick;
    }

    boolean kqOnly() {
        return kqOnly;
    }

    Optional<Path> baseline() {
        return baseline;
    }

    Optional<Path> profiles() {
        return profiles;
    }
}
