package io.kq.benchmark.compare.report;

import static io.kq.benchmark.compare.report.Contender.KQ;
import static io.kq.benchmark.compare.report.Contender.KQ_CLIENT;
import static io.kq.benchmark.compare.report.Contender.REFERENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidityTest {

    private static final String WORKLOAD = "load";

    private final List<Sample> samples = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"4, 4, false", "4, 5, true", "39, 3, false", "40, 2, false", "40, 3, true"})
    void needsFiveRoundsOrThreeLongOnes(int seconds, int rounds, boolean valid) {
        add(KQ, Sample.STEAL, new double[rounds]);

        Validity validity = Validity.forRoundsOf(Duration.ofSeconds(seconds));

        assertThat(validity.valid(results()).has(WORKLOAD, KQ)).isEqualTo(valid);
    }

    @Test
    void roundsWithoutARecordedStealDoNotCount() {
        add(KQ, "rate", 1, 1, 1, 1, 1);

        assertThat(problems(KQ)).containsExactly("0 of 5 rounds");
    }

    @Test
    void theMedianStealDecides() {
        add(KQ, Sample.STEAL, 0, 0, 5, 30, 30);
        add(REFERENCE, Sample.STEAL, 0, 0, 5.1, 6, 6);

        assertThat(problems(KQ)).isEmpty();
        assertThat(problems(REFERENCE)).containsExactly("CPU steal of 5.1%");
    }

    @ParameterizedTest
    @CsvSource({
        "jit, 10,",
        "jit, 10.5, JIT share of 10.5%",
        "cold, 0,",
        "cold, 1, not steady after the warm-up",
        "achieved, 98,",
        "achieved, 97.9, only 97.9% of the offered rate"
    })
    void aProductMustBeWarmAndKeepUp(String figure, double value, String problem) {
        addRounds(KQ);
        add(KQ, figure, value);

        assertThat(problems(KQ)).isEqualTo(Stream.ofNullable(problem).toList());
    }

    @Test
    void aColdProductInvalidatesTheWholeRow() {
        addRounds(REFERENCE, KQ, KQ_CLIENT);
        add(REFERENCE, Sample.JIT, 40);

        assertThat(published()).isEmpty();
        assertThat(Validity.SHORT_ROUNDS.explain(results(), List.of(WORKLOAD), "Kafka"))
                .containsExactly("Not valid: load on Kafka: JIT share of 40.0%.");
    }

    @Test
    void aColdOwnClientLosesOnlyItsCell() {
        addRounds(REFERENCE, KQ, KQ_CLIENT);
        add(KQ_CLIENT, Sample.COLD, 1);

        assertThat(published()).containsExactly(REFERENCE, KQ);
    }

    @Test
    void anOverloadedProductDoesNotHideTheOthersPoint() {
        addRounds(REFERENCE, KQ);
        add(KQ, Sample.ACHIEVED, 60);
        add(KQ, Sample.COLD, 1);
        add(REFERENCE, Sample.ACHIEVED, 100);

        assertThat(published()).containsExactly(REFERENCE);
    }

    private void addRounds(Contender... contenders) {
        for (Contender contender : contenders) {
            add(contender, Sample.STEAL, new double[5]);
        }
    }

    private void add(Contender contender, String figure, double... values) {
        for (double value : values) {
            samples.add(new Sample(WORKLOAD, figure, contender, value));
        }
    }

    private Results results() {
        Results results = new Results();
        results.replace(WORKLOAD, "Conditions.", samples);
        return results;
    }

    private List<String> problems(Contender contender) {
        return Validity.SHORT_ROUNDS.problems(results(), WORKLOAD, contender);
    }

    private List<Contender> published() {
        Results valid = Validity.SHORT_ROUNDS.valid(results());
        return Stream.of(Contender.values()).filter(one -> valid.has(WORKLOAD, one)).toList();
    }
}
