package io.kq.benchmark.compare;

import io.kq.benchmark.compare.report.Contender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The command line, which the top of {@code benchmarks/compare.sh} describes. */
final class Options {

    private Pattern rows = Pattern.compile("");
    private int minutes = 60;
    private int rounds = 3;
    private int seconds = 4;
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
        while (!rest.isEmpty()) {
            String option = rest.remove();
            switch (option) {
                case "--rows" -> rows = Pattern.compile(value(option, rest));
                case "--minutes" -> minutes = number(option, rest, 0);
                case "--rounds" -> rounds = number(option, rest, 1);
                case "--seconds" -> seconds = number(option, rest, 1);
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
                case "--quick" -> {
                    quick = true;
                    minutes = 0;
                    rounds = 1;
                    seconds = 1;
                }
                default -> throw new IllegalArgumentException("Unknown option " + option + ".");
            }
        }
    }

    private static String value(String option, Deque<String> rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException(option + " needs a value.");
        }
        return rest.remove();
    }

    private static int number(String option, Deque<String> rest, int min) {
        String text = value(option, rest);
        if (!text.matches("[0-9]{1,4}") || Integer.parseInt(text) < min) {
            throw new IllegalArgumentException(
                    option + " must be a number from " + min + " to 9999, but is " + text + ".");
        }
        return Integer.parseInt(text);
    }

    boolean selects(Workload workload) {
        return rows.matcher(workload.name()).find();
    }

    /** In the order in which they take turns. */
    List<Contender> contenders(Workload workload) {
        boolean ownClient = workload.kqClient() && kqClient.matcher(workload.name()).find();
        return Arrays.stream(Contender.values())
                .filter(one -> one != Contender.REFERENCE || !kqOnly)
                .filter(one -> one != Contender.KQ_CLIENT || ownClient)
                .toList();
    }

    /** Only a proper comparison with Kafka is published. */
    boolean storesSamples() {
        return !quick
                && !kqOnly
                && otherWorkloads.isEmpty()
                && baseline.isEmpty()
                && roundTrip.isEmpty()
                && profiles.isEmpty();
    }

    /** The time that the run should take; zero: no warm-up. */
    Duration time() {
        return Duration.ofMinutes(minutes);
    }

    /** How long a contender may warm up for a README row, whatever {@link #time} leaves. */
    Duration warmUpMax() {
        return Duration.ofSeconds(warmUpSecondsMax);
    }

    /** Between the nodes. */
    Duration roundTrip(Workload workload) {
        return roundTrip.orElse(workload.roundTrip());
    }

    int rounds() {
        return rounds;
    }

    Duration roundLength() {
        return Duration.ofSeconds(seconds);
    }

    boolean reportOnly() {
        return reportOnly;
    }

    boolean resume() {
        return resume;
    }

    List<Workload> workloads() {
        return reportOnly ? Workloads.all() : otherWorkloads.orElseGet(Workloads::all);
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
