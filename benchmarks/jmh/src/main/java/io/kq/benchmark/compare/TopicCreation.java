package io.kq.benchmark.compare;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** From the wish for topics with one partition to a leader for each of them. */
final class TopicCreation {

    /** Topics made before one is measured: a client's first ones find code that is not compiled. */
    private static final int WARM_UP = 200;

    /** What nodes still do for topics that are there must not slow down those that are measured. */
    private static final long REST_MILLIS = 5_000;

    private final Administration administration;
    private final String prefix;

    TopicCreation(Administration administration, String prefix) {
        this.administration = administration;
        this.prefix = prefix;
    }

    /** Milliseconds for each when they are created one after the other, and for all at once. */
    Figures run(int apart, int together) throws InterruptedException {
        for (int i = 0; i < WARM_UP; i++) {
            millis(List.of(prefix + "warm-up-" + i));
        }
        Thread.sleep(REST_MILLIS);
        double sum = 0;
        for (int i = 0; i < apart; i++) {
            sum += millis(List.of(prefix + "apart-" + i));
        }
        atOnce(names("warm-up-together-", together));
        Thread.sleep(REST_MILLIS);
        return atOnce(names("together-", together)).with("each", sum / apart);
    }

    /** Seconds until all have a leader, and until these have their logs and answer. */
    private Figures atOnce(List<String> topics) throws InterruptedException {
        long start = System.nanoTime();
        double named = millis(topics) / 1e3;
        administration.askLeaders(topics, 1);
        return new Figures().with("all", named).with("served", (System.nanoTime() - start) / 1e9);
    }

    private List<String> names(String kind, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + kind + i).toList();
    }

    private double millis(List<String> topics) throws InterruptedException {
        long start = System.nanoTime();
        administration.create(topics, 1, 1, Map.of());
        while (administration.whole(topics) < topics.size()) {
            Thread.sleep(2);
        }
        return (System.nanoTime() - start) / 1e6;
    }
}
