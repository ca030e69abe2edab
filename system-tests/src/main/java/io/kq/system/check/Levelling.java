package io.kq.system.check;

import io.kq.system.check.ledger.Findings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** L3: under steady churn, a node's use of each resource levels off. Pure. */
public final class Levelling {
    /** Three for each third of the run. */
    public static final int SAMPLES_MIN = 9;

    /** What a node uses. */
    public enum Resource {
        /** After a full collection. */
        HEAP_KIB(2048),
        /** A few of the chunks in which Netty allocates it. */
        DIRECT_MEMORY_KIB(4096),
        THREADS(5),
        OPEN_FILES(10);

        /** Growth up to this is not a trend. */
        private final long noise;

        Resource(long noise) {
            this.noise = noise;
        }
    }

    private final Map<Integer, Map<Resource, List<Long>>> nodes = new TreeMap<>();

    /** Takes the next of a series of evenly spaced samples. */
    public void sample(int node, Resource resource, long amount) {
        nodes.computeIfAbsent(node, id -> new EnumMap<>(Resource.class))
                .computeIfAbsent(resource, kind -> new ArrayList<>())
                .add(amount);
    }

    /**
     * The first third is the warm-up. Medians of the other two are compared, which ignores spikes.
     */
    public Verdict verdict() {
        Findings findings = new Findings();
        List<String> shortfalls =
                new ArrayList<>(nodes.isEmpty() ? List.of("no samples") : List.of());
        StringBuilder summary = new StringBuilder("medians of each third of the run");
        nodes.forEach((node, resources) ->
                resources.forEach((resource, samples) -> {
                    String name = "node " + node + " " + resource;
                    if (samples.size() < SAMPLES_MIN) {
                        shortfalls.add(name + " has only " + samples.size() + " samples");
                        return;
                    }
                    List<Long> thirds =
                            List.of(median(samples, 0), median(samples, 1), median(samples, 2));
                    summary.append("\n        ").append(name).append(' ').append(thirds);
                    if (thirds.get(2) - thirds.get(1) > resource.noise) {
                        findings.violation("L3", "%s still grows: %s", name, samples);
                    }
                }));
        return Verdict.of(findings, shortfalls, summary.toString());
    }

    private static long median(List<Long> samples, int third) {
        List<Long> part =
                samples.subList(third * samples.size() / 3, (third + 1) * samples.size() / 3);
        return part.stream().sorted().toList().get(part.size() / 2);
    }
}
