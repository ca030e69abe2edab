package io.kq.benchmark.scale.clients;

import java.util.Locale;

/**
 * Prints the figures of one size as lines of a result file.
 *
 * @param prefix of every figure's name
 */
record Results(String prefix, int size) {

    void print(String figure, double value, String unit) {
        System.out.printf(Locale.ROOT, "%s%s\t%d\t%.2f\t%s%n", prefix, figure, size, value, unit);
    }
}
