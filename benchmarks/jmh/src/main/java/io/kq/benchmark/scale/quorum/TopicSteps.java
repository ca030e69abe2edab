package io.kq.benchmark.scale.quorum;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Fills the cluster with topics, and times the creation of one more. */
record TopicSteps(Cluster cluster, Topics topics, Figures figures) {

    static final int PARTITIONS_PER_TOPIC = 100;

    private static final int TOPICS_PER_REQUEST = 100;
    private static final int SMALL_TOPIC_PARTITIONS = 12;
    private static final int WARM_UP_TOPICS = 60;
    private static final int TIMED_TOPICS = 41;

    static String name(int number) {
        return String.format(Locale.ROOT, "topic-%05d", number);
    }

    void warmUp() {
        List<String> names = smallTopics(WARM_UP_TOPICS);
        names.forEach(name -> topics.create(List.of(name), SMALL_TOPIC_PARTITIONS));
        delete(names);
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
        figures.print("create-all-topics", cluster.awaitWitness(watch, index), "ms");
        ImageChecks.requireLed(cluster.image(), figures.partitions());
    }

    void timeCreation() {
        List<String> names = smallTopics(TIMED_TOPICS);
        double[] responses = new double[names.size()];
        double[] deliveries = new double[names.size()];
        for (int i = 0; i < names.size(); i++) {
            Stopwatch watch = Stopwatch.start();
            long index = topics.create(List.of(names.get(i)), SMALL_TOPIC_PARTITIONS);
            responses[i] = watch.millis();
            deliveries[i] = cluster.awaitDelivery(watch, index);
        }
        figures.print("create-topic", Stopwatch.median(responses), "ms");
        figures.print("create-topic-delivered", Stopwatch.median(deliveries), "ms");
        delete(names);
        cluster.awaitDelivery(Stopwatch.start(), cluster.image().index());
    }

    private static List<String> smallTopics(int count) {
        return IntStream.range(0, count).mapToObj(i -> "small-" + i).toList();
    }

    private void delete(List<String> names) {
        names.forEach(topics::delete);
        cluster.await(
                Stopwatch.start(),
                "the deletions",
                () -> names.stream().allMatch(name -> cluster.image().topic(name).isEmpty()));
    }
}
