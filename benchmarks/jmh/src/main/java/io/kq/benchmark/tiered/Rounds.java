package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.Log;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Machine;
import io.kq.benchmark.compare.load.CompilerPriority;
import io.kq.benchmark.compare.load.Load;
import io.kq.benchmark.compare.load.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the variants of a measurement in turn, so that a drift of the machine affects all alike. */
record Rounds(Cluster cluster, Machine machine, Plan plan, Log log) {

    record Variant(String name, Load load) {}

    /**
     * Returns a series for each variant.
     *
     * @param end the planned end, since the start of the run. It limits only the warm-up.
     */
    List<Series> alternate(Duration end, Variant... variants) throws Exception {
        // On a slow machine, the warm-up leaves most of the time to the measured rounds.
        Duration warmUpEnd = log.elapsed().plus(end.minus(log.elapsed()).dividedBy(4));
        for (int i = 0; i < plan.warmUpRounds() && log.elapsed().compareTo(warmUpEnd) < 0; i++) {
            for (Variant variant : variants) {
                run(variant, 0);
            }
        }
        List<Series> series =
                Stream.of(variants).map(one -> new Series(one.name(), new ArrayList<>())).toList();
        for (int number = 1; number <= plan.rounds(); number++) {
            for (int i = 0; i < variants.length; i++) {
                series.get(i).rounds().add(run(variants[i], number));
            }
        }
        return series;
    }

    private Map<String, Double> run(Variant variant, int number) throws Exception {
        cluster.topics().awaitRemoval();
        machine.settle();

        Map<String, Double> figures = CompilerPriority.run(variant.load(), round(number));
        String name = number == 0 ? "warm-up" : "round " + number;
        log.say(variant.name() + ", " + name + ": " + new TreeMap<>(figures));
        return figures;
    }

    Round round(int number) {
        return new Round(cluster, false, number, plan.latencyLength());
    }
}
