package io.kq.benchmark.compare.report;

import java.util.Locale;

/** One figure of one measured round. */
public record Sample(String workload, String figure, Contender contender, double value) {

    /** The figure for the JIT compilers' percentage of the brokers' CPU time. */
    public static final String JIT = "jit";

    /** The highest {@link #JIT} share of brokers that count as warm. */
    public static final double WARM_JIT_PERCENT_MAX = 10;

    /** The figure for the percentage of the machine's CPU time that the hypervisor took. */
    public static final String STEAL = "steal";

    /** The figure that is 1 if a contender did not become steady in its warm-up. */
    public static final String COLD = "cold";

    /** The figure for the percentage of a fixed offered rate that the contender has handled. */
    public static final String ACHIEVED = "achieved";

    /** The figure for the brokers' CPU time per unit of work, or of time. */
    public static final String CPU = "cpu";

    /** The figure for a round's rate, divided by that of a bare log right after it. */
    public static final String OF_BARE_LOG = "bare";

    static Sample parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != 4) {
            throw new IllegalArgumentException("A sample must have four fields: " + line);
        }
        return new Sample(
                fields[0], fields[1], Contender.valueOf(fields[2]), Double.parseDouble(fields[3]));
    }

    String line() {
        return String.format(Locale.ROOT, "%s\t%s\t%s\t%.4f", workload, figure, contender, value);
    }
}
