package io.kq.system.check;

import io.kq.system.check.ledger.Findings;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * L1: every workload progresses again after the faults have ended. L2: once a workload has been
 * stuck for 30 s, every health report has a finding that explains it. It judges samples of counters
 * that rise while the cluster works. Pure: times are passed in.
 */
public final class Liveness {
    /** Of L1. It exceeds a default request timeout followed by a default session timeout. */
    public static final Duration RECOVERY_MAX = Duration.ofSeconds(90);

    private static final Duration STUCK = Duration.ofSeconds(30);

    /**
     * A node's response.
     *
     * @param asked when the request was sent
     * @param problems the codes of the findings that make the cluster unhealthy
     */
    public record Health(Duration asked, List<String> problems) {

        boolean explains(String counter) {
            return problems.stream().anyMatch(Activity.of(counter)::isExplainedBy);
        }
    }

    /** The time for which a counter has had one value. */
    private static final class Stall {
        private final long value;
        private final Duration since;

        private final Set<String> reported = new HashSet<>();

        Stall(long value, Duration since) {
            this.value = value;
            this.since = since;
        }
    }

    private final Findings findings = new Findings();
    private final Map<String, Stall> stalls = new TreeMap<>();

    private Optional<Duration> calmSince = Optional.of(Duration.ZERO);
    private String fault = "the start";
    private long samples;
    private long healthySamples;
    private Duration longest = Duration.ZERO;
    private String longestName = "none";

    public void faultBegan(String name) {
        fault = name;
        calmSince = Optional.empty();
    }

    public void faultEnded(Duration now) {
        calmSince = Optional.of(now);
    }

    /**
     * Takes a sample.
     *
     * @param counters by name; a workload that rests on purpose leaves its own out
     * @param health the responses since the last sample
     */
    public void sample(Duration now, Map<String, Long> counters, List<Health> health) {
        stalls.keySet().retainAll(counters.keySet());
        counters.forEach((name, value) -> {
            Stall stall = stalls.get(name);
            if (stall == null || value > stall.value) {
                stalls.put(name, new Stall(value, now));
            } else {
                judge(
                        name,
                        stall,
                        now,
                        health.stream()
                                .filter(one -> !one.explains(name))
                                .max(Comparator.comparing(Health::asked)));
            }
        });

        samples++;
        healthySamples += health.stream().anyMatch(one -> one.problems().isEmpty()) ? 1 : 0;
    }

    private void judge(String name, Stall stall, Duration now, Optional<Health> unexplained) {
        Duration age = now.minus(stall.since);
        if (age.compareTo(longest) > 0) {
            longest = age;
            longestName = name + ", at " + fault;
        }
        Duration calm = calmSince.map(now::minus).orElse(Duration.ZERO);
        if (age.compareTo(RECOVERY_MAX) >= 0
                && calm.compareTo(RECOVERY_MAX) >= 0
                && stall.reported.add("L1")) {
            findings.violation(
                    "L1",
                    "%s: stuck for %d s, %d s after %s",
                    name,
                    age.toSeconds(),
                    calm.toSeconds(),
                    fault);
        }
        Duration ageWhenAsked =
                unexplained.map(Health::asked).orElse(stall.since).minus(stall.since);
        if (ageWhenAsked.compareTo(STUCK) >= 0 && stall.reported.add("L2")) {
            findings.violation(
                    "L2",
                    "%s: stuck for %d s, which the findings %s do not explain, at %s",
                    name,
                    ageWhenAsked.toSeconds(),
                    unexplained.orElseThrow().problems(),
                    fault);
        }
    }

    /** The counters that no sample after {@code time} has seen rise. */
    public List<String> stuckSince(Duration time) {
        return stalls.entrySet().stream()
                .filter(one -> one.getValue().since.compareTo(time) <= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Of the samples so far. */
    public Verdict verdict() {
        return Verdict.of(
                findings,
                healthySamples == 0 ? List.of("the cluster was never seen healthy") : List.of(),
                String.format(
                        Locale.ROOT,
                        "%d samples, %d healthy; longest stall: %d s (%s)",
                        samples,
                        healthySamples,
                        longest.toSeconds(),
                        longestName));
    }
}
