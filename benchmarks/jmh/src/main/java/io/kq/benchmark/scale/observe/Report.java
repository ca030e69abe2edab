package io.kq.benchmark.scale.observe;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Prints figures as they are found, and limits the time of each step. */
final class Report {

    private final long size;
    private final Duration stepTimeMax;
    private long endNanos;
    private boolean failed;

    @FunctionalInterface
    interface Step {
        void run() throws IOException, InterruptedException, ExecutionException, TimeoutException;
    }

    Report(long size, Duration stepTimeMax) {
        this.size = size;
        this.stepTimeMax = stepTimeMax;
    }

    /** Of the current step. At least one, because zero means no timeout to sockets. */
    int millisLeft() {
        return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()));
    }

    <T> T await(Future<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(millisLeft(), TimeUnit.MILLISECONDS);
    }

    void print(String figure, long value, String unit) {
        System.out.println(figure + "\t" + size + "\t" + value + "\t" + unit);
    }

    void printTime(String figure, long sinceNanos) {
        print(figure, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos), "ms");
    }

    /** A step that fails is reported on standard error, and the others still run. */
    void attempt(String name, Step step) {
        endNanos = System.nanoTime() + stepTimeMax.toNanos();
        try {
            step.run();
        } catch (IOException
                | InterruptedException
                | ExecutionException
                | TimeoutException
                | RuntimeException e) {
            failed = true;
            System.err.println("error: " + name + ": " + e);
        }
    }

    boolean hasFailures() {
        return failed;
    }
}
