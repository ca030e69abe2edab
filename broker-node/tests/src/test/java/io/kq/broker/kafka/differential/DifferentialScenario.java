package io.kq.broker.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs seeded scripts against Kafka and kq. system-tests/differential.sh describes the options. */
class DifferentialScenario {

    /** A run of this size meets every known difference. */
    private static final int FULL_RUN_SEEDS = 2000;

    private static final int SAMPLE_SEEDS_PER_SCRIPT = 6;
    private static final Path LAST_RESPONSES =
            Path.of("target/differential/kafka-responses.tsv.gz");

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void kqRespondsLikeKafka(@TempDir Path directory) throws IOException {
        long first = Long.getLong("kq.first", 0);
        String scripts = System.getProperty("kq.scripts", ".*");
        List<Long> seeds =
                LongStream.range(first, first + Integer.getInteger("kq.seeds", FULL_RUN_SEEDS))
                        .filter(seed -> Script.of(seed).label().matches(scripts))
                        .boxed()
                        .toList();
        assertThat(seeds).as("seeds of the scripts " + scripts).isNotEmpty();
        Map<Long, List<Step>> kafka =
                Boolean.getBoolean("kq.reuse") ? Recording.read(LAST_RESPONSES) : new TreeMap<>();
        List<Long> unrecorded = seeds.stream().filter(seed -> !kafka.containsKey(seed)).toList();

        Map<String, Map<Long, List<Step>>> results =
                Brokers.inParallel(
                        2,
                        List.of("kafka", "kq"),
                        name ->
                                () ->
                                        name.equals("kq")
                                                ? Brokers.run(
                                                        Brokers::kq, directory.resolve(name), seeds)
                                                : Brokers.run(
                                                        Brokers::kafka,
                                                        directory.resolve(name),
                                                        unrecorded));
        kafka.putAll(results.get("kafka"));
        Recording.write(LAST_RESPONSES, kafka);

        Comparison comparison = new Comparison(kafka, results.get("kq"));
        List<String> unlisted = comparison.unlisted();
        unlisted.forEach(System.out::println);
        System.out.println(comparison.summary());
        assertThat(unlisted.size())
                .as("kinds of unlisted differences; see target/differential")
                .isZero();
        if (seeds.size() >= FULL_RUN_SEEDS) {
            assertThat(comparison.unusedEntries()).as("unused entries").isEmpty();
        }
        if (Boolean.getBoolean("kq.record")) {
            Recording.write(Recording.SAMPLE, comparison.sample(SAMPLE_SEEDS_PER_SCRIPT));
        }
    }
}
