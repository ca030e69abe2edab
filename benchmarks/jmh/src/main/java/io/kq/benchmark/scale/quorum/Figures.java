package io.kq.benchmark.scale.quorum;

import java.math.BigDecimal;
import java.math.MathContext;

/** Prints the results of one size to stdout as {@code figure size value unit}, tab-separated. */
record Figures(int partitions) {

    private static final MathContext DIGITS = new MathContext(3);

    void print(String figure, double value, String unit) {
        String rounded =
                BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString();
        System.out.println(String.join("\t", figure, Integer.toString(partitions), rounded, unit));
    }
}
