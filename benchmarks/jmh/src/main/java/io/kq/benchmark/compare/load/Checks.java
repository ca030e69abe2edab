package io.kq.benchmark.compare.load;

/** Fails a round whose result is wrong. */
final class Checks {

    private Checks() {}

    static void equal(String what, long expected, long actual) {
        if (actual != expected) {
            throw new IllegalStateException(
                    "Wrong " + what + ": expected " + expected + ", found " + actual + ".");
        }
    }
}
