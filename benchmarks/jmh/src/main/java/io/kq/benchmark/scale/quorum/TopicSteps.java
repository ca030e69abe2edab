package io.kq.benchmark.scale.quorum;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Fills the cluster with topics, and times the creation of one more. */
record TopicSteps(Cluster cluster, Topics topics, Figures figures) {

    static final int PARTITIONS_PER_TOPIC = 100;

    private static final int TOPICS_PER_REQUEST = 100;
    private static final int SMALL_TOPIC_PARTITIONS = 12;
    private static final int WARM_UP_TOPICS = 100;
    private static final int TIMED_TOPICS = 51;

    static String name(int number) {
        return String.format(Locale.ROOT, "topic-%05d", number);
    }

    void warmUp() {
        createAndDelete(WARM_UP_TOPICS);
    }

    void load() {
        int count = figures.partitions() / PARTITIONS_PER_TOPIC;
        Stopwatch watch = Stopwatch.start();
        long index = -1;
        for (int first = 0; first < count; first += TOPICS_PER_REQUEST) {
            List<String> names =
                    IntStream.range(first, Math.min(count, first + TOPICS_PER_REQUEST))
                            .mapToObj(TopicSteps::name)
                            .toList();
            index = topics.create(names, PARTITIONS_PER_TOPIC);
        }
        figures.print("create-all-topics", cluster.awaitDelivery(watch, index), "ms");
        ImageChecks.requireLed(cluster.image(), figures.partitions());
    }

    void timeCreation() {
        Medians medians = createAndDelete(TIMED_TOPICS);
        figures.print("create-topic", medians.response(), "ms");
        figures.print("create-topic-delivered", medians.delivery(), "ms");
    }

    /** Milliseconds until the client has its response, and until every broker has the topic. */
    private record Medians(double response, double delivery) {}

    private Medians createAndDelete(int count) {
        List<String> names = IntStream.range(0, count).mapToObj(i -> "small-" + i).toList();
        double[] responses = new double[count];
        double[] deliveries = new double[count];
        for (int i = 0; i < count; i++) {
            Stopwatch watch = Stopwatch.start();
            long index = topics.create(List.of(names.get(i)), SMALL_TOPIC_PARTITIONS);
            responses[i] = watch.millis();
            deliveries[i] = cluster.awaitDelivery(watch, index);
        }
        names.forEach(topics::delete);
        String last = names.get(count - 1);
        cluster.await(
                Stopwatch.start(), "the deletions", () -> cluster.image().topic(last).isEmpty());
        cluster.awaitDelivery(Stopwatch.start(), cluster.image().index());
        return new Medians(Stopwatch.median(responses), Stopwatch.median(deliveries));
    }
}
