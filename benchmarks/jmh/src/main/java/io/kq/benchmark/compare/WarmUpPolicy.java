package io.kq.benchmark.compare;

import io.kq.benchmark.compare.report.Contender;
import io.kq.benchmark.compare.report.Row.Unit;
import io.kq.benchmark.compare.report.Sample;
import java.time.Duration;
import java.util.List;

/** Decides how long a contender warms up. Pure. */
final class WarmUpPolicy {

    /** A smaller gain is taken for noise. */
    private static final double GAIN_MIN = 1.03;

    private static final int ROUNDS_WITHOUT_GAIN = 2;

    /** The compilers work in bursts, so one quiet round does not show that they are done. */
    private static final int QUIET_ROUNDS = 3;

    private WarmUpPolicy() {}

    /**
     * Whether the last rounds were no better than the best before them, and the JIT compilers have
     * little left to do. The second condition keeps noise from ending a slow rise.
     *
     * @param figures of the warm-up rounds so far
     * @param jitPercents the compilers' share of the brokers' CPU in those rounds
     */
    static boolean isWarm(List<Double> figures, Unit unit, List<Double> jitPercents) {
        int earlier = figures.size() - ROUNDS_WITHOUT_GAIN;
        return earlier > 0
                && compilersAreQuiet(jitPercents)
                && figures.subList(earlier, figures.size()).stream()
                        .noneMatch(recent -> beatsAll(recent, figures.subList(0, earlier), unit));
    }

    private static boolean compilersAreQuiet(List<Double> jitPercents) {
        int earlier = jitPercents.size() - QUIET_ROUNDS;
        return earlier >= 0
                && jitPercents.subList(earlier, jitPercents.size()).stream()
                        .allMatch(percent -> percent <= Sample.WARM_JIT_PERCENT_MAX);
    }

    private static boolean beatsAll(double figure, List<Double> others, Unit unit) {
        return others.stream().allMatch(other -> unit.advantage(figure, other) > GAIN_MIN);
    }

    /**
     * The warm-up time of the first of the remaining workloads: its share of the time that the
     * measured rounds of all of them leave. Time that one does not use goes to the later ones.
     */
    static Duration allowance(List<Workload> remaining, Duration timeLeft, Options options) {
        Duration spare = timeLeft;
        int weights = 0;
        for (Workload workload : remaining) {
            Duration round = options.roundLength().plusSeconds(workload.overheadSeconds());
            long roundCount = (long) options.rounds() * options.contenders(workload).size();
            spare = spare.minus(round.multipliedBy(roundCount));
            weights += workload.warmUpWeight();
        }
        return spare.isNegative() || weights == 0
                ? Duration.ZERO
                : spare.multipliedBy(remaining.get(0).warmUpWeight()).dividedBy(weights);
    }

    /** The part of an allowance for the first of the contenders that are still cold. */
    static Duration share(Duration allowance, List<Contender> cold, boolean againstKafka) {
        int weights = cold.stream().mapToInt(one -> weight(one, againstKafka)).sum();
        return allowance.multipliedBy(weight(cold.get(0), againstKafka)).dividedBy(weights);
    }

    /** How long a contender may warm up. A cold product wastes the row, so it may take longer. */
    static Duration limit(Contender contender, Duration share, Options options) {
        boolean decidesRow = contender != Contender.KQ_CLIENT;
        return decidesRow && share.compareTo(options.warmUpMax()) < 0 ? options.warmUpMax() : share;
    }

    /** Kafka warms up more slowly, so it gets the most. A baseline gets as much as kq. */
    private static int weight(Contender contender, boolean againstKafka) {
        return switch (contender) {
            case REFERENCE -> againstKafka ? 4 : 2;
            case KQ -> 2;
            case KQ_CLIENT -> 1;
        };
    }
}
